package dev.pharos.testkit.database;

import static dev.pharos.testkit.database.StorageNode.publication;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.config.Replacements;
import dev.pharos.core.config.Replacements.Replacement;
import dev.pharos.server.storage.StorageSettings;
import dev.pharos.server.storage.dialect.DatabaseAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/**
 * Errors and options of other servers than a plain one: group replication, proxies, binary logs.
 */
final class ServerVariantsTest {
    private static MariaDb server;

    @BeforeAll
    static void startServer(@TempDir Path folder) {
        server =
                MariaDb.start(
                        folder,
                        "--log-bin",
                        "--server-id=1",
                        "--binlog-format=STATEMENT",
                        "--skip-ssl");
    }

    @AfterAll
    static void stopServer() {
        server.close();
    }

    @BeforeEach
    void createDatabase() {
        NacosDatabase.create(server);
    }

    private static StorageNode start() throws IOException {
        return StorageNode.start(StorageNode.settings(server, MariaDb.USER));
    }

    /** Lets the next inserts fail. AUTO_INCREMENT counts them, because no rollback resets it. */
    private static void failInserts(int times, String state, int code) {
        server.run(
                "nacos",
                """
                CREATE TABLE attempts (n int AUTO_INCREMENT PRIMARY KEY);
                CREATE TRIGGER trouble BEFORE INSERT ON config_info FOR EACH ROW BEGIN
                  INSERT INTO attempts VALUES (NULL);
                  IF (SELECT MAX(n) FROM attempts) <= %d THEN
                    SIGNAL SQLSTATE '%s' SET MYSQL_ERRNO = %d, MESSAGE_TEXT = 'trouble';
                  END IF;
                END
                """
                        .formatted(times, state, code));
    }

    @ParameterizedTest
    @CsvSource({"40000, 3101", "HY000, 3101", "HY000, 9001", "HY000, 2013"})
    void repeatsAWriteAfterAConflictOrTroubleOfAProxy(String state, int code) throws Exception {
        failInserts(1, state, code);
        try (StorageNode node = start()) {
            assertThat(node.run(publication("a", "one"))).isInstanceOf(ConfigOutcome.Done.class);
            assertThat(node.text("a")).isEqualTo("one");
        }
    }

    @Test
    void warnsOnceIfTheServerLacksTheTlsThatTheUrlPrefers() throws SQLException {
        assertThat(warnings("&useSSL=true"))
                .singleElement()
                .asString()
                .contains("is not encrypted", "sslMode=REQUIRED");
        assertThat(warnings("")).isEmpty();
        assertThat(warnings("&useSSL=false")).isEmpty();
        assertThatThrownBy(() -> warnings("&useSSL=true&requireSSL=true"))
                .isInstanceOf(SQLException.class);
    }

    /** Connects twice, and returns the warnings about this server. */
    private static List<String> warnings(String parameters) throws SQLException {
        var address =
                DatabaseAddress.of(
                        new StorageSettings.Database(
                                server.url("nacos") + parameters, MariaDb.USER, MariaDb.PASSWORD));
        Logger log = (Logger) LoggerFactory.getLogger("dev.pharos.database");
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.list = new CopyOnWriteArrayList<>();
        lines.start();
        log.addAppender(lines);
        try {
            address.opener().connect().close();
            address.opener().connect().close();
        } finally {
            log.detachAppender(lines);
        }
        return lines.list.stream()
                .filter(line -> line.getLevel().equals(Level.WARN))
                .map(ILoggingEvent::getFormattedMessage)
                .filter(text -> text.contains(address.place()))
                .toList();
    }

    @Test
    void repeatsAWriteAlthoughTheNewConnectionIsSlow() throws Exception {
        failInserts(1, "HY000", 2013);
        try (StorageNode node = start()) {
            server.run(
                    "nacos",
                    "CREATE TRIGGER slow BEFORE UPDATE ON pharos_state FOR EACH ROW DO SLEEP(0.15 *"
                            + " (NEW.revision = OLD.revision))");

            assertThat(node.run(publication("a", "one"))).isInstanceOf(ConfigOutcome.Done.class);
        }
    }

    @Test
    void blamesTheDatabaseForAnUnknownError() throws Exception {
        failInserts(Integer.MAX_VALUE, "HY000", 1030);
        try (StorageNode node = start()) {
            assertThatThrownBy(() -> node.run(publication("a", "one")))
                    .hasMessageContaining("takes no writes: trouble");
        }
    }

    @Test
    void blamesTheChangeThatATriggerRefuses() throws Exception {
        failInserts(Integer.MAX_VALUE, "45000", 1644);
        try (StorageNode node = start()) {
            assertThat(node.run(publication("a", "one")).toString())
                    .contains("the database refuses it: trouble");
        }
    }

    @Test
    void convertsContentsWhileTheBinaryLogHasStatements() throws Exception {
        try (StorageNode node = start()) {
            node.run(publication("cipher-a", "one"));
            node.run(publication("cipher-a", "two"));
            String md5 = ConfigContent.of("one", "", "").md5();

            node.log()
                    .contents()
                    .replace(
                            new Replacements(
                                    List.of(
                                            new Replacement(
                                                    StorageNode.key("cipher-a"),
                                                    md5,
                                                    "converted"))));

            assertThat(server.rows("nacos", "SELECT DISTINCT content FROM his_config_info"))
                    .containsExactly(List.of("converted"));
        }
    }

    /** MySQL refuses other tables if {@code sql_require_primary_key} is set. */
    @Test
    void everyTableHasAPrimaryKey() throws IOException {
        start().close();

        assertThat(
                        server.rows(
                                "nacos",
                                "SELECT DISTINCT table_name FROM information_schema.statistics"
                                        + " WHERE table_schema = 'nacos' AND index_name ="
                                        + " 'PRIMARY'"))
                .containsExactlyInAnyOrderElementsOf(server.rows("nacos", "SHOW TABLES"));
    }
}
