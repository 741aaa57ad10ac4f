package dev.pharos.bench.outage;

import dev.pharos.bench.load.ResultPrinter;
import dev.pharos.bench.server.PharosNodes;
import dev.pharos.server.diagnosis.PortOwner;
import dev.pharos.testkit.cluster.NginxProxy;
import dev.pharos.testkit.machine.Signals;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Measures for how long consumers miss living providers during faults of the registry, and for how
 * long they keep killed providers. Run by {@code bench/outage}.
 */
public final class OutageBenchmark {
    /** The time after a fault in which the clients reconnect, and which counts for that fault. */
    private static final int RECOVERY_SECONDS = 20;

    private static final int SETTLE_SECONDS = 5;
    private static final int WAIT_SECONDS_MAX = 360;

    private final ConsumerLists lists = new ConsumerLists();
    private final Applications applications;
    private final int faultSeconds;

    private OutageBenchmark(Applications applications, int faultSeconds) {
        this.applications = applications;
        this.faultSeconds = faultSeconds;
    }

    /**
     * Takes {@code SCRIPT FOLDER CLIENT_BUILD SECONDS ADDRESSES ROW...}. If the addresses are
     * empty, starts three nodes.
     */
    public static void main(String[] arguments) {
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        Path folder = Path.of(arguments[1]);
        int code = 0;
        try (var nodes = new PharosNodes(loops, arguments[0], Files.createDirectories(folder));
                var applications = new Applications(Path.of(arguments[2]), folder)) {
            List<String> addresses = List.of(arguments[4].split(",", -1));
            if (arguments[4].isEmpty()) {
                nodes.startAll();
                addresses = PharosNodes.addresses();
            }
            long[] pids = addresses.stream().mapToLong(OutageBenchmark::pidAt).toArray();
            // An interrupted run must not leave the server suspended.
            Runtime.getRuntime().addShutdownHook(new Thread(() -> Signals.trySend("-CONT", pids)));
            try (var providers = new NginxProxy(folder.resolve("providers-proxy"), addresses);
                    var consumers = new NginxProxy(folder.resolve("consumers-proxy"), addresses)) {
                new OutageBenchmark(applications, Integer.parseInt(arguments[3]))
                        .run(
                                providers,
                                consumers,
                                pids,
                                List.of(arguments).subList(5, arguments.length));
            }
        } catch (Exception e) {
            System.err.println("bench/outage has failed: " + e);
            code = 1;
        }
        System.exit(code);
    }

    private static long pidAt(String address) {
        int port = URI.create("http://" + address).getPort();
        return PortOwner.find(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .orElseThrow(
                        () ->
                                new IllegalStateException(
                                        "no process of this user listens at " + address))
                .pid();
    }

    private void run(NginxProxy providers, NginxProxy consumers, long[] pids, List<String> rows)
            throws Exception {
        applications.startProviders(providers.address());
        applications.startConsumers(consumers.address(), lists);
        awaitLists(ConsumerLists.PROVIDERS);
        TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
        var _ = lists.drainHarm();
        ResultPrinter.print(
                "| fault | no provider at all | a provider is missing | the client throws |",
                List.of());
        ResultPrinter.print("|---|--:|--:|--:|", List.of());

        for (String row : rows) {
            switch (row) {
                case "restart" -> {
                    restart(List.of(providers, consumers));
                    report("The proxy restarts within a second.");
                }
                case "providers-restart" -> {
                    restart(List.of(providers));
                    report("Only the providers' proxy restarts.");
                }
                case "hang" -> {
                    hang(List.of(providers, consumers));
                    report("The proxy hangs for " + faultSeconds + " s.");
                }
                case "providers-hang" -> {
                    hang(List.of(providers));
                    report("Only the providers are cut off for " + faultSeconds + " s.");
                }
                case "pause" -> {
                    pause(pids);
                    report("All nodes pause for " + faultSeconds + " s.");
                }
                case "third" -> killThird();
                default -> throw new IllegalArgumentException("unknown row: " + row);
            }
        }
    }

    /** This row must be the last row, because the killed providers do not return. */
    private void killThird() throws InterruptedException {
        long beginNanos = System.nanoTime();
        applications.killProviders();
        awaitLists(ConsumerLists.PROVIDERS - 1);
        ResultPrinter.print(
                "| A third of the providers is killed. | %.1f s | gone after %.1f s | |",
                List.of(lists.drainHarm().emptySeconds(), (System.nanoTime() - beginNanos) / 1e9));
    }

    private static void restart(List<NginxProxy> proxies) throws InterruptedException {
        proxies.forEach(NginxProxy::kill);
        TimeUnit.SECONDS.sleep(1);
        proxies.forEach(NginxProxy::restart);
    }

    private void hang(List<NginxProxy> proxies) throws InterruptedException {
        proxies.forEach(NginxProxy::freeze);
        TimeUnit.SECONDS.sleep(faultSeconds);
        proxies.forEach(NginxProxy::thaw);
    }

    private void pause(long[] pids) throws InterruptedException {
        Signals.freeze(pids);
        TimeUnit.SECONDS.sleep(faultSeconds);
        for (long pid : pids) {
            Signals.send("-CONT", pid);
        }
    }

    /** Waits until the consumers have recovered from a fault, and prints the row of that fault. */
    private void report(String fault) throws InterruptedException {
        TimeUnit.SECONDS.sleep(RECOVERY_SECONDS);
        awaitLists(ConsumerLists.PROVIDERS);
        ConsumerLists.Harm harm = lists.drainHarm();
        ResultPrinter.print(
                "| %s | %.1f s | %.1f s | %.1f s |",
                List.of(
                        fault,
                        harm.emptySeconds(),
                        harm.incompleteSeconds(),
                        harm.throwingSeconds()));
    }

    private void awaitLists(int providers) throws InterruptedException {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS_MAX);
        do {
            applications.requireRunning();
            if (System.nanoTime() - endNanos > 0) {
                throw new IllegalStateException(
                        "after %d s, not all lists have exactly %d providers"
                                .formatted(WAIT_SECONDS_MAX, providers));
            }
            TimeUnit.MILLISECONDS.sleep(20);
        } while (!lists.allHave(providers));
    }
}
