package dev.pharos.testkit.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.database.NacosDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The target of a link goes back in time. */
final class LinkLostDataTest {
    @TempDir private Path folder;

    @Test
    void repairsTheOtherSide() throws Throwable {
        assumeTrue(LinkedPair.isOtherPharos(), "the test replaces the data of the other side");
        try (LinkedPair pair = new LinkedPair(folder)) {
            play(
                    pair,
                    "to",
                    () -> pair.restartThere("there", "later"),
                    () -> pair.restartThere("there", "restored"));
        }
    }

    @Test
    @Tag("all")
    void repairsTheDatabaseOfThisCluster() throws Throwable {
        try (MariaDb server = MariaDb.start(folder.resolve("database"))) {
            NacosDatabase.create(server);
            try (LinkedPair pair = new LinkedPair(folder, LinkedPair.settingsOf(server))) {
                play(
                        pair,
                        "from",
                        () -> forEachTable(server, "CREATE TABLE saved_? AS SELECT * FROM ?"),
                        () -> {
                            forEachTable(
                                    server, "DELETE FROM ?", "INSERT INTO ? SELECT * FROM saved_?");
                            await().until(
                                            () ->
                                                    pair.here
                                                            .curl
                                                            .send("GET", "/actuator/health")
                                                            .body(),
                                            health -> health.contains("changes-lost"));
                        });
            }
        }
    }

    private static void forEachTable(MariaDb server, String... statements) throws SQLException {
        try (Connection connection = server.connect("nacos");
                Statement sql = connection.createStatement()) {
            List<String> tables = new ArrayList<>();
            try (var rows = sql.executeQuery("SHOW TABLES")) {
                while (rows.next()) {
                    tables.add(rows.getString(1));
                }
            }
            tables.removeIf(table -> table.startsWith("saved_"));
            connection.setAutoCommit(false);
            for (String table : tables) {
                for (String statement : statements) {
                    sql.execute(statement.replace("?", table));
                }
            }
            connection.commit();
        }
    }

    private static void play(LinkedPair pair, String direction, Executable save, Executable goBack)
            throws Throwable {
        Site source = direction.equals("from") ? pair.there : pair.here;
        Site target = direction.equals("from") ? pair.here : pair.there;
        source.publish("changed", "first");
        source.publish("removed", "first");
        source.publish("steady", "first");
        startGray(source, "changed", "first gray");
        pair.link("--configurations", direction);
        awaitGray(target, "changed", "first gray");
        save.execute();
        startGray(source, "changed", "second gray");
        startGray(source, "steady", "second gray");
        source.publish("changed", "second");
        source.remove("removed");
        source.publish("added", "second");
        awaitSecondVersions(pair, target);

        goBack.execute();

        awaitSecondVersions(pair, target);

        // The same changes stay if a user makes them.
        target.publish("changed", "first");
        target.publish("removed", "first");
        target.remove("added");
        startGray(target, "changed", "first gray");
        gray(target, "DELETE", "steady");
        pair.here.awaitStatus(
                "has its own version",
                "it exists only",
                "it was removed",
                "/added",
                "changed#gray",
                "steady#gray");
    }

    private static void awaitSecondVersions(LinkedPair pair, Site target) {
        target.awaitContent("changed", "second");
        target.awaitContent("added", "second");
        target.awaitContent("removed", "");
        awaitGray(target, "changed", "second gray");
        awaitGray(target, "steady", "second gray");
        pair.here.awaitStatus("old: in sync");
    }

    private static void startGray(Site site, String dataId, String content) throws IOException {
        site.post(Map.of("betaIps", "127.0.0.9"), dataId, content);
    }

    private static void awaitGray(Site site, String dataId, String content) {
        await().untilAsserted(() -> assertThat(gray(site, "GET", dataId)).contains(content));
    }

    private static String gray(Site site, String method, String dataId) {
        return site.curl
                .send(
                        method,
                        "/v1/cs/configs",
                        "beta",
                        "true",
                        "tenant",
                        site.namespace,
                        "group",
                        Site.GROUP,
                        "dataId",
                        dataId)
                .body();
    }
}
