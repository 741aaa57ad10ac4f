package dev.pharos.testkit.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.database.NacosDatabase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Events outlive the node that sends them, with either store. */
final class WebhookFaultIT {
    private static final Path HOME = Path.of("target", "webhooks");
    private static final String WEBHOOKS = "/v3/admin/ops/webhook";
    private static final List<String> FLAGS =
            List.of(
                    "--set=pharos.webhooks.allowed-networks=127.0.0.1",
                    "--set=pharos.webhooks.service-delay=3s",
                    "--set=pharos.registry.restart-grace=1s",
                    "--set=pharos.registry.failover-grace=5s");

    private final HttpServer receiver =
            HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    private final List<String> accepted = new CopyOnWriteArrayList<>();
    private volatile boolean isUp;

    WebhookFaultIT() throws IOException {
        receiver.createContext("/", this::receive);
        receiver.start();
    }

    @AfterEach
    void stop() {
        receiver.stop(0);
    }

    @Test
    @Tag("all")
    void deliversAfterTheLeaderWasKilledAndWithoutALeader() {
        try (NodeCluster cluster =
                NodeCluster.start(HOME.resolve("three"), 3, FLAGS.toArray(String[]::new))) {
            NodeProcess leader = cluster.awaitLeader();
            try (Curl follower = new Curl(cluster.otherThan(leader).address())) {
                add(follower);
                String[] instance = {
                    "serviceName",
                    "orders",
                    "ephemeral",
                    "false",
                    "ip",
                    "127.0.0.1",
                    "port",
                    Integer.toString(receiver.getAddress().getPort())
                };
                follower.ask("POST", "/v1/ns/instance", instance);
                follower.publish("g", "queued", "c");
                await().until(
                                () -> follower.ask("GET", WEBHOOKS),
                                seen -> seen.contains("status 503"));
                await().until(
                                () -> count(follower.send("GET", WEBHOOKS).body(), "\"waiting\":2"),
                                seen -> seen == 1);
                follower.publish("g", "last", "c");
                follower.ask("DELETE", "/v1/ns/instance", instance);
                leader.kill();
                isUp = true;
                await().untilAsserted(
                                () -> {
                                    assertThat(count("\"last\"")).isGreaterThan(0);
                                    assertThat(count("entry-refused")).isGreaterThan(0);
                                });
                await().until(() -> count("service.down"), seen -> seen > 0);
                cluster.awaitLeader();
                await().until(
                                () -> follower.ask("GET", WEBHOOKS),
                                seen -> seen.contains("\"waiting\":0"));
                assertThat(
                                List.of(
                                        count("\"queued\""),
                                        count("\"last\""),
                                        count("webhook-failing"),
                                        count("service.down"),
                                        count("entry-refused")))
                        .containsOnly(1);
            }
            cluster.awaitLeader().kill();
            await().until(() -> count("no-majority"), seen -> seen > 0);
            assertThat(accepted.toString() + cluster.nodes().getFirst().output())
                    .doesNotContain("t0ken");
        }
    }

    /** Without the column, as before Nacos 2.5, gray releases leave no history. */
    @Test
    void deliversAfterAKillWithMysql() {
        try (MariaDb server = MariaDb.start(HOME.resolve("mariadb"))) {
            NacosDatabase.create(server);
            server.run("nacos", "ALTER TABLE his_config_info DROP COLUMN gray_name");
            String[] flags =
                    Stream.concat(FLAGS.stream(), Stream.of(NacosDatabase.flags(server)))
                            .toArray(String[]::new);
            try (NodeProcess node = NodeProcess.start(HOME.resolve("mysql"), flags)) {
                try (Curl curl = new Curl(node.address())) {
                    curl.publish("g", "earlier", "c");
                    add(curl);
                    curl.publish("g", "formal", "c");
                    curl.publish("g", "gray", "c", "tag", "blue");
                }
                node.kill();
                isUp = true;
                node.restart();
                await().untilAsserted(
                                () -> {
                                    assertThat(count("\"formal\"")).isGreaterThan(0);
                                    assertThat(count("tag_blue")).isGreaterThan(0);
                                });
                node.curl().remove("g", "gray", "tag", "blue");
                await().until(() -> count("gray.removed"), seen -> seen > 0);
                assertThat(List.of(count("earlier"), count("\"formal\""), count("tag_blue")))
                        .containsExactly(0, 1, 2);
            }
        }
    }

    private void receive(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            boolean accepts = isUp;
            if (accepts) {
                accepted.add(body);
            }
            exchange.sendResponseHeaders(accepts ? 204 : 503, -1);
        }
    }

    private int count(String text) {
        return count(accepted.toString(), text);
    }

    private static int count(String all, String text) {
        return all.split(Pattern.quote(text), -1).length - 1;
    }

    private void add(Curl node) {
        String url = "http://127.0.0.1:" + receiver.getAddress().getPort() + "/t0ken";
        await().until(
                        () -> node.send("POST", WEBHOOKS, "name", "hook", "url", url).statusCode(),
                        seen -> seen == 200);
    }
}
