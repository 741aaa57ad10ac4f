package dev.pharos.bench.load;

import dev.pharos.bench.connection.EncodedRequests;
import dev.pharos.bench.connection.HttpLoadConnection;
import dev.pharos.bench.server.BenchmarkServers;
import dev.pharos.bench.server.MariaDbServer;
import dev.pharos.testkit.database.NacosDatabase;
import dev.pharos.testkit.database.PostgreSql;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Compares PostgreSQL with MariaDB. Both servers flush each commit to the disk. Run by {@code
 * bench/postgresql}.
 */
public record PostgresqlBenchmark(EventLoopGroup loops, String script, Path folder) {
    private static final int CONFIGS = 10_000;
    private static final int CONFIGS_AT_START = 100_000;
    private static final int ROUNDS = 7;
    private static final int CHANGES = 1_000;
    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Arguments: {@code SCRIPT FOLDER CONF_FOLDER}. */
    public static void main(String[] arguments) throws Exception {
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(2, NioIoHandler.newFactory());
        Path folder = Path.of(arguments[1]);
        try (MariaDbServer mariaDb =
                        MariaDbServer.start(
                                folder.resolve("mariadb"),
                                Path.of(arguments[2], "mysql-schema.sql"));
                PostgreSql postgreSql =
                        PostgreSql.start(
                                folder.resolve("postgresql"),
                                "--fsync=on",
                                "--shared_buffers=128MB")) {
            postgreSql.runFile("nacos", Path.of(arguments[2], "postgresql-schema.sql"));
            List<String> flags = List.of(NacosDatabase.flags(postgreSql));
            var benchmark = new PostgresqlBenchmark(loops, arguments[0], folder);
            benchmark.comparePublishes(flags, mariaDb.nodeSettings());
            benchmark.measureDelay("PostgreSQL", flags);
            benchmark.measureDelay("MariaDB", mariaDb.nodeSettings());
            benchmark.measureStart("PostgreSQL", flags);
            benchmark.measureStart("MariaDB", mariaDb.nodeSettings());
        } finally {
            loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
        }
    }

    private ConfigNode start(List<String> flags) throws IOException {
        return start(BenchmarkServers.freePort(), flags);
    }

    private ConfigNode start(int port, List<String> flags) throws IOException {
        return ConfigNode.start(
                loops, script, Files.createTempDirectory(folder, "node"), port, flags);
    }

    /** Measures the two databases in turns, so that other load affects both. */
    private void comparePublishes(List<String> postgreSql, List<String> mariaDb) throws Exception {
        try (ConfigNode first = start(postgreSql);
                ConfigNode second = start(mariaDb)) {
            for (ConfigNode node : List.of(first, second)) {
                node.awaitFirstPublish();
                node.fill(CONFIGS);
                node.publish(CONFIGS, 1, 8 * WINDOW_NANOS); // warms up
            }
            for (int writers : List.of(1, 64, 512)) {
                double[] firstRates = new double[ROUNDS];
                double[] secondRates = new double[ROUNDS];
                for (int i = 0; i < ROUNDS; i++) {
                    firstRates[i] = first.publish(CONFIGS, writers, WINDOW_NANOS).perSecond();
                    secondRates[i] = second.publish(CONFIGS, writers, WINDOW_NANOS).perSecond();
                }
                ResultPrinter.print(
                        "publish, %3d writers: PostgreSQL %5.0f a second = %.2f x MariaDB's %.0f",
                        List.of(
                                writers,
                                median(firstRates),
                                median(firstRates) / median(secondRates),
                                median(secondRates)));
            }
        }
    }

    private static double median(double[] rates) {
        return Arrays.stream(rates).sorted().toArray()[rates.length / 2];
    }

    /** Measures the time from sending a publish to one member until another member serves it. */
    private void measureDelay(String name, List<String> database) throws Exception {
        int[] ports = IntStream.generate(BenchmarkServers::freePort).distinct().limit(3).toArray();
        List<String> flags = new ArrayList<>(database);
        flags.add("--set=nacos.standalone=false");
        flags.add(
                Arrays.stream(ports)
                        .mapToObj(port -> "127.0.0.1:" + port)
                        .collect(Collectors.joining(",", "--set=nacos.member.list=", "")));
        try (ConfigNode writer = start(ports[0], flags);
                ConfigNode reader = start(ports[1], flags);
                ConfigNode third = start(ports[2], flags)) {
            for (ConfigNode node : List.of(writer, reader, third)) {
                node.awaitFirstPublish();
            }
            delays(writer, reader); // warms up
            LatencyRecorder delays = delays(writer, reader);
            ResultPrinter.print(
                    "%s: another node serves a change after %.1f ms (median), p99 %.1f ms",
                    List.of(name, delays.millisOf(0.5), delays.millisOf(0.99)));
        }
    }

    private LatencyRecorder delays(ConfigNode writer, ConfigNode reader) throws Exception {
        LatencyRecorder delays = new LatencyRecorder();
        try (var writing = new HttpLoadConnection(loops, writer.port());
                var reading = new HttpLoadConnection(loops, reader.port())) {
            for (int i = 0; i < CHANGES; i++) {
                long begin = System.nanoTime();
                String content = begin + ConfigNode.CONTENT;
                writing.ask(EncodedRequests.httpPublish("c-0", content));
                while (!new String(
                                reading.ask(EncodedRequests.httpGet("c-0")), StandardCharsets.UTF_8)
                        .equals(content)) {
                    if (System.nanoTime() - begin > 5 * WINDOW_NANOS) {
                        throw new IllegalStateException("a change has not reached the other node");
                    }
                    TimeUnit.MILLISECONDS.sleep(1);
                }
                delays.add(begin, System.nanoTime());
            }
        }
        return delays;
    }

    private void measureStart(String name, List<String> flags) throws Exception {
        try (ConfigNode node = start(flags)) {
            node.awaitFirstPublish();
            node.fill(CONFIGS_AT_START);
        }
        try (ConfigNode node = start(flags)) {
            ResultPrinter.print(
                    "%s: first publish %.1f s after the start with %d configurations",
                    List.of(name, node.awaitFirstPublish() / 1000, CONFIGS_AT_START));
        }
    }
}
