package dev.pharos.bench.fleet;

import dev.pharos.bench.load.ResultPrinter;
import dev.pharos.bench.server.PharosNodes;
import dev.pharos.bench.server.ProcessStats;
import dev.pharos.bench.server.ThreeMembers;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Deploys a fleet without a pause, and checks that the nodes use no more resources in the last
 * quarter of the time than in the third quarter. Run by {@code bench/soak}.
 */
public final class SoakBenchmark {
    /**
     * A node keeps 500 events of each service, and a step adds two events. With this step, the
     * events stop taking more heap after 42 minutes, which is before the measured second hour.
     */
    private static final Duration STEP = Duration.ofSeconds(10);

    /** The deployment takes this many steps between two samples. */
    private static final int STEPS = 12;

    /** The growth that still counts as flat. */
    private static final double TOLERANCE = 1.05;

    private static final double MEGABYTE = 1 << 20;

    private final PharosNodes nodes;
    private final List<Sample> samples = new ArrayList<>();

    /** The sums of the three nodes. The heap is measured after a full collection. */
    private record Sample(
            double heapMegabytes, long threads, long openFiles, double folderMegabytes) {}

    private SoakBenchmark(PharosNodes nodes) {
        this.nodes = nodes;
    }

    /** Takes {@code SCRIPT FOLDER CLIENTS MINUTES}. */
    public static void main(String[] arguments) {
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        int code = 1;
        try (PharosNodes nodes = new PharosNodes(loops, arguments[0], Path.of(arguments[1]))) {
            Fleet fleet =
                    new Fleet(
                            FleetCluster.start(nodes, loops),
                            Integer.parseInt(arguments[2]) / Fleet.INSTANCES);
            SoakBenchmark soak = new SoakBenchmark(nodes);
            soak.run(fleet, Duration.ofMinutes(Long.parseLong(arguments[3])));
            code = soak.judge() ? 0 : 1;
        } catch (Exception e) {
            System.err.println("bench/soak has failed: " + e);
        }
        System.exit(code); // ends the clients
    }

    private void run(Fleet fleet, Duration total) throws Exception {
        FleetLoad load = new FleetLoad(fleet, STEP);
        load.startClients();
        long beginNanos = System.nanoTime();
        while (System.nanoTime() - beginNanos < total.toNanos()) {
            load.deploy(STEPS);

            Sample now = sample();
            samples.add(now);
            ResultPrinter.print(
                    "minute %d: heap %.1f MB, %d threads, %d open files, data folders %.2f MB; %d"
                            + " repeated requests",
                    List.of(
                            Duration.ofNanos(System.nanoTime() - beginNanos).toMinutes(),
                            now.heapMegabytes,
                            now.threads,
                            now.openFiles,
                            now.folderMegabytes,
                            fleet.failures().size()));
        }
    }

    private Sample sample() throws IOException {
        long heap = 0;
        long threads = 0;
        long files = 0;
        long folders = 0;
        for (int node = 0; node < ThreeMembers.SIZE; node++) {
            long pid = nodes.pids().get(node);
            threads += ProcessStats.threads(pid);
            files += ProcessStats.openFiles(pid);
            heap += ProcessStats.heapBytes(pid);
            // The log files grow until they are rotated, which can take days.
            folders +=
                    bytes(nodes.dataFolder(node).toFile())
                            - bytes(nodes.dataFolder(node).resolve("logs").toFile());
        }
        return new Sample(heap / MEGABYTE, threads, files, folders / MEGABYTE);
    }

    /** Returns the size of a file or folder. A file that a node has just deleted has no size. */
    private static long bytes(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(SoakBenchmark::bytes).sum();
    }

    private boolean judge() {
        return !List.of(
                        isFlat("heap", Sample::heapMegabytes),
                        isFlat("threads", Sample::threads),
                        isFlat("open files", Sample::openFiles),
                        isFlat("data folders", Sample::folderMegabytes))
                .contains(false);
    }

    private boolean isFlat(String name, ToDoubleFunction<Sample> value) {
        double before = medianOfQuarter(2, value);
        double after = medianOfQuarter(3, value);
        boolean isFlat = after <= before * TOLERANCE;
        ResultPrinter.print(
                "%s: %.2f in the third quarter, %.2f in the last quarter: %s",
                List.of(name, before, after, isFlat ? "flat" : "GROWS"));
        return isFlat;
    }

    private double medianOfQuarter(int quarter, ToDoubleFunction<Sample> value) {
        double[] sorted =
                samples
                        .subList(samples.size() * quarter / 4, samples.size() * (quarter + 1) / 4)
                        .stream()
                        .mapToDouble(value)
                        .sorted()
                        .toArray();
        return sorted[sorted.length / 2];
    }
}
