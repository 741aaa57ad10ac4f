package dev.pharos.bench.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.bench.connection.EncodedRequests;
import dev.pharos.bench.connection.HttpLoadConnection;
import dev.pharos.bench.server.BenchmarkServers;
import dev.pharos.bench.server.ProcessStats;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Benchmark of the first page of a search in many configurations. Run by {@code bench/search}. */
public final class SearchBenchmark {
    private static final int WRITERS = 64;
    private static final int ROUNDS = 11;

    /** About 1 KB. Every fourth one has a Chinese comment, and so two bytes for each character. */
    private static final String CONTENT =
            """
            # COMMENT
            server:
              port: 8080
              shutdown: graceful
            spring:
              application:
                name: service-NUMBER
              datasource:
                url: jdbc:mysql://db-NUMBER.internal:3306/orders?useSSL=true&serverTimezone=UTC
                username: orders
                driver-class-name: com.mysql.cj.jdbc.Driver
                hikari:
                  maximum-pool-size: 20
                  connection-timeout: 30000
              data:
                redis:
                  host: cache-NUMBER.internal
                  port: 6379
                  timeout: 2000ms
              kafka:
                bootstrap-servers: kafka-1.internal:9092,kafka-2.internal:9092
                consumer:
                  group-id: service-NUMBER
                  auto-offset-reset: earliest
            management:
              endpoints:
                web:
                  exposure:
                    include: health,info,metrics,prometheus
            logging:
              level:
                root: INFO
                com.example.orders: DEBUG
              pattern:
                console: "%d{HH:mm:ss.SSS} [%thread] %-5level %logger{36} - %msg%n"
            feature:
              checkout:
                enabled: true
                retries: 3
                description: Sends an order again after the payment has timed out
            """;

    private SearchBenchmark() {}

    /** Arguments: {@code SCRIPT FOLDER CONFIGURATIONS}. */
    public static void main(String[] arguments) throws Exception {
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        try (BenchmarkServers servers = new BenchmarkServers(loops, Path.of(arguments[1]))) {
            ResultPrinter.print("load average before: %s", List.of(ProcessStats.loadAverage()));
            int port = servers.node(arguments[0]).target().httpPort();
            measure(loops, port, Integer.parseInt(arguments[2]));
        } finally {
            loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
        }
    }

    private static void measure(EventLoopGroup loops, int port, int configs) throws Exception {
        AtomicInteger left = new AtomicInteger(configs);
        int stored =
                new ConcurrentWriters(loops, port, WRITERS)
                        .send(SearchBenchmark::publish, () -> left.getAndDecrement() <= 0);
        if (stored != configs) {
            throw new IllegalStateException(stored + " of " + configs + " were published");
        }
        try (HttpLoadConnection node = new HttpLoadConnection(loops, port)) {
            search(node, port, "absent text", "NoSuchSetting");
            search(node, port, "absent, of frequent letters", "toes");
            search(node, port, "absent, in Chinese", "数据库");
            search(node, port, "rare text", "DB-" + (configs - 1) + ".internal");
            search(node, port, "frequent key", "spring.datasource.url");
            search(node, port, "absent key", "spring.datasource.password");
            search(node, port, "absent key whose parts are everywhere", "spring.datasource.port");
        }
    }

    private static byte[] publish(int number) {
        String comment = number % 4 == 0 ? "订单服务的配置" : "Settings of the order service";
        return EncodedRequests.httpPublish(
                "service-" + number + ".yaml",
                CONTENT.replace("NUMBER", String.valueOf(number)).replace("COMMENT", comment));
    }

    private static void search(HttpLoadConnection node, int port, String kind, String text)
            throws Exception {
        double[] millis = new double[ROUNDS];
        byte[] request = EncodedRequests.asOperator(EncodedRequests.httpSearch(text), port);
        byte[] answer = {};
        for (int round = 0; round < ROUNDS; round++) {
            long begin = System.nanoTime();
            answer = node.ask(request);
            millis[round] = (System.nanoTime() - begin) / 1e6;
        }
        double first = millis[0];
        Arrays.sort(millis);
        int hits = new String(answer, UTF_8).split("\"dataId\"", -1).length - 1;
        ResultPrinter.print(
                "%s (%s): %d hits, median %.0f ms, first %.0f ms, slowest %.0f ms",
                List.of(kind, text, hits, millis[ROUNDS / 2], first, millis[ROUNDS - 1]));
    }
}
