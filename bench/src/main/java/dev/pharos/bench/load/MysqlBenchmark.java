package dev.pharos.bench.load;

import dev.pharos.bench.connection.EncodedRequests;
import dev.pharos.bench.server.BenchmarkServers;
import dev.pharos.bench.server.MariaDbServer;
import dev.pharos.bench.server.ProcessStats;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToDoubleFunction;

/**
 * Benchmark of MySQL storage: publishes against single-row commits of the same database, starts,
 * and statements that reads cause. Run by {@code bench/mysql}.
 */
public final class MysqlBenchmark {
    private static final int READS = 10_000;
    private static final int CLIENTS = 64;
    private static final int ROUNDS = 3;
    private static final int MINUTES_MAX = 6;

    private final EventLoopGroup loops;
    private final Scale scale;
    private final String script;
    private final Path folder;
    private final MariaDbServer database;

    /**
     * Size of the measurements.
     *
     * @param configs number of configurations
     * @param windowSeconds duration of each window
     */
    private record Scale(int configs, int windowSeconds) {
        static final Scale WHOLE = new Scale(10_000, 3);
        static final Scale QUICK = new Scale(1_000, 1);
    }

    private MysqlBenchmark(
            EventLoopGroup loops, Scale scale, String script, Path folder, MariaDbServer database) {
        this.loops = loops;
        this.scale = scale;
        this.script = script;
        this.folder = folder;
        this.database = database;
    }

    /** Arguments: {@code SCRIPT FOLDER SCHEMA [--quick]}. */
    public static void main(String[] arguments) throws Exception {
        CompletableFuture.delayedExecutor(MINUTES_MAX, TimeUnit.MINUTES)
                .execute(
                        () -> {
                            System.err.println("ended after " + MINUTES_MAX + " minutes");
                            System.exit(1);
                        });
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(2, NioIoHandler.newFactory());
        Path folder = Path.of(arguments[1]);
        try (MariaDbServer database =
                MariaDbServer.start(folder.resolve("mariadb"), Path.of(arguments[2]))) {
            printLoad("before");
            Scale scale = arguments.length > 3 ? Scale.QUICK : Scale.WHOLE;
            new MysqlBenchmark(loops, scale, arguments[0], folder, database).run();
            printLoad("after");
        } finally {
            loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
        }
    }

    private static void printLoad(String when) throws Exception {
        ResultPrinter.print("load average %s: %s", List.of(when, ProcessStats.loadAverage()));
    }

    private void run() throws Exception {
        try (ConfigNode node = start("first", database.nodeSettings())) {
            node.awaitFirstPublish();
            node.fill(scale.configs());
            reads(node);
        }
        database.run(
                "CREATE TABLE single_row (id bigint AUTO_INCREMENT PRIMARY KEY, content longtext)");
        startEmptyAndFull("1").close();
        try (ConfigNode node = startEmptyAndFull("2")) {
            for (int writers : List.of(1, 64, 512)) {
                compare(node, writers);
            }
        }
    }

    /** Compares the start with the configurations to that of an empty node without a database. */
    private ConfigNode startEmptyAndFull(String round) throws Exception {

        double emptyMillis;
        double emptyCpu;
        try (ConfigNode node = start("embedded-" + round, List.of())) {
            emptyMillis = node.awaitFirstPublish();
            emptyCpu = ProcessStats.cpuSeconds(node.launch().pid());
        }
        ConfigNode node = start("mysql-" + round, database.nodeSettings());
        ResultPrinter.print(
                "start with %d configurations in the database: first publish acknowledged %.0f ms"
                        + " after exec, %.1f s CPU; empty node with embedded storage: %.0f ms,"
                        + " %.1f s CPU",
                List.of(
                        scale.configs(),
                        node.awaitFirstPublish(),
                        ProcessStats.cpuSeconds(node.launch().pid()),
                        emptyMillis,
                        emptyCpu));
        return node;
    }

    /** Starts a node with a new data folder. */
    private ConfigNode start(String name, List<String> settings) throws Exception {
        return ConfigNode.start(
                loops, script, folder.resolve(name), BenchmarkServers.freePort(), settings);
    }

    /** Compares the statements during reads with those of an idle node, which looks for changes. */
    private void reads(ConfigNode node) throws Exception {
        AtomicInteger left = new AtomicInteger(READS);
        long before = database.statements();
        long begin = System.nanoTime();
        int done =
                new ConcurrentWriters(loops, node.port(), CLIENTS)
                        .send(
                                i -> EncodedRequests.httpGet("c-" + i % scale.configs()),
                                () -> left.decrementAndGet() < 0);
        long took = System.nanoTime() - begin;
        long between = database.statements();
        TimeUnit.NANOSECONDS.sleep(took);
        ResultPrinter.print(
                "%d reads in %.1f s: %d statements in the database; %d in the same time without"
                        + " reads",
                List.of(done, took / 1e9, between - before, database.statements() - between));
    }

    /** Measures publishes and commits in turns, so that other load affects both. */
    private void compare(ConfigNode node, int writers) throws Exception {
        List<Connection> connections = new ArrayList<>();
        try {
            for (int i = 0; i < writers; i++) {
                connections.add(database.connect());
            }
            publish(node, writers); // warms up
            commit(connections);
            List<LatencyRecorder> publishes = new ArrayList<>();
            List<LatencyRecorder> commits = new ArrayList<>();
            double publishCpu = 0;
            long statements = 0;
            double commitCpu = 0;
            for (int i = 0; i < ROUNDS; i++) {
                double before = databaseCpu();
                commits.add(commit(connections));
                double between = databaseCpu();
                long sent = database.statements();
                publishes.add(publish(node, writers));
                statements += database.statements() - sent;
                commitCpu += between - before;
                publishCpu += databaseCpu() - between;
            }
            double rate = median(publishes, LatencyRecorder::perSecond);
            double rowRate = median(commits, LatencyRecorder::perSecond);
            double p99 = median(publishes, round -> round.millisOf(0.99));
            double rowP99 = median(commits, round -> round.millisOf(0.99));
            ResultPrinter.print(
                    "publish, %3d writers: %5.0f a second = %.2f x the database's %.0f single-row"
                            + " commits; p99 %.1f ms = %.2f x %.1f ms; CPU of the database %.0f us"
                            + " each, %.0f us a commit; %.1f statements each",
                    List.of(
                            writers,
                            rate,
                            rate / rowRate,
                            rowRate,
                            p99,
                            p99 / rowP99,
                            rowP99,
                            publishCpu * 1e6 / count(publishes),
                            commitCpu * 1e6 / count(commits),
                            (double) statements / count(publishes)));
        } finally {
            for (Connection connection : connections) {
                connection.close();
            }
        }
    }

    private double databaseCpu() {
        return ProcessStats.cpuSeconds(database.launch().pid());
    }

    private static int count(List<LatencyRecorder> rounds) {
        return rounds.stream().mapToInt(LatencyRecorder::count).sum();
    }

    private static double median(
            List<LatencyRecorder> rounds, ToDoubleFunction<LatencyRecorder> figure) {
        return rounds.stream().mapToDouble(figure).sorted().skip(ROUNDS / 2).findFirst().orElse(0);
    }

    private LatencyRecorder publish(ConfigNode node, int writers) throws InterruptedException {
        return node.publish(scale.configs(), writers, window());
    }

    private long window() {
        return TimeUnit.SECONDS.toNanos(scale.windowSeconds());
    }

    /** Inserts rows of the same size, each in a transaction of its own. */
    private LatencyRecorder commit(List<Connection> connections) {
        LatencyRecorder latencies = new LatencyRecorder();
        long end = System.nanoTime() + window();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Connection connection : connections) {
                threads.execute(() -> insert(connection, end, latencies));
            }
        }
        return latencies;
    }

    private static void insert(Connection connection, long end, LatencyRecorder latencies) {
        try (PreparedStatement statement =
                connection.prepareStatement("INSERT INTO single_row (content) VALUES (?)")) {
            while (System.nanoTime() < end) {
                long begin = System.nanoTime();
                statement.setString(1, end + ConfigNode.CONTENT);
                statement.executeUpdate();
                latencies.add(begin, System.nanoTime());
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
