package dev.pharos.bench.load;

import dev.pharos.bench.server.BenchmarkServers;
import dev.pharos.bench.server.BenchmarkTarget;
import dev.pharos.bench.server.ProcessStats;
import dev.pharos.server.diagnosis.PortOwner;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Benchmark of a new node in turns with the baseline servers, or with another server. Prints a
 * table.
 */
public final class LoadBenchmark {
    private static final int THREADS = 2;
    private static final int IDLE_SECONDS = 10;
    private static final int WARM_UP_WINDOW_SECONDS = 4;
    private static final int WARM_UP_WINDOWS_MAX = 20;

    /** Time in which a node releases the memory that the load took. */
    private static final int REST_SECONDS = 30;

    private static final int ROUNDS = 3;
    private static final int FIRST_CLIENTS = 8;
    private static final int FIRST_SERVICES = 200;

    private final EventLoopGroup loops;
    private final BenchmarkServers servers;
    private final boolean quick;
    private final String only;
    private final List<Providers> firstClients = new ArrayList<>();
    private final Map<Turn, Workload.Clients> grpcClients = new HashMap<>();

    private record Turn(String workload, BenchmarkTarget server) {}

    private LoadBenchmark(
            EventLoopGroup loops, BenchmarkServers servers, boolean quick, String only) {
        this.loops = loops;
        this.servers = servers;
        this.quick = quick;
        this.only = only;
    }

    /**
     * Arguments: {@code SCRIPT FOLDER QUICK OTHER_PORT OPERATION}, with the port 0 for the baseline
     * servers. Run by {@code bench/run}.
     */
    public static void main(String[] arguments) throws Exception {
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(THREADS, NioIoHandler.newFactory());
        List<String> words = List.of(arguments);

        List<String> names = Workload.all().stream().map(Workload::name).toList();
        if (names.stream().noneMatch(name -> name.contains(words.get(4)))) {
            System.err.println("no operation has '" + words.get(4) + "' in its name: " + names);
            System.exit(2);
        }
        try (BenchmarkServers servers = new BenchmarkServers(loops, Path.of(words.get(1)))) {
            boolean quick = Boolean.parseBoolean(words.get(2));
            new LoadBenchmark(loops, servers, quick, words.get(4))
                    .measure(words.getFirst(), Integer.parseInt(words.get(3)));
        } finally {
            loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
        }
    }

    private void measure(String script, int otherPort) throws Exception {
        print("load average before: %s", List.of(ProcessStats.loadAverage()));
        warmUpDriver(script);
        BenchmarkTarget node = startNode(script);
        BenchmarkTarget other = otherPort == 0 ? servers.bare().target() : awaitOther(otherPort);
        print("%n%-14s | %23s | %23s | %s", List.of("", name(other), "Pharos", "CPU ratio"));
        String columns = "%-14s | %11s %11s | %11s %11s |";
        print(columns, List.of("operation", "us CPU/op", "op/s", "us CPU/op", "op/s"));
        for (Workload workload : Workload.all()) {
            if (workload.name().contains(only)) {
                compare(workload, other, node);
            }
        }
        measureAfterLoad("Pharos", node);
        if (!other.bare()) {
            measureAfterLoad(name(other), other);
        }
        firstClients.forEach(Providers::close);
        grpcClients.values().forEach(Workload.Clients::close);
        print("load average after: %s", List.of(ProcessStats.loadAverage()));
    }

    /** Otherwise the first server would be measured with a driver that is not compiled yet. */
    private void warmUpDriver(String script) throws Exception {
        BenchmarkServers.Started started = servers.node(script);
        warmUp(Workload.grpcRegister(), started.target());
        grpcClients.values().forEach(Workload.Clients::close);
        grpcClients.clear();
        started.launch().end();
    }

    private static String name(BenchmarkTarget other) {
        return other.bare() ? "bare" : "port " + other.httpPort();
    }

    private BenchmarkTarget awaitOther(int port) throws Exception {
        boolean ranBefore = servers.registers(port, false);
        if (!ranBefore) {
            print("%nwaiting for a server on port %d: start it now", List.of(port));
            servers.awaitRegistration(port);
        }
        double uptime = ProcessStats.uptimeSeconds();
        long pid =
                PortOwner.find(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                        .orElseThrow(
                                () ->
                                        new IllegalStateException(
                                                "the process on port "
                                                        + port
                                                        + " is another user's"))
                        .pid();
        if (!ranBefore) {
            print(
                    "start: exec to first registration %.0f ms",
                    List.of((uptime - ProcessStats.startSeconds(pid)) * 1000));
        }
        BenchmarkTarget other = new BenchmarkTarget(port, pid, false);
        measureIdle(other);
        if (!ranBefore) {
            measureFirstRegistrations(other);
        }
        return other;
    }

    private void measureAfterLoad(String name, BenchmarkTarget server) throws Exception {
        PushLatency push = PushLatency.measure(loops, server, quick ? 20 : 60);
        print(
                "%n%s, push: p50 %.1f ms, p99 %.1f ms, %d of %d arrived",
                List.of(name, push.p50Millis(), push.p99Millis(), push.arrived(), push.awaited()));
        double loaded = ProcessStats.residentMegabytes(server.pid());
        TimeUnit.SECONDS.sleep(REST_SECONDS);
        print(
                "RSS after the load: %.0f MB, %d s later: %.0f MB, at most: %.0f MB",
                List.of(
                        loaded,
                        REST_SECONDS,
                        ProcessStats.residentMegabytes(server.pid()),
                        ProcessStats.peakMegabytes(server.pid())));
    }

    private BenchmarkTarget startNode(String script) throws Exception {
        int starts = quick ? 2 : 4;
        for (int i = 1; ; i++) {
            BenchmarkServers.Started started = servers.node(script);
            print(
                    "start %d: exec to first registration %.0f ms; the node says: %s",
                    List.of(i, started.millis(), started.launch().ready()));
            if (i == starts) {
                measureIdle(started.target());
                measureFirstRegistrations(started.target());
                return started.target();
            }
            started.launch().end();
        }
    }

    /**
     * Measures the first load that a server gets: new services, from clients that all come at once.
     */
    private void measureFirstRegistrations(BenchmarkTarget server) throws Exception {
        // They stay connected, or a server would clean up their services during later measurements.
        Providers providers = Providers.connect(loops, server, FIRST_CLIENTS);
        firstClients.add(providers);
        print(
                "first %d registrations: %.0f a second",
                List.of(
                        FIRST_CLIENTS * FIRST_SERVICES,
                        providers.register("first-", FIRST_SERVICES)));
    }

    private static void measureIdle(BenchmarkTarget node) throws InterruptedException {
        TimeUnit.SECONDS.sleep(2);
        double before = ProcessStats.cpuSeconds(node.pid());
        TimeUnit.SECONDS.sleep(IDLE_SECONDS);
        double cpu = ProcessStats.cpuSeconds(node.pid()) - before;
        print(
                "idle: RSS %.0f MB, CPU %.1f %%",
                List.of(ProcessStats.residentMegabytes(node.pid()), cpu * 100 / IDLE_SECONDS));
    }

    private void compare(Workload workload, BenchmarkTarget other, BenchmarkTarget node)
            throws Exception {
        List<Sample> ofOther = new ArrayList<>();
        List<Sample> ofNode = new ArrayList<>();
        int seconds = quick ? 2 : 3;
        warmUp(workload, other);
        warmUp(workload, node);
        for (int round = 0; round < (quick ? 1 : ROUNDS); round++) {
            ofOther.add(measure(workload, other, 1, seconds));
            ofNode.add(measure(workload, node, 1, seconds));
        }
        Sample a = Sample.median(ofOther);
        Sample b = Sample.median(ofNode);
        print(
                "%-14s | %11.1f %11.0f | %11.1f %11.0f | %.2f",
                List.of(
                        workload.name(),
                        a.cpuMicros(),
                        a.perSecond(),
                        b.cpuMicros(),
                        b.perSecond(),
                        b.cpuMicros() / a.cpuMicros()));
    }

    /**
     * gRPC clients stay connected until the end. Their instances would go with them, and a server
     * may clean up after those a minute later, during another measurement.
     */
    private Sample measure(
            Workload workload, BenchmarkTarget server, int warmUpSeconds, int seconds)
            throws Exception {
        if (!workload.grpc()) {
            return workload.measure(loops, List.of(server), warmUpSeconds, seconds);
        }
        Turn turn = new Turn(workload.name(), server);
        Workload.Clients clients = grpcClients.get(turn);
        if (clients == null) {
            clients = workload.connect(loops, List.of(server));
            grpcClients.put(turn, clients);
        }
        return workload.measure(clients, warmUpSeconds, seconds);
    }

    /** Compilers count, so the load goes on until it has not become cheaper for two windows. */
    private void warmUp(Workload workload, BenchmarkTarget server) throws Exception {
        double best = Double.MAX_VALUE;
        int flat = 0;
        for (int i = 0; flat < 2 && i < (quick ? 1 : WARM_UP_WINDOWS_MAX); i++) {
            double now = measure(workload, server, 0, WARM_UP_WINDOW_SECONDS).cpuMicros();
            flat = now < 0.95 * best ? 0 : flat + 1;
            best = Math.min(best, now);
        }
    }

    private static void print(String format, List<Object> values) {
        System.out.println(String.format(Locale.ROOT, format, values.toArray()));
    }
}
