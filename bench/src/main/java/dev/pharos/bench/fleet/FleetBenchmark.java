package dev.pharos.bench.fleet;

import dev.pharos.bench.load.ResultPrinter;
import dev.pharos.bench.server.PharosNodes;
import dev.pharos.bench.server.ProcessStats;
import dev.pharos.bench.server.ThreeMembers;
import dev.pharos.bench.server.WorkCounts;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Measures a cluster under the everyday load of many applications. Run by {@code bench/fleet}. */
public final class FleetBenchmark {
    private static final Duration STEP = Duration.ofSeconds(30);
    private static final int WARM_UP_STEPS = 4;
    private static final int SETTLE_SECONDS = 10;
    private static final int REST_SECONDS = 30;
    private static final int REST_WARM_UP_SECONDS = 90;
    private static final int REST_MINUTES = 5;
    private static final int CONFIG_CHANGES = 3;
    private static final int CONFIG_SECONDS = 5;
    private static final int LOGINS = 60;

    private final Fleet fleet;
    private final FleetLoad load;
    private final List<Long> pids;

    private interface Phase {
        void run() throws Exception;
    }

    private FleetBenchmark(Fleet fleet) throws Exception {
        this.fleet = fleet;
        this.load = new FleetLoad(fleet, STEP);
        this.pids = new ArrayList<>(fleet.cluster().pids());
    }

    /**
     * Takes {@code SCRIPT FOLDER CLIENTS STEPS ADDRESSES KILLED}. If the addresses are empty,
     * starts three nodes. Otherwise {@code KILLED} is the address of the node to kill, or empty.
     * {@code STEPS} is the length of the deployment, or the only phase to measure: {@code rest} or
     * {@code warm-up}.
     */
    public static void main(String[] arguments) {
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        int code = 0;
        try (PharosNodes nodes = new PharosNodes(loops, arguments[0], Path.of(arguments[1]))) {
            boolean isOwn = arguments[4].isEmpty();
            List<String> addresses = List.of(arguments[4].split(",", -1));
            FleetCluster cluster =
                    isOwn
                            ? FleetCluster.start(nodes, loops)
                            : new FleetCluster(
                                    loops,
                                    addresses,
                                    System.getenv().getOrDefault("FLEET_USER", "nacos"),
                                    System.getenv().getOrDefault("FLEET_PASSWORD", ""));
            var benchmark =
                    new FleetBenchmark(
                            new Fleet(cluster, Integer.parseInt(arguments[2]) / Fleet.INSTANCES));
            if (benchmark.pids.isEmpty()) {
                ResultPrinter.print(
                        "CPU and memory are not measured, because the nodes do not all run on this"
                                + " machine as this user",
                        List.of());
            }
            switch (arguments[3]) {
                case "rest" -> benchmark.rest();
                case "warm-up" -> benchmark.warmUp();
                default -> {
                    benchmark.run(Integer.parseInt(arguments[3]));
                    if (isOwn) {
                        benchmark.kill((nodes.leader().node() + 1) % ThreeMembers.SIZE);
                    } else if (!arguments[5].isEmpty()) {
                        benchmark.kill(addresses.indexOf(arguments[5]));
                    }
                }
            }
        } catch (Exception e) {
            System.err.println("bench/fleet has failed: " + e);
            code = 1;
        }
        System.exit(code); // ends the clients
    }

    private void warmUp() throws Exception {
        measure(
                "warm-up",
                () -> {
                    load.startClients();
                    load.deploy(WARM_UP_STEPS);
                    for (int node = 0; node < CONFIG_CHANGES; node++) {
                        load.changeSharedConfig(node);
                        fleet.cluster().logIn(node);
                    }
                });
    }

    private void run(int steps) throws Exception {
        warmUp();
        measure("rolling deployment", () -> load.deploy(steps));
        measure("shared configuration", this::changeSharedConfig);
        TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
        measure("at rest", () -> TimeUnit.SECONDS.sleep(REST_SECONDS));
        measure(
                LOGINS + " logins",
                () -> {
                    for (int client = 0; client < LOGINS; client++) {
                        fleet.cluster().logIn(client);
                    }
                });
    }

    private void rest() throws Exception {
        load.startClients();
        measure("warm-up", () -> TimeUnit.SECONDS.sleep(REST_WARM_UP_SECONDS));
        for (int minute = 1; minute <= REST_MINUTES; minute++) {
            measure("at rest, minute " + minute, () -> TimeUnit.MINUTES.sleep(1));
        }
    }

    private void changeSharedConfig() throws Exception {
        for (int node = 0; node < CONFIG_CHANGES; node++) {
            long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(CONFIG_SECONDS);
            load.changeSharedConfig(node);
            FleetLoad.sleepUntil(endNanos);
        }
    }

    /**
     * Kills a node, and measures until all clients are back and have a configuration that is
     * published after the kill.
     */
    private void kill(int node) throws Exception {
        if (pids.isEmpty()) {
            throw new IllegalStateException("only a node on this machine can be killed");
        }
        ProcessHandle victim = ProcessHandle.of(pids.remove(node)).orElseThrow();
        measure(
                "one node killed",
                () -> {
                    victim.destroyForcibly();
                    load.changeSharedConfig(node + 1);
                });
    }

    /** Runs a phase, and prints its figures. */
    private void measure(String name, Phase phase) throws Exception {
        ResultPrinter.print("%s:", List.of(name));
        WorkCounts workBefore = WorkCounts.of(pids);
        long beginNanos = System.nanoTime();
        double cpuBefore = ProcessStats.cpuSeconds(pids);
        phase.run();
        double seconds = (System.nanoTime() - beginNanos) / 1e9;
        double cpu = ProcessStats.cpuSeconds(pids) - cpuBefore;
        List<Double> delays =
                Stream.concat(fleet.services().stream(), Stream.of(fleet.sharedConfig()))
                        .flatMap(one -> one.drainDelaysMillis().stream())
                        .sorted()
                        .toList();
        if (!pids.isEmpty()) {
            ResultPrinter.print(
                    "  running nodes: %.2f s of CPU in %.1f s (%.1f %% of a core), peak RSS so far"
                            + " %.0f MB",
                    List.of(
                            cpu,
                            seconds,
                            100 * cpu / seconds,
                            pids.stream().mapToDouble(ProcessStats::peakMegabytes).sum()));
            ResultPrinter.print(
                    "  per second: %s", List.of(WorkCounts.of(pids).perSecondSince(workBefore)));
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
}
