package dev.pharos.testkit.link;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.database.NacosDatabase;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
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
        pair.link("--configurations", direction);
        save.execute();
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
        pair.here.awaitStatus("has its own version", "it exists only", "it was removed");
    }

    private static void awaitSecondVersions(LinkedPair pair, Site target) {
        target.awaitContent("changed", "second");
        target.awaitContent("added", "second");
        target.awaitContent("removed", "");
        pair.here.awaitStatus("old: in sync");
    }
}
