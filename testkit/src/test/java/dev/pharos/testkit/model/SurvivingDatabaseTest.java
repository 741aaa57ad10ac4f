package dev.pharos.testkit.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.storage.RestorePolicy;
import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.remedy.PrintedRemedy;
import dev.pharos.testkit.remedy.RunsRemedy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A database and the log of its node come from different times. These are the cases that {@link
 * StoreLaws} does not reach.
 */
final class SurvivingDatabaseTest {
    private static final String CONFIG = "/v3/admin/cs/config";
    private static final Model.ConfigName KEY = new Model.ConfigName(Model.PUBLIC, "a");

    private final Api api = new Api(FreePorts.forNode());

    @TempDir private Path folder;

    @Test
    @RunsRemedy(FindingKind.GRAY_OF_CLOSED_REQUEST)
    void nothingEndsOrComesBackUnnoticed() throws Exception {
        try (MariaDb server = MariaDb.start(folder.resolve("database"), Database.ZONE_OPTION);
                Database database = new Database(server, Store.NACOS_2_5);
                HurriedNode node =
                        new HurriedNode(
                                folder.resolve("data"), api.port(), settings(server, database))) {
            database.run(
                    "INSERT INTO users VALUES ('ann', ?, 1), ('bob', ?, 1)",
                    SqlSteps.HASH,
                    SqlSteps.HASH);
            database.run("INSERT INTO roles VALUES ('ann', 'ROLE_ADMIN')");
            node.start();
            api.request("POST", CONFIG).of(KEY).with("content", "1").send().expect(true);

            aRestoreWithoutFlagsRevivesNoUser(node, database);
            aDumpBringsBackTheGrayReleaseOfAWithdrawnRequest(node, database);
            anOldGrayReleaseIsReportedAfterItsHistoryIsPurged(node, database);
            anAccountThatMayNotCreateTablesIsReported(node, server);
        }
    }

    private static Map<String, String> settings(MariaDb server, Database database) {
        server.run(
                "CREATE USER limited IDENTIFIED BY 'secret'; GRANT ALL ON nacos_2_5.* TO limited");
        Map<String, String> settings = new HashMap<>(database.settings());
        settings.put("db.user", "limited");
        settings.put("db.password", "secret");
        return settings;
    }

    private void aRestoreWithoutFlagsRevivesNoUser(HurriedNode node, Database database)
            throws Exception {
        String token =
                await().ignoreExceptionsInstanceOf(AssertionError.class)
                        .until(() -> api.login("ann", "by-sql"), _ -> true);
        Path backup =
                Files.write(
                        folder.resolve("backup"),
                        api.request("POST", "/v1/pharos/backup").asUser(token).send().bytes());
        node.close();
        database.run("DELETE FROM users WHERE username = 'bob'");

        node.restore(backup, RestorePolicy.STOP);
        assertThatThrownBy(node::start)
                .hasMessageContaining("that the database does not have")
                .hasMessageContaining("--keep-database");

        node.restore(backup, RestorePolicy.KEEP);
        node.start();
        api.request("POST", "/v3/auth/user/login")
                .with("username", "bob")
                .with("password", "by-sql")
                .sendOnce()
                .expect(false);
    }

    private void aDumpBringsBackTheGrayReleaseOfAWithdrawnRequest(
            HurriedNode node, Database database) {
        String requests = ReviewSteps.OPS + "/request";
        api.request("POST", requests)
                .body(
                        "application/json",
                        "{\"changes\":[{\"groupName\":\"G\",\"dataId\":\"a\",\"content\":\"bad\"}]}"
                                .getBytes(StandardCharsets.UTF_8))
                .send()
                .expect(true);
        api.request("PUT", requests + "/gray")
                .with("id", "1")
                .with("percent", "100")
                .send()
                .expect(true);
        database.dump();
        api.request("POST", requests + "/withdraw").with("id", "1").send().expect(true);

        database.loadDump();

        awaitFinding(node, "rejected or withdrawn", true);
        PrintedRemedy remedy = PrintedRemedy.await(FindingKind.GRAY_OF_CLOSED_REQUEST, node.data());
        remedy.run("config list");
        remedy.run("config gray");
        awaitFinding(node, "gray-left-over", false);
    }

    private void anAccountThatMayNotCreateTablesIsReported(HurriedNode node, MariaDb server)
            throws Exception {
        node.close();
        server.run("REVOKE CREATE ON nacos_2_5.* FROM limited");
        node.start();

        api.request("PUT", ReviewSteps.OPS + "/namespace/protection")
                .with("namespaceId", Model.PUBLIC)
                .send()
                .expect(true);

        awaitFinding(node, "safeguard-not-stored", true);
        server.run(
                "nacos_2_5",
                Files.readAllLines(Path.of("..", "docs", "reference", "database.md")).stream()
                        .filter(line -> line.contains("CREATE TABLE pharos_safeguard"))
                        .findFirst()
                        .orElseThrow());
        awaitFinding(node, "safeguard-not-stored", false);
        assertThat(server.rows("nacos_2_5", "SELECT kind, namespace_id FROM pharos_safeguard"))
                .containsExactly(List.of("PROTECTION", "public"));
    }

    private void anOldGrayReleaseIsReportedAfterItsHistoryIsPurged(
            HurriedNode node, Database database) throws Exception {
        api.request("POST", CONFIG)
                .with("dataId", "old")
                .with("groupName", "G")
                .with("content", "1")
                .with("tag", "blue")
                .send()
                .expect(true);
        node.close();
        database.run("DELETE FROM his_config_info WHERE data_id = 'old'");
        database.run(
                "UPDATE config_info_gray SET gmt_modified = '2020-01-01' WHERE data_id = 'old'");
        node.start();

        awaitFinding(node, "public/G/old was deleted without its gray", true);
    }

    private void awaitFinding(HurriedNode node, String text, boolean isExpected) {
        await().pollInSameThread()
                .untilAsserted(
                        () -> {
                            node.hurry(10);
                            assertThat(api.health().contains(text))
                                    .as("%s in %s", text, api.health())
                                    .isEqualTo(isExpected);
                        });
    }
}
