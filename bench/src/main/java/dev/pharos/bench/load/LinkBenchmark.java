package dev.pharos.bench.load;

import dev.pharos.bench.connection.EncodedRequests;
import dev.pharos.bench.connection.GrpcLoadConnection;
import dev.pharos.bench.connection.HttpLoadConnection;
import dev.pharos.bench.connection.LoadConnection;
import dev.pharos.bench.connection.ResponseBytes;
import dev.pharos.bench.server.BenchmarkServers;
import dev.pharos.bench.server.BenchmarkTarget;
import dev.pharos.bench.server.ProcessStats;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Benchmark of a link between two nodes. The node that runs the link is "here", and the other node
 * is "there". Run by {@code bench/link}.
 */
public final class LinkBenchmark {
    private static final int SERVICE_INSTANCES = 10;

    /** The clients of each side. Ten clients share the same services. */
    private static final int CLIENTS = 500;

    /** The service that {@link PushLatency} uses. */
    private static final String PUSHED = "push";

    private static final int PUSH_ROUNDS_PER_SECOND = 5;
    private static final int APPEARANCES = 10;
    private static final long QUERY_PAUSE_MILLIS = 20;
    private static final long STATUS_PAUSE_MILLIS = 250;
    private static final long WAIT_MINUTES_MAX = 30;

    private final EventLoopGroup loops;
    private final Side here;
    private final Side there;
    private final int seconds;

    /** A node, with a client that stays connected. */
    private record Side(String name, BenchmarkTarget node, GrpcLoadConnection client) {
        int instances(String service) throws Exception {
            return ResponseBytes.count(client.ask(EncodedRequests.query(service)), "\"ip\":");
        }
    }

    /** A step of one of several trials, which are numbered from 0. */
    private interface Trial<T> {
        T run(int number) throws Exception;
    }

    private LinkBenchmark(EventLoopGroup loops, Side here, Side there, int seconds) {
        this.loops = loops;
        this.here = here;
        this.there = there;
        this.seconds = seconds;
    }

    /** Arguments: {@code SCRIPT FOLDER SERVICES SECONDS}. */
    public static void main(String[] arguments) throws Exception {
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(2, NioIoHandler.newFactory());
        try {
            ResultPrinter.print("load average before: %s", List.of(ProcessStats.loadAverage()));
            int services = Integer.parseInt(arguments[2]);

            try (BenchmarkServers servers = new BenchmarkServers(loops, Path.of(arguments[1]))) {
                BenchmarkTarget here = servers.node(arguments[0]).target();
                BenchmarkTarget there = servers.node(arguments[0]).target();
                try (GrpcLoadConnection first =
                                GrpcLoadConnection.open(loops, here.grpcPort(), _ -> {});
                        GrpcLoadConnection second =
                                GrpcLoadConnection.open(loops, there.grpcPort(), _ -> {})) {
                    new LinkBenchmark(
                                    loops,
                                    new Side("here", here, first),
                                    new Side("there", there, second),
                                    Integer.parseInt(arguments[3]))
                            .measure(services);
                }
            }

        } finally {
            loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
        }
    }

    private void measure(int services) throws Exception {
        ResultPrinter.print(
                "%d services with %d instances, half of them on each side:",
                List.of(services, services * SERVICE_INSTANCES));
        // These two instances make the link know the service before its pushes are measured.
        here.client.require(EncodedRequests.register(PUSHED, "10.5.1.1", 80, 0));
        there.client.require(EncodedRequests.register(PUSHED, "10.5.1.2", 80, 0));
        for (int i = 0; i < APPEARANCES; i++) {
            there.client.require(EncodedRequests.publish("config-" + i, "first"));
        }
        int perSide = services / 2;
        try (Providers ours = Providers.connect(loops, here.node, CLIENTS);
                Providers theirs = Providers.connect(loops, there.node, CLIENTS)) {
            register(ours, here, perSide);
            register(theirs, there, perSide);
            double unlinked = idlePercent();
            measureFirstCopy(perSide);
            double linked = idlePercent();
            ResultPrinter.print(
                    "  idle CPU of both nodes: %.2f %% of a core with the link, %.2f %% without it,"
                            + " so the link costs %.2f %%",
                    List.of(linked, unlinked, linked - unlinked));
            measurePushes(here, there);
            measurePushes(there, here);
            measureNewService(here, there);
            measureNewService(there, here);
            measureChangedConfig();
            ResultPrinter.print(
                    "  highest RSS: %.0f MB here, %.0f MB there",
                    List.of(
                            ProcessStats.peakMegabytes(here.node.pid()),
                            ProcessStats.peakMegabytes(there.node.pid())));
        }
    }

    private static void register(Providers providers, Side side, int services) throws Exception {
        int each = services * SERVICE_INSTANCES / CLIENTS;
        providers.register(
                each,
                (client, service) ->
                        side.name + "-" + (client / SERVICE_INSTANCES * each + service));
    }

    /** Lets the nodes come to rest, and then returns their CPU time as percent of one core. */
    private double idlePercent() throws InterruptedException {
        List<Long> pids = List.of(here.node.pid(), there.node.pid());
        TimeUnit.SECONDS.sleep(seconds);
        double cpu = ProcessStats.cpuSeconds(pids);
        long begin = System.nanoTime();
        TimeUnit.SECONDS.sleep(2L * seconds);
        return (ProcessStats.cpuSeconds(pids) - cpu) * 100 * 1e9 / (System.nanoTime() - begin);
    }

    /**
     * Adds the link. The time ends when the link reports all copies and the clients can see them.
     */
    private void measureFirstCopy(int perSide) throws Exception {
        long copies = (long) perSide * SERVICE_INSTANCES + 1;
        int port = here.node.httpPort();
        byte[] add =
                EncodedRequests.asOperator(
                        EncodedRequests.httpAddLink(there.node.httpPort()), port);
        byte[] status = EncodedRequests.asOperator(EncodedRequests.httpLinkStatus(), port);
        long begin = System.nanoTime();
        try (LoadConnection admin = new HttpLoadConnection(loops, port)) {
            admin.ask(add);
            await(
                    "the link is in sync",
                    STATUS_PAUSE_MILLIS,
                    () -> isInSync(admin.ask(status), copies));
        }
        long end = System.nanoTime();
        for (int i = 0; i < perSide; i++) {
            int service = i;
            Callable<Boolean> isCopied =
                    () ->
                            here.instances("there-" + service) == SERVICE_INSTANCES
                                    && there.instances("here-" + service) == SERVICE_INSTANCES;
            // Reading all services takes time, which counts only if a copy was still missing.
            if (!isCopied.call()) {
                await("both sides list all copies", QUERY_PAUSE_MILLIS, isCopied);
                end = System.nanoTime();
            }
        }
        ResultPrinter.print("  from link add until in sync: %.1f s", List.of((end - begin) / 1e9));
    }

    private static boolean isInSync(byte[] status, long copies) {
        return ResponseBytes.contains(status, "\"state\":\"in-sync\"")
                && ResponseBytes.numberAfter(status, "\"importedInstances\":") == copies
                && ResponseBytes.numberAfter(status, "\"exportedInstances\":") == copies;
    }

    private void measurePushes(Side changed, Side other) throws Exception {
        PushLatency same = pushLatency(changed, changed);
        PushLatency across = pushLatency(changed, other);
        ResultPrinter.print(
                "  change %s, push %s: p50 %.1f ms, p99 %.1f ms; push on the same side: p50 %.1f"
                        + " ms, p99 %.1f ms; ratio: p50 %.1f, p99 %.1f; %d of %d pushes arrived",
                List.of(
                        changed.name,
                        other.name,
                        across.p50Millis(),
                        across.p99Millis(),
                        same.p50Millis(),
                        same.p99Millis(),
                        across.p50Millis() / same.p50Millis(),
                        across.p99Millis() / same.p99Millis(),
                        across.arrived() + same.arrived(),
                        across.awaited() + same.awaited()));
    }

    private PushLatency pushLatency(Side changed, Side subscribed) throws Exception {
        // An instance of the previous measurement would be taken for a push of this measurement.
        await(
                "only the two lasting instances are listed",
                QUERY_PAUSE_MILLIS,
                () -> here.instances(PUSHED) == 2 && there.instances(PUSHED) == 2);
        return PushLatency.measure(
                loops, changed.node, subscribed.node, seconds * PUSH_ROUNDS_PER_SECOND);
    }

    private void measureNewService(Side changed, Side other) throws Exception {
        String prefix = "new-" + changed.name + "-";
        measureAppearance(
                "new service " + changed.name + ", listed " + other.name,
                i ->
                        changed.client.require(
                                EncodedRequests.register(prefix + i, "10.5.2.1", 80, 0)),
                i -> other.instances(prefix + i) == 1);
    }

    private void measureChangedConfig() throws Exception {
        measureAppearance(
                "changed configuration there, readable here",
                i -> there.client.require(EncodedRequests.publish("config-" + i, "second")),
                i ->
                        ResponseBytes.contains(
                                here.client.ask(EncodedRequests.get("config-" + i)),
                                "\"content\":\"second\""));
    }

    /**
     * Measures changes that the link may find by polling. The changes are made at random times, so
     * that they do not keep step with the polls.
     */
    private void measureAppearance(String title, Trial<byte[]> change, Trial<Boolean> isVisible)
            throws Exception {
        LatencyRecorder times = new LatencyRecorder();
        List<Callable<Void>> trials = new ArrayList<>();
        for (int i = 0; i < APPEARANCES; i++) {
            int number = i;
            trials.add(
                    () -> {
                        TimeUnit.MILLISECONDS.sleep(
                                ThreadLocalRandom.current().nextLong(seconds * 1_000L));
                        long begin = System.nanoTime();
                        change.run(number);
                        await(title, QUERY_PAUSE_MILLIS, () -> isVisible.run(number));
                        times.add(begin, System.nanoTime());
                        return null;
                    });
        }
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Void> done : threads.invokeAll(trials)) {
                done.get();
            }
        }
        ResultPrinter.print(
                "  %s: median %.2f s, longest of %d %.2f s",
                List.of(title, times.millisOf(0.5) / 1e3, APPEARANCES, times.millisOf(1) / 1e3));
    }

    private static void await(String condition, long pauseMillis, Callable<Boolean> holds)
            throws Exception {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(WAIT_MINUTES_MAX);
        while (!holds.call()) {
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException(
                        "waited " + WAIT_MINUTES_MAX + " minutes in vain for: " + condition);
            }
            TimeUnit.MILLISECONDS.sleep(pauseMillis);
        }
    }
}
