package dev.pharos.bench.fleet;

import dev.pharos.bench.connection.EncodedRequests;
import dev.pharos.bench.connection.GrpcLoadConnection;
import dev.pharos.bench.connection.ResponseBytes;
import dev.pharos.bench.load.ResultPrinter;
import dev.pharos.bench.server.PharosNodes;
import dev.pharos.bench.server.ProcessStats;
import dev.pharos.bench.server.ThreeMembers;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Measures a cluster under the everyday load of many applications. Run by {@code bench/fleet}. */
public final class FleetBenchmark {
    private static final int REST_SECONDS = 30;

    /** Each service replaces one of its instances in this time. */
    private static final Duration STEP = Duration.ofSeconds(30);

    /** How long an old instance keeps running after its successor has registered. */
    private static final int OVERLAP_SECONDS = 2;

    private static final int CONFIG_CHANGES = 3;
    private static final int CONFIG_SECONDS = 8;
    private static final int CURRENT_SECONDS_MAX = 120;
    private static final int STARTING_MAX = 50;
    private static final String CONTENT = " limit=100".repeat(100);

    private final Fleet fleet;
    private final String token;
    private final List<Long> pids;
    private final Map<Integer, FleetClient> clients = new ConcurrentHashMap<>();

    private interface Task {
        void run(int number) throws Exception;
    }

    private FleetBenchmark(Fleet fleet) throws Exception {
        this.fleet = fleet;
        this.token = fleet.cluster().logIn(0);
        this.pids = fleet.cluster().pids();
    }

    /**
     * Takes {@code SCRIPT FOLDER SERVICES STEPS ADDRESSES}. If the addresses are empty, starts
     * three nodes.
     */
    public static void main(String[] arguments) {
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        int code = 0;
        try (PharosNodes nodes = new PharosNodes(loops, arguments[0], Path.of(arguments[1]))) {
            FleetCluster cluster =
                    arguments[4].isEmpty()
                            ? start(nodes, loops)
                            : new FleetCluster(
                                    loops,
                                    List.of(arguments[4].split(",", -1)),
                                    System.getenv().getOrDefault("FLEET_USER", "nacos"),
                                    System.getenv().getOrDefault("FLEET_PASSWORD", ""));
            new FleetBenchmark(new Fleet(cluster, Integer.parseInt(arguments[2])))
                    .run(Integer.parseInt(arguments[3]));
        } catch (Exception e) {
            System.err.println("bench/fleet has failed: " + e);
            code = 1;
        }
        System.exit(code); // ends the clients
    }

    private static FleetCluster start(PharosNodes nodes, EventLoopGroup loops) throws Exception {
        String password = UUID.randomUUID().toString();
        nodes.startWithLogins(password);
        return new FleetCluster(
                loops,
                IntStream.range(0, ThreeMembers.SIZE)
                        .mapToObj(node -> "127.0.0.1:" + PharosNodes.httpPort(node))
                        .toList(),
                "nacos",
                password);
    }

    private void run(int steps) throws Exception {
        if (pids.isEmpty()) {
            ResultPrinter.print(
                    "CPU and memory are not measured, because the nodes do not all run on this"
                            + " machine as this user",
                    List.of());
        }
        measure("preparation", this::startClients);
        measure(
                "at rest",
                () -> {
                    TimeUnit.SECONDS.sleep(REST_SECONDS);
                    return List.of();
                });
        measure("rolling deployment", () -> deploy(steps));
        measure("shared configuration", this::changeSharedConfig);
    }

    /** Starts the clients, which share one login, and lets the cluster come to rest. */
    private List<Timeline> startClients() throws Exception {
        try (GrpcLoadConnection admin = fleet.cluster().connect(0, _ -> {})) {
            publish(admin, Fleet.SHARED_CONFIG, 0);
            if (ResponseBytes.contains(
                    admin.ask(EncodedRequests.query(fleet.name(0))), EncodedRequests.SUCCESS)) {
                ResultPrinter.print("  warning: this cluster does not require logins", List.of());
            }
            for (int service = 0; service < fleet.services().size(); service++) {
                publish(admin, fleet.name(service), 0);
            }
        }
        TimeUnit.SECONDS.sleep(2); // Nacos acknowledges a publish before it serves the content.
        int count = fleet.services().size() * Fleet.INSTANCES;
        inParallel(
                count,
                STARTING_MAX,
                number -> {
                    var client = new FleetClient(fleet, number, 0, token);
                    client.listen();
                    client.register();
                    clients.put(number, client);
                });
        inParallel(
                count,
                STARTING_MAX,
                number -> Objects.requireNonNull(clients.get(number)).subscribe());
        awaitCurrent();
        TimeUnit.SECONDS.sleep(REST_SECONDS);
        return List.of();
    }

    private List<Timeline> deploy(int steps) throws Exception {
        int services = fleet.services().size();
        long beginNanos = System.nanoTime();
        inParallel(
                services,
                services,
                service -> {
                    for (int step = 0; step < steps; step++) {
                        sleepUntil(
                                beginNanos
                                        + STEP.toNanos() * step
                                        + STEP.toNanos() * service / services);
                        replace(service * Fleet.INSTANCES + step, fleet.services().get(service));
                    }
                });
        awaitCurrent();
        return fleet.services();
    }

    /** Starts a new process, which logs in by itself, and then stops the old process. */
    private void replace(int number, Timeline service) throws Exception {
        var successor =
                new FleetClient(fleet, number, 1, fleet.retry(() -> fleet.cluster().logIn(number)));
        successor.listen();
        successor.subscribe();
        service.addChange();
        successor.register();
        TimeUnit.SECONDS.sleep(OVERLAP_SECONDS);
        service.addChange();
        Objects.requireNonNull(clients.put(number, successor)).stop();
    }

    private List<Timeline> changeSharedConfig() throws Exception {
        for (int change = 1; change <= CONFIG_CHANGES; change++) {
            long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(CONFIG_SECONDS);
            try (GrpcLoadConnection admin = fleet.cluster().connect(change, _ -> {})) {
                fleet.sharedConfig().addChange();
                publish(admin, Fleet.SHARED_CONFIG, change);
            }
            awaitCurrent();
            sleepUntil(endNanos);
        }
        return List.of(fleet.sharedConfig());
    }

    private void publish(GrpcLoadConnection admin, String dataId, int change) throws Exception {
        byte[] request =
                EncodedRequests.withToken(EncodedRequests.publish(dataId, change + CONTENT), token);
        fleet.retry(() -> admin.require(request));
    }

    /** Waits until all clients have all changes. Throws if that takes too long. */
    private void awaitCurrent() throws InterruptedException {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(CURRENT_SECONDS_MAX);
        while (!clients.values().stream().allMatch(FleetClient::isCurrent)) {
            if (System.nanoTime() - endNanos > 0) {
                throw new IllegalStateException(
                        "%d clients still lack a change after %d s; first failure: %s"
                                .formatted(
                                        clients.values().stream()
                                                .filter(client -> !client.isCurrent())
                                                .count(),
                                        CURRENT_SECONDS_MAX,
                                        Objects.requireNonNullElse(
                                                fleet.failures().peek(), "none")));
            }
            TimeUnit.MILLISECONDS.sleep(100);
        }
    }

    /** Runs a phase, which returns the changes that it has made, and prints its figures. */
    private void measure(String name, Callable<List<Timeline>> phase) throws Exception {
        ResultPrinter.print("%s:", List.of(name));
        long beginNanos = System.nanoTime();
        double cpuBefore = ProcessStats.cpuSeconds(pids);
        List<Double> delays =
                phase.call().stream().flatMap(one -> one.delaysMillis().stream()).sorted().toList();
        double seconds = (System.nanoTime() - beginNanos) / 1e9;
        double cpu = ProcessStats.cpuSeconds(pids) - cpuBefore;
        if (!pids.isEmpty()) {
            ResultPrinter.print(
                    "  all nodes: %.1f s of CPU in %.0f s (%.1f %% of a core), peak RSS so far %.0f"
                            + " MB",
                    List.of(
                            cpu,
                            seconds,
                            100 * cpu / seconds,
                            pids.stream().mapToDouble(ProcessStats::peakMegabytes).sum()));
        }
        if (!delays.isEmpty()) {
            ResultPrinter.print(
                    "  until all subscribers are current: median %.0f ms, maximum %.0f ms (%d"
                            + " changes)",
                    List.of(delays.get(delays.size() / 2), delays.getLast(), delays.size()));
        }
        if (!fleet.failures().isEmpty()) {
            ResultPrinter.print(
                    "  %d requests had to be repeated, for example: %s",
                    List.of(fleet.failures().size(), fleet.failures().element()));
            fleet.failures().clear();
        }
    }

    private static void inParallel(int count, int threadsMax, Task task) throws Exception {
        ExecutorService threads =
                Executors.newFixedThreadPool(threadsMax, Thread.ofVirtual().factory());
        try {
            List<Future<Integer>> results =
                    IntStream.range(0, count)
                            .mapToObj(
                                    number ->
                                            threads.submit(
                                                    () -> {
                                                        task.run(number);
                                                        return number;
                                                    }))
                            .toList();
            for (Future<Integer> result : results) {
                result.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static void sleepUntil(long nanos) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(nanos - System.nanoTime());
    }
}
