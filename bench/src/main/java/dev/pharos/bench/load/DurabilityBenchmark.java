package dev.pharos.bench.load;

import dev.pharos.bench.connection.EncodedRequests;
import dev.pharos.bench.connection.HttpLoadConnection;
import dev.pharos.bench.server.BenchmarkServers;
import dev.pharos.bench.server.ProcessStats;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

/** Benchmark of durable storage: publishes, starts and memory. Run by {@code bench/durable}. */
public final class DurabilityBenchmark {
    private static final int CONFIGS = 100_000;
    private static final int INSTANCES = 20_000;
    private static final int FILLERS = 64;
    private static final String CONTENT = "0123456789abcdef".repeat(63);
    private static final int WINDOW_SECONDS = 5;
    private static final String LARGE = "-Xmx768m";
    private static final List<String> NO_SNAPSHOTS =
            List.of(
                    "--set",
                    "pharos.snapshot.size=16GB",
                    "--set",
                    "pharos.snapshot.entries=100000000");

    private final EventLoopGroup loops;
    private final Nodes nodes;
    private final Path folder;

    private DurabilityBenchmark(EventLoopGroup loops, Nodes nodes, Path folder) {
        this.loops = loops;
        this.nodes = nodes;
        this.folder = folder;
    }

    /** Arguments: {@code SCRIPT FOLDER}. */
    public static void main(String[] arguments) throws Exception {
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(2, NioIoHandler.newFactory());
        Path folder = Path.of(arguments[1]);
        try {
            DurabilityBenchmark durabilityBenchmark =
                    new DurabilityBenchmark(loops, new Nodes(arguments[0], loops), folder);
            ResultPrinter.print("load average before: %s", List.of(ProcessStats.loadAverage()));
            durabilityBenchmark.small();
            durabilityBenchmark.large();
            ResultPrinter.print("load average after: %s", List.of(ProcessStats.loadAverage()));
        } finally {
            loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
        }
    }

    /** Measures an empty node: starts, memory when idle, publishes. */
    private void small() throws Exception {
        Path data = folder.resolve("small");
        for (int i = 0; i < 2; i++) {
            nodes.start("fresh", data, "", List.of()).close();
        }
        try (Nodes.Running node = nodes.start("fresh", data, "", List.of())) {
            TimeUnit.SECONDS.sleep(WINDOW_SECONDS);
            ResultPrinter.print(
                    "idle: RSS %.0f MB", List.of(ProcessStats.residentMegabytes(node.pid())));
            for (int writers : List.of(1, 64, 1024)) {
                publish(node, writers);
            }
        }
        try (Nodes.Running node = nodes.start("after the load", data, "", List.of())) {
            ResultPrinter.print("RSS %.0f MB", List.of(ProcessStats.residentMegabytes(node.pid())));
        }
    }

    private void publish(Nodes.Running node, int writers) throws Exception {
        IntFunction<byte[]> request =
                i -> EncodedRequests.httpPublish("p-" + i % 1000, i + CONTENT);
        AtomicInteger warm = new AtomicInteger();
        writers(node, writers)
                .send(request, () -> warm.incrementAndGet() > 5000 * Math.min(writers, 8));
        double before = DiskBenchmark.syncsPerSecond(folder);
        double cpu = ProcessStats.cpuSeconds(node.pid());

        long begin = System.nanoTime();
        long end = begin + TimeUnit.SECONDS.toNanos(WINDOW_SECONDS);
        int done = writers(node, writers).send(request, () -> System.nanoTime() > end);
        double seconds = (System.nanoTime() - begin) / 1e9;
        double used = ProcessStats.cpuSeconds(node.pid()) - cpu;

        double rate = (before + DiskBenchmark.syncsPerSecond(folder)) / 2;
        ResultPrinter.print(
                "publish, %4d writers: %6.0f a second = %.2f x the disk's %.0f, %.0f us CPU each",
                List.of(writers, done / seconds, done / seconds / rate, rate, used * 1e6 / done));
    }

    /** Measures a node with much data: memory per item, starts from the log and from a snapshot. */
    private void large() throws Exception {
        Path data = folder.resolve("large");
        try (Nodes.Running node = nodes.start("fresh", data, LARGE, NO_SNAPSHOTS)) {
            long before = ProcessStats.heapBytes(node.pid());
            fill(node, CONFIGS, i -> EncodedRequests.httpPublish("c-" + i, i + CONTENT));
            long between = ProcessStats.heapBytes(node.pid());
            fill(node, INSTANCES, i -> EncodedRequests.httpPersistent("s-" + i / 10, i));
            long after = ProcessStats.heapBytes(node.pid());
            ResultPrinter.print(
                    "heap: %d bytes a configuration of 1 KiB with its first history row,"
                            + " %d a persistent instance (10 a service)",
                    List.of((between - before) / CONFIGS, (after - between) / INSTANCES));
            ResultPrinter.print(
                    "RSS with all of it: %.0f MB",
                    List.of(ProcessStats.residentMegabytes(node.pid())));
        }
        for (int i = 0; i < 2; i++) {
            nodes.start("100,000 configurations from the log", data, LARGE, NO_SNAPSHOTS).close();
        }
        try (Nodes.Running node = nodes.start("the same", data, LARGE, NO_SNAPSHOTS)) {
            node.backUp();
        }
        for (int i = 0; i < 2; i++) {
            nodes.start("100,000 configurations from a snapshot", data, LARGE, NO_SNAPSHOTS)
                    .close();
        }
    }

    private ConcurrentWriters writers(Nodes.Running node, int count) {
        return new ConcurrentWriters(loops, node.port(), count);
    }

    private void fill(Nodes.Running node, int count, IntFunction<byte[]> requests)
            throws Exception {
        AtomicInteger left = new AtomicInteger(count);
        int done =
                writers(node, Math.min(FILLERS, count))
                        .send(requests, () -> left.decrementAndGet() < 0);
        if (done != count) {
            throw new IllegalStateException(done + " of " + count + " were acknowledged");
        }
    }

    /** Starts nodes on given data folders, and prints how long that took. */
    private record Nodes(String script, EventLoopGroup loops) {
        private static final int PORT = 20_848;

        /** One running node. */
        record Running(BenchmarkServers.Launch launch, int port, Path data)
                implements AutoCloseable {
            long pid() {
                return launch.pid();
            }

            /** Requests a backup, for which the node takes a snapshot. */
            void backUp() throws IOException {
                URI uri = URI.create("http://127.0.0.1:" + port + "/nacos/v1/pharos/backup");
                HttpURLConnection call = (HttpURLConnection) uri.toURL().openConnection();
                call.setRequestMethod("POST");
                call.setRequestProperty(
                        "accessToken", Files.readString(data.resolve("operator-token")).strip());
                try (InputStream backup = call.getInputStream()) {
                    backup.transferTo(OutputStream.nullOutputStream());
                }
            }

            @Override
            public void close() {
                launch.end();
            }
        }

        Running start(String what, Path data, String heap, List<String> flags) throws Exception {
            List<String> command =
                    new ArrayList<>(List.of(script, "start", "--data", data.toString()));
            command.addAll(List.of("--port", String.valueOf(PORT)));
            command.addAll(flags);
            ProcessBuilder builder = new ProcessBuilder(command);
            builder.environment().put("PHAROS_JAVA_OPTS", heap);
            Path output = data.resolveSibling(data.getFileName() + ".log");
            BenchmarkServers.Launch launch = BenchmarkServers.Launch.of(builder, output);
            byte[] first = EncodedRequests.httpPublish("first", "x");
            double publish =
                    launch.millisUntil(() -> HttpLoadConnection.accepts(loops, PORT, first));
            byte[] second = EncodedRequests.httpPersistent("first", 0);
            double registration =
                    launch.millisUntil(() -> HttpLoadConnection.accepts(loops, PORT, second));
            ResultPrinter.print(
                    "start, %s: first publish acknowledged %.0f ms after exec, first persistent"
                            + " registration %.0f ms, %.1f s CPU; %s",
                    List.of(
                            what,
                            publish,
                            registration,
                            ProcessStats.cpuSeconds(launch.pid()),
                            launch.ready()));
            return new Running(launch, PORT, data);
        }
    }
}
