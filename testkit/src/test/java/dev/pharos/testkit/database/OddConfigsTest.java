package dev.pharos.testkit.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.client.GrpcTestClient;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests two limits of Nacos' tables: old rows have invalid names, and times are whole seconds. */
final class OddConfigsTest {
    @TempDir private static Path folder;
    private static MariaDb server;
    private static NodeProcess node;

    @BeforeAll
    static void start() {
        server = MariaDb.start(folder.resolve("db"));
        NacosDatabase.create(server);
        server.run(
                "nacos",
                """
                INSERT INTO config_info (data_id, group_id, tenant_id, content) VALUES
                    ('app.yaml ', 'G', '', 'a'), ('other', 'my group', '', 'a')
                """);
        node = NodeProcess.start(folder.resolve("node"), NacosDatabase.flags(server));
    }

    @AfterAll
    static void stop() {
        node.close();
        server.close();
    }

    @Test
    void namesAndRemovesRowsWithInvalidNames() throws IOException {
        Path conf = Files.writeString(folder.resolve("conf"), NacosDatabase.properties(server));
        assertThat(Cli.run("migrate", "check", "--conf=" + conf).text())
                .containsPattern("invalid name +2 +\"public/G/app.yaml \"");

        Cli.Result removed =
                Cli.runAt(node.address(), "config", "remove", "app.yaml ", "--group=G");

        assertThat(removed.status()).as(removed.text()).isZero();
        try (Curl curl = new Curl(node.address())) {
            curl.remove("my group", "other");
            assertThat(server.rows("nacos", "SELECT id FROM config_info WHERE content = 'a'"))
                    .isEmpty();
            assertThat(curl.tryPublish("G", "app.yaml ", "b").statusCode()).isEqualTo(400);
            assertThat(curl.tryPublish("G", "app.yaml", "b").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void givesEachContentItsOwnLastModified() {
        Set<Long> overGrpc = new HashSet<>();
        Set<Long> overHttp = new HashSet<>();
        int port = URI.create("http://" + node.address()).getPort() + 1000;
        try (Curl curl = new Curl(node.address());
                GrpcTestClient client = GrpcTestClient.open(port, "127.0.0.1")) {
            for (int i = 0; i < 20; i++) {
                curl.publish("G", "routes", "v" + i);
                overGrpc.add(
                        lastModified(
                                client.ask(
                                        "ConfigQueryRequest",
                                        "{\"dataId\":\"routes\",\"group\":\"G\"}")));
                overHttp.add(
                        lastModified(
                                curl.ask(
                                        "GET",
                                        "/v3/client/cs/config",
                                        "dataId",
                                        "routes",
                                        "groupName",
                                        "G")));
            }
        }

        assertThat(overGrpc).hasSize(20).isEqualTo(overHttp);
    }

    private static long lastModified(String answer) {
        return Long.parseLong(answer.replaceFirst(".*\"lastModified\":(\\d+).*", "$1"));
    }
}
