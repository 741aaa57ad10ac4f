package dev.pharos.bench.load;

import dev.pharos.bench.server.BenchmarkServers;
import dev.pharos.bench.server.BenchmarkTarget;
import dev.pharos.bench.server.EtcdMembers;
import dev.pharos.bench.server.PharosNodes;
import dev.pharos.bench.server.ProcessStats;
import dev.pharos.bench.server.ThreeMembers;
import dev.pharos.bench.server.WorkCounts;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Benchmark of three nodes on this machine, beside three members of etcd if that is given. Run by
 * {@code bench/cluster}.
 */
public final class ClusterBenchmark {
    private static final int IDLE_SECONDS = 15;
    private static final int PUSH_ROUNDS = 60;
    private static final int ROUNDS = 3;

    private final EventLoopGroup loops;
    private final PharosNodes nodes;
    private final List<ThreeMembers> clusters = new ArrayList<>();

    private ClusterBenchmark(EventLoopGroup loops, PharosNodes nodes) {
        this.loops = loops;
        this.nodes = nodes;
        clusters.add(nodes);
    }

    /**
     * Takes {@code SCRIPT FOLDER QUICK KILLS ETCD OTHER_SCRIPT SECTION}. The program of etcd and
     * the script of another Pharos may be empty. The section is {@code all}, {@code restarts} or
     * {@code large}.
     */
    public static void main(String[] arguments) throws Exception {
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(2, NioIoHandler.newFactory());
        try {
            ResultPrinter.print("load average before: %s", List.of(ProcessStats.loadAverage()));
            if (arguments[6].equals("all")) {
                measureRunning(loops, arguments);
            }
            measureRestarts(loops, arguments);
        } finally {
            loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
        }
    }

    private static void measureRunning(EventLoopGroup loops, String[] arguments) throws Exception {
        Path folder = Path.of(arguments[1]);
        boolean isQuick = Boolean.parseBoolean(arguments[2]);
        ClusterBenchmark benchmark =
                new ClusterBenchmark(loops, new PharosNodes(loops, arguments[0], folder));
        try (BenchmarkServers alone = new BenchmarkServers(loops, folder)) {
            if (!arguments[4].isEmpty()) {
                benchmark.clusters.add(new EtcdMembers(loops, arguments[4], folder));
                benchmark.clusters.getLast().startAll();
            }
            benchmark.measureStart();
            benchmark.measureIdle("after the start", isQuick ? 5 : 60);
            benchmark.measureWrites(isQuick);
            BenchmarkServers.Started single = alone.node(arguments[0]);
            benchmark.measureRegistrations(Workload.grpcRegister(), single.target());
            benchmark.measureRegistrations(Workload.grpcChange(), single.target());
            single.launch().end();
            benchmark.measurePushes();
            benchmark.measureIdle("after the load", isQuick ? 5 : 20);
            benchmark.measureFailover(Integer.parseInt(arguments[3]));
        } finally {
            benchmark.clusters.forEach(ThreeMembers::close);
        }
    }

    private static void measureRestarts(EventLoopGroup loops, String[] arguments) throws Exception {
        List<Function<Path, ThreeMembers>> products = new ArrayList<>();
        products.add(folder -> new PharosNodes(loops, arguments[0], folder));
        if (!arguments[5].isEmpty()) {
            products.add(folder -> new PharosNodes("other", loops, arguments[5], folder));
        }
        if (!arguments[4].isEmpty()) {
            products.add(folder -> new EtcdMembers(loops, arguments[4], folder));
        }
        var restarts = new RestartBenchmark(products, Path.of(arguments[1]));
        if (arguments[6].equals("large")) {
            restarts.measure(1_000_000, 1_000_000);
        } else {
            restarts.measure(100, 100);
            restarts.measure(100_000, 100);
            restarts.measure(100_000, 100_000);
        }
    }

    private void measureStart() throws Exception {
        long begin = System.nanoTime();
        nodes.startAll();
        ResultPrinter.print(
                "three nodes, from nothing to a publish at each: %.0f ms",
                List.of(millisSince(begin)));
    }

    private void measureIdle(String when, int afterSeconds) throws InterruptedException {
        TimeUnit.SECONDS.sleep(afterSeconds);
        WorkCounts workBefore = WorkCounts.of(nodes.pids());
        List<Double> before =
                clusters.stream().map(one -> ProcessStats.cpuSeconds(one.pids())).toList();
        TimeUnit.SECONDS.sleep(IDLE_SECONDS);
        for (int i = 0; i < clusters.size(); i++) {
            List<Long> pids = clusters.get(i).pids();
            ResultPrinter.print(
                    "%-6s idle, %d s %s: %.1f %% of a core for all three, RSS %.0f MB each",
                    List.of(
                            clusters.get(i).name(),
                            afterSeconds,
                            when,
                            (ProcessStats.cpuSeconds(pids) - before.get(i)) / IDLE_SECONDS * 100,
                            pids.stream()
                                    .mapToDouble(ProcessStats::residentMegabytes)
                                    .average()
                                    .orElseThrow()));
        }
        ResultPrinter.print(
                "Pharos idle, per second: %s",
                List.of(WorkCounts.of(nodes.pids()).perSecondSince(workBefore)));
    }

    private void measureWrites(boolean isQuick) throws Exception {
        // etcd first: it has nothing to compile, so the driver's own compilers finish meanwhile.
        for (ThreeMembers peer : clusters.subList(1, clusters.size())) {
            WriteComparison.measureFirstLoad(peer, 1, 0);
        }
        WriteComparison.measureFirstLoad(nodes, 3, isQuick ? 0 : 120);
        WriteComparison comparison = new WriteComparison(clusters);
        comparison.measureManyWriters();
        comparison.measureOneWriter();
        ResultPrinter.print(
                "Pharos highest RSS of a node: %.0f MB", List.of(nodes.peakMegabytes()));
    }

    private void measureRegistrations(Workload workload, BenchmarkTarget alone) throws Exception {
        List<BenchmarkTarget> one = List.of(alone);
        List<BenchmarkTarget> three = List.of(nodes.target(0), nodes.target(1), nodes.target(2));
        Sample _ = workload.measure(loops, one, 10, 1);
        Sample _ = workload.measure(loops, three, 20, 1);
        List<Sample> ofOne = new ArrayList<>();
        List<Sample> ofThree = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            ofOne.add(workload.measure(loops, one, 1, 3));
            ofThree.add(workload.measure(loops, three, 1, 3));
        }

        double cluster = Sample.median(ofThree).cpuMicros();
        double single = Sample.median(ofOne).cpuMicros();
        ResultPrinter.print(
                "%s: %.0f us CPU on three nodes = %.2f x the %.0f us of one node",
                List.of(workload.name(), cluster, cluster / single, single));
    }

    /** Measures pushes of registrations made at another node than the subscriber's. */
    private void measurePushes() throws Exception {
        PushLatency latency =
                PushLatency.measure(loops, nodes.target(0), nodes.target(1), PUSH_ROUNDS);
        ResultPrinter.print(
                "push to subscribers at another node: p50 %.1f ms, p99 %.1f ms, %d of %d arrived",
                List.of(
                        latency.p50Millis(),
                        latency.p99Millis(),
                        latency.arrived(),
                        latency.awaited()));
    }

    /**
     * Measures from the kill of the leader to the first publish that a surviving node acknowledges.
     */
    private void measureFailover(int kills) throws Exception {
        LatencyRecorder outages = new LatencyRecorder();
        for (int kill = 0; kill < kills; kill++) {
            TimeUnit.SECONDS.sleep(1);
            int leader = nodes.leader().node();
            long begin = System.nanoTime();
            nodes.kill(leader);
            for (int i = 0;
                    !nodes.publishes((leader + 1 + i % 2) % ThreeMembers.SIZE, "failover", "x");
                    i++) {
                TimeUnit.MILLISECONDS.sleep(10);
            }
            outages.add(begin, System.nanoTime());
            nodes.startAll();
        }
        if (kills > 0) {
            ResultPrinter.print(
                    "kill -9 of the leader to the first acknowledged write, %d times:"
                            + " median %.0f ms, worst %.0f ms",
                    List.of(kills, outages.millisOf(0.5), outages.millisOf(1)));
        }
    }

    private static double millisSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e6;
    }
}
