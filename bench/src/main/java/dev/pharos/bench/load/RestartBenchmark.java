package dev.pharos.bench.load;

import dev.pharos.bench.connection.LoadConnection;
import dev.pharos.bench.connection.ResponseBytes;
import dev.pharos.bench.server.ProcessStats;
import dev.pharos.bench.server.ThreeMembers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Kills all three members of a cluster, and measures until each member accepts a write again. The
 * products take turns, and only one of them runs at a time.
 *
 * @param products each function creates a stopped cluster that stores its data in a folder
 */
record RestartBenchmark(List<Function<Path, ThreeMembers>> products, Path folder) {
    private static final int ROUNDS = 3;
    private static final int WRITERS = 64;
    private static final String CONTENT = "0123456789abcdef".repeat(64);

    private record Restart(double seconds, double cpuSeconds) {}

    /** Measures restarts after this many writes of 1 KiB, spread over this many keys. */
    void measure(int writes, int keys) throws Exception {
        List<ThreeMembers> clusters = new ArrayList<>();
        List<List<Restart>> restarts = new ArrayList<>();
        for (Function<Path, ThreeMembers> product : products) {
            try (ThreeMembers cluster = product.apply(Files.createTempDirectory(folder, "data"))) {
                cluster.startAll();
                write(cluster, writes, keys);
                clusters.add(cluster);
                restarts.add(new ArrayList<>());
            }
        }
        for (int round = 0; round < ROUNDS; round++) {
            for (int i = 0; i < clusters.size(); i++) {
                restarts.get(i).add(restart(clusters.get(i)));
            }
        }
        ResultPrinter.print(
                "kill -9 of all three after %,d writes to %,d keys, until each takes a write:",
                List.of(writes, keys));
        for (int i = 0; i < clusters.size(); i++) {
            print(clusters.get(i).name(), restarts.get(i));
        }
    }

    private static Restart restart(ThreeMembers cluster) throws Exception {
        try (cluster) {
            long beginNanos = System.nanoTime();
            cluster.startAll();
            return new Restart(
                    (System.nanoTime() - beginNanos) / 1e9,
                    ProcessStats.cpuSeconds(cluster.pids()));
        }
    }

    private static void print(String name, List<Restart> restarts) {
        restarts.sort(Comparator.comparingDouble(Restart::seconds));
        Restart median = restarts.get(restarts.size() / 2);
        ResultPrinter.print(
                "  %-6s %.2f s (%.2f to %.2f), with %.2f s of CPU",
                List.of(
                        name,
                        median.seconds(),
                        restarts.getFirst().seconds(),
                        restarts.getLast().seconds(),
                        median.cpuSeconds()));
    }

    private static void write(ThreeMembers cluster, int writes, int keys) throws Exception {
        try (LoadConnection connection = cluster.connect(0)) {
            var load =
                    new Writes(
                            cluster,
                            connection,
                            keys,
                            new AtomicInteger(writes),
                            new AtomicInteger(writes),
                            new CompletableFuture<>());
            for (int writer = 0; writer < WRITERS; writer++) {
                load.sendNext();
            }
            load.done().get(1, TimeUnit.HOURS);
        }
    }

    /** A fixed number of writes. Each answer starts the next write. */
    private record Writes(
            ThreeMembers cluster,
            LoadConnection connection,
            int keys,
            AtomicInteger unsent,
            AtomicInteger unanswered,
            CompletableFuture<Void> done)
            implements LoadConnection.Reply {
        void sendNext() {
            int number = unsent.decrementAndGet();
            if (number >= 0) {
                connection.send(cluster.write("c-" + number % keys, number + CONTENT), this);
            }
        }

        @Override
        public void arrived(int status, byte[] body) {
            if (status != 200 || !ResponseBytes.contains(body, cluster.success())) {
                done.completeExceptionally(
                        new IOException(new String(body, StandardCharsets.UTF_8)));
            } else if (unanswered.decrementAndGet() == 0) {
                done.complete(null);
            } else {
                sendNext();
            }
        }
    }
}
