package dev.pharos.testkit.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes that others make in the tables of a running node. */
final class ExternalChangeScannerTest {

    @TempDir private Path folder;

    @Test
    void keepsAVersionThatSqlHasReplacedJustBeforeAPublication() throws Exception {
        try (MariaDb server = MariaDb.start(folder.resolve("db"))) {
            NacosDatabase.create(server);
            try (StorageNode node = StorageNode.start(StorageNode.settings(server, MariaDb.USER))) {
                node.publish("a", "first");
                node.publish("a", "good");

                server.run("nacos", "UPDATE config_info SET content = 'by hand'");
                node.publish("a", "later");

                assertThat(server.rows("nacos", "SELECT content FROM his_config_info ORDER BY nid"))
                        .extracting(List::getFirst)
                        .containsExactly("first", "first", "good", "by hand");
            }
        }
    }

    @Test
    void aRollbackFindsAChangeThatNoScanHasSeenYet() {
        try (MariaDb server = MariaDb.start(folder.resolve("db"))) {
            NacosDatabase.create(server);
            try (NodeProcess node =
                    NodeProcess.start(folder.resolve("node"), NacosDatabase.flags(server))) {
                node.curl().publish("g", "a", "host=1");
                node.curl().publish("g", "marker", "x");
                String entry =
                        server.rows("nacos", "SELECT MAX(nid) FROM his_config_info")
                                .getFirst()
                                .getFirst();
                server.run(
                        "nacos", "UPDATE config_info SET content = 'host=2' WHERE data_id = 'a'");

                String data = "--data=" + node.folder().resolve("data");
                Cli.Result result =
                        Cli.run("config", "rollback", "--to-entry", entry, "a", "--apply", data);

                assertThat(result.status()).as(result.text()).isZero();
                assertThat(
                                server.rows(
                                        "nacos",
                                        "SELECT content FROM config_info WHERE data_id = 'a'"))
                        .containsExactly(List.of("host=1"));
            }
        }
    }

    @Test
    void theAuditFindsChangedGrayReleasesAndAdmitsHeldRemovals() {
        try (MariaDb server = MariaDb.start(folder.resolve("db"))) {
            NacosDatabase.create(server);
            try (NodeProcess node =
                    NodeProcess.start(folder.resolve("node"), NacosDatabase.flags(server))) {
                String data = "--data=" + node.folder().resolve("data");
                for (int i = 0; i < 30; i++) {
                    node.curl().publish("g", "a" + i, "main");
                }
                node.curl()
                        .ask(
                                "POST",
                                "/v1/cs/configs",
                                "group",
                                "g",
                                "dataId",
                                "a0",
                                "content",
                                "gray",
                                "tag",
                                "canary");
                server.run("nacos", "UPDATE config_info_gray SET content = 'by hand'");

                assertThat(Cli.run("audit", "--since", "1h", data).text()).contains("(database)");
                assertThat(
                                server.rows(
                                        "nacos",
                                        "SELECT op_type, gray_name, content FROM"
                                                + " his_config_info WHERE src_user = '(database)'"))
                        .containsExactly(List.of("U", "tag_canary", "gray"));

                server.run("nacos", "DELETE FROM config_info WHERE data_id <> 'a0'");

                Cli.Result held = Cli.run("audit", "--since", "1h", data);
                assertThat(held.text()).contains("changes by SQL may be missing");
                assertThat(held.status()).isOne();
            }
        }
    }

    @Test
    void aScanMayTakeLongerThanTheSocketTimeout() {
        try (MariaDb server = MariaDb.start(folder.resolve("db"))) {
            NacosDatabase.create(server);
            try (NodeProcess node =
                    NodeProcess.start(folder.resolve("node"), NacosDatabase.flags(server))) {
                node.curl()
                        .ask(
                                "POST",
                                "/v1/console/namespaces",
                                "customNamespaceId",
                                "shop",
                                "namespaceName",
                                "shop");
                server.run(
                        "nacos",
                        """
                        RENAME TABLE tenant_info TO fast;
                        CREATE VIEW tenant_info AS SELECT * FROM fast WHERE SLEEP(4) = 0\
                        """);

                String data = "--data=" + node.folder().resolve("data");
                Cli.Result audit = Cli.run("audit", "--since", "1h", data);

                assertThat(audit.status()).as(audit.text()).isZero();
            }
        }
    }

    @Test
    void logsThatScansFailAndThatTheyWorkAgain() {
        try (MariaDb server = MariaDb.start(folder.resolve("db"))) {
            NacosDatabase.create(server);
            try (NodeProcess node =
                    NodeProcess.start(folder.resolve("node"), NacosDatabase.flags(server))) {
                node.curl().publishUntilAccepted("g", "a", "first");

                server.run("nacos", "ALTER TABLE tenant_info RENAME COLUMN tenant_name TO other");
                await().until(node::output, log -> log.contains("may miss changes by SQL"));

                server.run("nacos", "ALTER TABLE tenant_info RENAME COLUMN other TO tenant_name");
                Path file = node.folder().resolve("data/logs/nacos.log");
                await().until(() -> Files.readString(file), log -> log.contains("works again"));
            }
        }
    }

    @Test
    void servesWhatOthersChangeInTheTables() {
        try (MariaDb server = MariaDb.start(folder.resolve("db"))) {
            NacosDatabase.create(server);
            try (NodeProcess node =
                            NodeProcess.start(folder.resolve("node"), NacosDatabase.flags(server));
                    Curl curl = new Curl(node.address())) {
                for (String id : List.of("edited", "removed", "kept")) {
                    curl.publish("g", id, "ours");
                }
                server.run(
                        "nacos",
                        """
                        UPDATE config_info SET content = 'by hand' WHERE data_id = 'edited';
                        INSERT INTO config_info (data_id, group_id, tenant_id, content, md5)
                            VALUES
                                ('added', 'g', '', 'by a Nacos',
                                '826e24bf5d4feb51ae7ff6721b989646')\
                        """);
                await().untilAsserted(
                                () -> {
                                    assertThat(curl.tryRead("g", "edited").body())
                                            .isEqualTo("by hand");
                                    assertThat(curl.tryRead("g", "added").body())
                                            .isEqualTo("by a Nacos");
                                });
                String observed =
                        "SELECT op_type, content FROM his_config_info WHERE src_user ="
                                + " '(database)' ORDER BY data_id";
                await().until(
                                () -> server.rows("nacos", observed),
                                List.of(List.of("I", "by a Nacos"), List.of("U", "ours"))::equals);
                assertThat(SetAside.contents(node)).containsExactly(entry("g/edited", "ours"));

                server.run(
                        "nacos",
                        """
                        DELETE FROM config_info WHERE data_id = 'removed';
                        UPDATE config_info SET c_desc = 'described' WHERE data_id = 'kept';
                        INSERT INTO tenant_info (kp, tenant_id, tenant_name, gmt_create,
                            gmt_modified) VALUES ('1', 'dev', 'Dev', 1, 1)\
                        """);
                await().untilAsserted(
                                () -> {
                                    assertThat(curl.tryRead("g", "removed").body())
                                            .contains("not exist");
                                    assertThat(curl.ask("GET", "/v1/console/namespaces"))
                                            .contains("\"dev\"");
                                });
                assertThat(curl.read("g", "kept", "show", "all"))
                        .contains("\"ours\"", "\"described\"");
                assertThat(SetAside.contents(node)).containsEntry("g/removed", "ours");
            }
        }
    }
}
