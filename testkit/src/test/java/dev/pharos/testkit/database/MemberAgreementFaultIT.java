package dev.pharos.testkit.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.grpc.SampleConnection;
import dev.pharos.server.files.FileUtils;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members whose store or settings differ from those of their cluster. */
final class MemberAgreementFaultIT {
    private static final String CONFIGS = "/v1/cs/configs";
    private static final String READINESS = "/v1/console/health/readiness";
    private static final String NO_DATABASE = "--set=spring.sql.init.platform=derby";
    private static final String WITH_DATABASE = "--set=spring.sql.init.platform=mysql";

    @TempDir private Path folder;
    private MariaDb server;

    @BeforeEach
    void createDatabases() {
        server = MariaDb.start(folder.resolve("db"));
        NacosDatabase.create(server);
        server.run("CREATE DATABASE staging CHARACTER SET utf8mb4");
        server.runFile("staging", Path.of("..", "conf", "mysql-schema.sql"));
    }

    @AfterEach
    void stopServer() {
        server.close();
    }

    @Test
    void replacedNodeServesNothingUntilItHasTheDatabaseOfTheCluster() throws IOException {
        try (NodeCluster cluster = start(NacosDatabase.clusterFlags(server))) {
            NodeProcess first = cluster.nodes().getFirst();
            NodeProcess odd = cluster.nodes().getLast();
            first.curl().publishUntilAccepted("G", "app", "1");

            replace(odd, url("staging"));
            assertRefused(odd, first, "/staging", "/nacos");
            assertStagingIsUntouched();

            restart(odd, NO_DATABASE);
            assertRefused(odd, first, "the data folder", "/nacos");

            String key = "nacos.core.auth.plugin.nacos.token.secret.key";
            String secret = "c2VjcmV0LXRoYXQtb25seS10aGlzLW9uZS1ub2RlLWhhcw==";
            restart(
                    odd,
                    WITH_DATABASE,
                    "--set=db.url.0=" + server.url("nacos").replace("127.0.0.1", "localhost"),
                    "--set=nacos.core.auth.admin.enabled=false",
                    "--set=" + key + "=" + secret,
                    "--set=maxContent=1MB");
            odd.curl().awaitContent("G", "app", "1");
            for (NodeProcess node : List.of(odd, first)) {
                await().untilAsserted(
                                () ->
                                        assertThat(doctor(node))
                                                .contains(
                                                        "security-differs"
                                                                + " (nacos.core.auth"
                                                                + ".admin.enabled): ",
                                                        "  URGENT",
                                                        "false on " + odd.address(),
                                                        "security-differs (" + key + ")",
                                                        "setting-differs (maxContent): ",
                                                        "1MB on " + odd.address())
                                                .doesNotContain("store-differs", secret));
            }
        }
    }

    /** A copy has the id of the original, so only its change log tells them apart. */
    @Test
    @Tag("all")
    void memberDoesNotFollowACopyOfTheDatabase() {
        try (NodeCluster cluster = start(NacosDatabase.clusterFlags(server))) {
            NodeProcess first = cluster.nodes().getFirst();
            NodeProcess odd = cluster.nodes().getLast();
            first.curl().publishUntilAccepted("G", "app", "1");
            odd.curl().awaitContent("G", "app", "1");
            server.run("DROP DATABASE staging; CREATE DATABASE staging");
            for (List<String> table : server.rows("nacos", "SHOW TABLES")) {
                server.run(
                        "staging",
                        "CREATE TABLE T LIKE nacos.T; INSERT INTO T SELECT * FROM nacos.T"
                                .replaceAll("\\bT\\b", table.getFirst()));
            }
            first.curl().publishUntilAccepted("G", "app", "2");

            restart(odd, url("staging"));
            assertRefused(odd, first, "/staging", "/nacos");

            server.kill();
            restart(odd, url("nacos"));
            odd.curl().awaitContent("G", "app", "2"); // from its copy
            server.restart();
            odd.curl().publishUntilAccepted("G", "app", "3");
            first.curl().awaitContent("G", "app", "3");
        }
    }

    @Test
    @Tag("all")
    void memberWritesItsCopyIntoANewDatabaseWhenTheOldServerIsLost() throws IOException {
        try (MariaDb lost = MariaDb.start(folder.resolve("lost"))) {
            NacosDatabase.create(lost);
            try (NodeCluster cluster = start(NacosDatabase.clusterFlags(lost))) {
                NodeProcess first = cluster.nodes().get(0);
                NodeProcess second = cluster.nodes().get(1);
                NodeProcess last = cluster.nodes().get(2);
                first.curl().publishUntilAccepted("G", "app", "1");
                second.curl().awaitContent("G", "app", "1");
                lost.kill();

                replace(last, url("staging"));
                assertRefused(last, first, "/staging", "/nacos");

                restart(first, url("staging"));
                await().until(() -> doctor(first), seen -> seen.contains("database-replaced"));
                first.curl().awaitContent("G", "app", "1");
                assertStagingIsUntouched();

                String data = first.folder().resolve("data").toString();
                assertThat(Cli.run("database", "write-back", "--data", data).text())
                        .contains("changes written: 1");
                restart(second, url("staging"));
                second.curl().publishUntilAccepted("G", "app", "2");
                for (NodeProcess node : cluster.nodes()) {
                    node.curl().awaitContent("G", "app", "2");
                    await().until(() -> doctor(node), seen -> !seen.contains("store-"));
                }
            }
        }
    }

    @Test
    @Tag("all")
    void clusterMovesIntoADatabaseNodeByNode() throws IOException {
        try (NodeCluster cluster = start()) {
            NodeProcess first = cluster.nodes().get(0);
            NodeProcess second = cluster.nodes().get(1);
            NodeProcess last = cluster.nodes().get(2);
            first.curl().publishUntilAccepted("G", "app", "1");

            replace(last, NacosDatabase.flags(server.url("staging"), MariaDb.USER));
            assertRefused(last, first, "/staging", "the data folder");
            restart(last, NO_DATABASE);
            last.curl().awaitContent("G", "app", "1");

            restart(first, NacosDatabase.flags(server));
            first.curl().awaitContent("G", "app", "1");
            await().until(() -> doctor(last), seen -> seen.contains("store-move-unfinished"));
            assertThatThrownBy(
                            () ->
                                    restart(
                                            second,
                                            NacosDatabase.flags(
                                                    server.url("staging"), MariaDb.USER)))
                    .hasMessageContaining("but the cluster keeps its configurations in");
            assertStagingIsUntouched();

            restart(second, url("nacos"));
            await().until(
                            () -> doctor(second),
                            seen -> seen.contains("data folder: " + last.address() + "\n"));
            last.curl().publishUntilAccepted("G", "late", "2");
            restart(last, NacosDatabase.flags(server));
            for (NodeProcess node : cluster.nodes()) {
                node.curl().awaitContent("G", "late", "2");
                await().until(() -> doctor(node), seen -> !seen.contains("store-"));
            }
        }
    }

    @Test
    @Tag("all")
    void memberWithoutConfigurationsDoesNotFollowTheDatabaseOfAnotherCluster() {
        String[] staging = NacosDatabase.flags(server.url("staging"), MariaDb.USER);
        try (NodeProcess foreign = NodeProcess.start(folder.resolve("foreign"), staging)) {
            foreign.curl().publishUntilAccepted("G", "app", "of staging");
        }
        try (MariaDb lost = MariaDb.start(folder.resolve("lost"))) {
            NacosDatabase.create(lost);
            try (NodeCluster cluster = start(NacosDatabase.clusterFlags(lost))) {
                NodeProcess odd = cluster.nodes().getFirst();
                odd.curl().publishUntilAccepted("G", "removed", "1");
                odd.curl().remove("G", "removed");
                lost.kill();

                restart(odd, url("staging"));

                await().until(() -> doctor(odd), seen -> seen.contains("database-replaced"));
                cluster.nodes().stream().skip(1).forEach(NodeProcess::kill);
                try (Curl curl = new Curl(odd.address())) {
                    // Longer than the reports of the killed members count.
                    await().during(Duration.ofSeconds(15))
                            .atMost(Duration.ofSeconds(45))
                            .until(
                                    () -> curl.tryRead("G", "app").body(),
                                    seen -> !seen.contains("of staging"));
                }
            }
        }
    }

    private NodeCluster start(String... options) {
        return NodeCluster.start(folder.resolve("cluster"), 3, options);
    }

    private String url(String database) {
        return "--set=db.url.0=" + server.url(database);
    }

    private static void restart(NodeProcess node, String... options) {
        node.stop();
        node.restartWithOptions(options);
    }

    private static void replace(NodeProcess node, String... options) throws IOException {
        node.kill();
        FileUtils.delete(node.folder().resolve("data"));
        node.restartWithOptions(options);
    }

    private void assertStagingIsUntouched() {
        assertThat(server.rows("staging", "SHOW TABLES LIKE 'pharos%'")).isEmpty();
        assertThat(server.rows("staging", "SELECT 1 FROM users UNION SELECT 1 FROM config_info"))
                .isEmpty();
    }

    private static void assertRefused(
            NodeProcess odd, NodeProcess other, String its, String ofCluster) {
        try (Curl curl = new Curl(odd.address())) {
            await().until(
                            () -> curl.send("GET", READINESS).body(),
                            seen -> seen.contains("is configured for"));
            await().untilAsserted(() -> curl.assertInClusterOf(3));
            String[] app = {"dataId", "app", "group", "G", "content", "wrong"};
            assertThat(
                            List.of(
                                    curl.send("GET", READINESS),
                                    curl.send("GET", CONFIGS, app),
                                    curl.tryRead("G", "none"),
                                    curl.send(
                                            "GET",
                                            CONFIGS,
                                            "search",
                                            "blur",
                                            "dataId",
                                            "",
                                            "group",
                                            "",
                                            "pageNo",
                                            "1",
                                            "pageSize",
                                            "9"),
                                    curl.send(
                                            "GET",
                                            "/v1/cs/history",
                                            "search",
                                            "accurate",
                                            "dataId",
                                            "app",
                                            "group",
                                            "G"),
                                    curl.send("GET", "/v1/console/namespaces"),
                                    curl.send(
                                            "POST",
                                            CONFIGS + "/listener",
                                            "Listening-Configs",
                                            "app\u0002G\u0002md5\u0001"),
                                    curl.send("POST", CONFIGS, app),
                                    curl.send("DELETE", CONFIGS, app),
                                    curl.send("POST", "/v1/pharos/backup")))
                    .allSatisfy(
                            answer ->
                                    assertThat(answer.statusCode())
                                            .as(answer + answer.body())
                                            .isEqualTo(503));
        }
        int grpcPort = Integer.parseInt(odd.address().split(":", 2)[1]) + 1000;
        try (SampleConnection client = new SampleConnection(grpcPort, "warm-up", "")) {
            // Without the refusal, a listener would be told that the configuration has changed.
            String listen =
                    ",'listen':true,'configListenContexts':"
                            + "[{'dataId':'app','group':'G','md5':'1'}]";
            assertThat(client.ask("ConfigBatchListenRequest", listen)).isFalse();
            assertThat(
                            client.ask(
                                    "ConfigPublishRequest",
                                    ",'dataId':'a','group':'G','content':'c'"))
                    .isFalse();
            assertThat(client.ask("ServerCheckRequest", "")).isTrue();
        }
        for (NodeProcess node : List.of(odd, other)) {
            await().untilAsserted(
                            () ->
                                    assertThat(doctor(node))
                                            .containsSubsequence(
                                                    "store-differs (" + odd.address() + ")",
                                                    its,
                                                    ofCluster));
        }
    }

    private static String doctor(NodeProcess node) {
        String data = node.folder().resolve("data").toString();
        return Cli.run("doctor", "--language", "en", "--data", data).text();
    }
}
