package dev.pharos.bench.load;

import dev.pharos.bench.connection.LoadConnection;
import dev.pharos.bench.server.ThreeMembers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Writes of 1 KiB over gRPC to several clusters, measured in turns. The first cluster is Pharos.
 */
record WriteComparison(List<ThreeMembers> clusters) {
    private static final int WRITERS = 32;
    private static final int CONNECTIONS = 8;
    private static final int KEYS = 1_000;

    /** Versions of each key, so that no write repeats the value that is stored. */
    private static final int VERSIONS = 4;

    private static final int ROUNDS = 3;
    private static final int ROUND_SECONDS = 6;
    private static final int COLD_WINDOW_SECONDS = 20;

    private static final String CONTENT = "0123456789abcdef".repeat(64);

    /**
     * Measures the first windows of load on a cluster, and keeps the load up for some more seconds.
     */
    static void measureFirstLoad(ThreeMembers cluster, int windows, int moreSeconds)
            throws Exception {
        try (ClosedLoop load = load(cluster, 0, CONNECTIONS, WRITERS)) {
            for (int i = 0; i < windows; i++) {
                int from = i * COLD_WINDOW_SECONDS;
                print(
                        cluster,
                        "seconds %d to %d of load".formatted(from, from + COLD_WINDOW_SECONDS),
                        load.window(COLD_WINDOW_SECONDS, cluster.pids()));
            }
            TimeUnit.SECONDS.sleep(moreSeconds);
        }
    }

    void measureManyWriters() throws Exception {
        List<Sample> samples = inTurns(0, CONNECTIONS, WRITERS);
        for (int i = 0; i < clusters.size(); i++) {
            print(clusters.get(i), "warm", samples.get(i));
        }
        printRatio("CPU", samples.stream().map(Sample::cpuMicros).toList());
    }

    /** Measures at each member, because one of them leads and is the quickest. */
    void measureOneWriter() throws Exception {
        List<List<Sample>> byMember = new ArrayList<>();
        for (int member = 0; member < ThreeMembers.SIZE; member++) {
            byMember.add(inTurns(member, 1, 1));
        }
        List<Double> means = new ArrayList<>();
        for (int i = 0; i < clusters.size(); i++) {
            int cluster = i;
            double[] p50 =
                    byMember.stream()
                            .mapToDouble(all -> all.get(cluster).p50Millis())
                            .sorted()
                            .toArray();
            ResultPrinter.print(
                    "%-6s one writer, p50 at each member: %.2f, %.2f and %.2f ms",
                    List.of(clusters.get(i).name(), p50[0], p50[1], p50[2]));
            means.add(Arrays.stream(p50).average().orElseThrow());
        }
        printRatio("mean of these", means);
    }

    /** Returns the mean of each cluster, which includes its snapshots. */
    private List<Sample> inTurns(int firstMember, int connections, int writers) throws Exception {
        List<List<Sample>> rounds =
                clusters.stream().<List<Sample>>map(_ -> new ArrayList<>()).toList();
        for (int round = 0; round < (writers == 1 ? 1 : ROUNDS); round++) {
            for (int i = 0; i < clusters.size(); i++) {
                try (ClosedLoop load = load(clusters.get(i), firstMember, connections, writers)) {
                    TimeUnit.SECONDS.sleep(1);
                    rounds.get(i).add(load.window(ROUND_SECONDS, clusters.get(i).pids()));
                }
            }
        }
        return rounds.stream().map(Sample::mean).toList();
    }

    static ClosedLoop load(ThreeMembers cluster, int firstMember, int count, int writers)
            throws Exception {
        List<LoadConnection> connections = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            connections.add(cluster.connect((firstMember + i) % ThreeMembers.SIZE));
        }
        List<byte[]> requests =
                Workload.many(KEYS * VERSIONS, i -> cluster.write("p-" + i % KEYS, i + CONTENT));
        return new ClosedLoop(connections, writers, requests, cluster.success());
    }

    private static void print(ThreeMembers cluster, String when, Sample sample) {
        ResultPrinter.print(
                "%-6s %d writers, %s: %.0f us CPU each, %.0f a second",
                List.of(cluster.name(), WRITERS, when, sample.cpuMicros(), sample.perSecond()));
    }

    private void printRatio(String figure, List<Double> values) {
        if (values.size() > 1) {
            ResultPrinter.print(
                    "       %s: %.2f x %s",
                    List.of(
                            figure,
                            values.getFirst() / values.getLast(),
                            clusters.getLast().name()));
        }
    }
}
