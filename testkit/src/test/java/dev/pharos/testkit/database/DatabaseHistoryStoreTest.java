package dev.pharos.testkit.database;

import static dev.pharos.testkit.database.StorageNode.publication;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.storage.StorageSettings;
import dev.pharos.server.storage.tables.DatabaseHistoryStore;
import dev.pharos.testkit.machine.FreePorts;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the reads of the history table. */
final class DatabaseHistoryStoreTest {
    private MariaDb server;

    @BeforeEach
    void publishOneVersion(@TempDir Path folder) throws Exception {
        server = MariaDb.start(folder);
        NacosDatabase.create(server);
        try (StorageNode node = StorageNode.start(StorageNode.settings(server, MariaDb.USER))) {
            assertThat(node.run(publication("a", "one"))).isInstanceOf(ConfigOutcome.Done.class);
        }
    }

    @AfterEach
    void stopServer() {
        server.close();
    }

    @Test
    void readsOnlyFromTheServerThatTheNodeUses() {
        String closedPort = "jdbc:mysql://127.0.0.1:" + FreePorts.forNode() + "/nacos";
        try (DatabaseHistoryStore history = withOneConnection(closedPort, server.url("nacos"))) {
            assertRefused(history);
            history.reconnect(1);
            assertThat(history.load(1)).isPresent();
        }
    }

    @Test
    void refusesAReadWhileTheDatabaseIsFrozen() {
        server.freeze();
        try (DatabaseHistoryStore history = withOneConnection(server.url("nacos"))) {
            assertRefused(history);
        }
    }

    @Test
    void refusesAReadWhileAllConnectionsAreInUse() {
        try (DatabaseHistoryStore history = withOneConnection(server.url("nacos"))) {
            List<Long> numbers = new ArrayList<>();
            history.forEach(
                    1,
                    (number, _) -> {
                        assertRefused(history);
                        numbers.add(number);
                    });
            assertThat(numbers).containsExactly(1L);
            assertThat(history.load(1)).isPresent();
        }
    }

    @Test
    void tellsTheTwoPassesOfARepeatedHourApart() {
        long first = Instant.parse("2025-10-26T00:30:00Z").toEpochMilli();
        long second = Instant.parse("2025-10-26T01:30:00Z").toEpochMilli();
        String copy =
                "INSERT INTO his_config_info (id, data_id, group_id, tenant_id, content, op_type,"
                        + " encrypted_data_key, gmt_modified, ext_info) SELECT id, data_id,"
                        + " group_id,"
                        + " tenant_id, content, 'U', '', '2025-10-26 02:30:00', %s FROM"
                        + " his_config_info"
                        + " WHERE nid = 1";
        for (long millis : List.of(first, second)) {
            server.run(
                    "nacos",
                    copy.formatted("JSON_REPLACE(ext_info, '$.pharos_changed', " + millis + ")"));
        }
        String url = server.url("nacos").replace("?", "?serverTimezone=Europe/Berlin&");
        try (DatabaseHistoryStore history = withOneConnection(url)) {
            List<Long> times = new ArrayList<>();
            history.scan(first + 1, second, row -> times.add(row.changed().atMillis()));
            assertThat(times).containsExactly(second);
            assertThat(history.isAmbiguous(second)).isFalse();

            server.run("nacos", copy.formatted("NULL"));
            assertThat(history.isAmbiguous(first)).isTrue();
            assertThat(history.isAmbiguous(second)).isTrue();
            assertThat(history.isAmbiguous(second + 3_600_000)).isFalse();
        }
    }

    private static void assertRefused(DatabaseHistoryStore history) {
        assertThatThrownBy(() -> history.load(1))
                .isInstanceOf(FaultException.class)
                .hasMessageStartingWith("the database cannot be read");
    }

    private DatabaseHistoryStore withOneConnection(String... urls) {
        StorageSettings usual = StorageNode.settings(server, MariaDb.USER);
        var databases =
                Stream.of(urls)
                        .map(
                                url ->
                                        new StorageSettings.Database(
                                                url, MariaDb.USER, MariaDb.PASSWORD))
                        .toList();
        var settings =
                new StorageSettings(
                        databases,
                        Map.of("maximumPoolSize", "1"),
                        usual.writeTimeout(),
                        usual.waitingMax(),
                        usual.waitingBytesMax(),
                        StorageSettings.POLL,
                        StorageSettings.CATCH_UP_TIME,
                        false);
        return new DatabaseHistoryStore(settings, fault -> fault);
    }
}
