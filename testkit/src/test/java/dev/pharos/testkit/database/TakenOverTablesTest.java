package dev.pharos.testkit.database;

import static dev.pharos.testkit.database.StorageNode.key;
import static dev.pharos.testkit.database.StorageNode.publication;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.config.ConfigReader;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.storage.StorageSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Databases that a Nacos has used before. */
final class TakenOverTablesTest {
    private static final Author FAR = new Author("ann", "2001:db8:1111:2222:3333:4444:5555:6666");
    private static final Duration BUSY_START_MAX = Duration.ofMinutes(1);
    private static MariaDb server;

    @BeforeAll
    static void startServer(@TempDir Path folder) {
        server = MariaDb.start(folder);
    }

    @AfterAll
    static void stopServer() {
        server.close();
    }

    @BeforeEach
    void createDatabase() {
        NacosDatabase.create(server);
    }

    private static StorageNode node() throws IOException {
        return StorageNode.start(StorageNode.settings(server, MariaDb.USER));
    }

    private static ConfigCommand publish(String text, Optional<GrayRelease.Rule> gray) {
        return new ConfigCommand.Publish(
                key("a"),
                ConfigContent.of(text, "text", ""),
                ConfigMetadata.NONE,
                gray,
                Optional.empty(),
                FAR,
                1);
    }

    private static String seen(StorageNode node, ConfigReader reader) {
        return node.view("a").orElseThrow().select(reader).orElseThrow().content().text();
    }

    @ParameterizedTest
    @EnumSource(NacosTables.class)
    void usesTheTablesOfEachVersion(NacosTables version) throws Exception {
        server.run("DROP DATABASE nacos; CREATE DATABASE nacos");
        server.run("nacos", version.statements());
        try (StorageNode node = node()) {
            node.run(publish("formal", Optional.empty()));
            node.run(publish("beta", Optional.of(new GrayRelease.AddressRule("10.0.0.1"))));
            node.run(publish("tag", Optional.of(new GrayRelease.TagRule("blue"))));
            node.run(publish("formal 2", Optional.empty()));
            node.run(new ConfigCommand.Remove(key("other"), FAR, 1));
        }
        try (StorageNode node = node()) {
            assertThat(seen(node, ConfigReader.at("10.0.0.2"))).isEqualTo("formal 2");
            assertThat(seen(node, ConfigReader.at("10.0.0.1"))).isEqualTo("beta");
            assertThat(seen(node, new ConfigReader("", Optional.of("blue"), true)))
                    .isEqualTo("tag");
            assertThat(node.configs().history(key("a")))
                    .filteredOn(row -> row.gray().isEmpty())
                    .hasSize(2);
            assertThat(node.run(new ConfigCommand.RemoveGray(key("a"), "beta", FAR, 1)))
                    .isInstanceOf(ConfigOutcome.Done.class);
            assertThat(seen(node, ConfigReader.at("10.0.0.1"))).isEqualTo("formal 2");
        }
    }

    @Test
    void readsOddRows() throws Exception {
        server.run(
                "nacos",
                """
                INSERT INTO config_info (data_id, group_id, tenant_id, content, md5, gmt_modified)
                VALUES ('null-md5', 'g', '', 'a', NULL, NOW()),
                       ('wrong-md5', 'g', '', 'a', 'x', NOW()),
                       ('null-tenant', 'g', NULL, 'old', NULL, '2020-01-01'),
                       ('null-tenant', 'g', NULL, 'new', NULL, '2021-01-01'),
                       ('blank-tenant', 'g', ' ', 'a', NULL, NOW()),
                       ('four-bytes', 'g', '', '🦊', NULL, NOW()),
                       ('no-group', NULL, '', 'a', NULL, NOW()),
                       ('empty', 'g', 'ns', '', NULL, NOW());
                INSERT INTO config_info_gray (data_id, group_id, gray_name, gray_rule, content)
                VALUES ('null-md5', 'g', 'new-kind', '{"type":"percent","expr":"5"}', 'b'),
                       ('null-md5', 'g', 'broken', '{"type', 'b');
                INSERT INTO his_config_info (id, data_id, group_id, content, op_type)
                VALUES (0, 'x', 'g', '', NULL);
                """);
        try (StorageNode node = node()) {
            assertThat(node.configs().configs()).hasSize(6);
            assertThat(node.view("wrong-md5").orElseThrow().formal().orElseThrow().content().md5())
                    .isEqualTo("0cc175b9c0f1b6a831c399e269772661");
            assertThat(node.text("null-tenant")).isEqualTo("new");
            assertThat(node.text("blank-tenant")).isEqualTo("a");
            assertThat(node.text("four-bytes")).isEqualTo("🦊");
            assertThat(node.view("null-md5").orElseThrow().grays()).isEmpty();
            node.run(publication("null-tenant", "newest"));
        }
        try (StorageNode node = node()) {
            assertThat(node.text("null-tenant")).isEqualTo("newest");
        }
    }

    @Test
    void writesBothRowsOfThePublicNamespaceOfVersion3() throws Exception {
        server.run(
                "nacos",
                """
                INSERT INTO config_info (data_id, group_id, tenant_id, content, src_user)
                VALUES ('a', 'g', 'public', 'one', 'ann'),
                       ('a', 'g', '', 'old', 'nacos_namespace_migrate');
                """);
        try (StorageNode node = node()) {
            assertThat(node.text("a")).isEqualTo("one");
            assertThat(node.configs().configs()).hasSize(1);
            node.run(publication("a", "two"));
            node.run(publication("b", "new"));
            assertThat(rows("SELECT data_id, tenant_id, content, src_user FROM config_info"))
                    .containsExactlyInAnyOrder(
                            "[a, public, two, ann]",
                            "[a, , two, nacos_namespace_migrate]",
                            "[b, public, new, ann]",
                            "[b, , new, nacos_namespace_migrate]");
            node.run(new ConfigCommand.Remove(key("a"), FAR, 1));
            assertThat(rows("SELECT data_id FROM config_info")).containsExactly("[b]", "[b]");
        }
    }

    private static List<String> rows(String sql) {
        return server.rows("nacos", sql).stream().map(List::toString).toList();
    }

    @Test
    void copiesConfigurationsOfTheDataFolderOnce() throws Exception {
        StorageSettings settings = StorageNode.settings(server, MariaDb.USER);
        ConfigState state = new ConfigState();
        state.apply(new ConfigCommand.CreateNamespace(new Namespace("n"), "N", "", 1));
        state.apply(publish("formal", Optional.empty()));
        state.apply(publish("beta", Optional.of(new GrayRelease.AddressRule("10.0.0.1"))));
        for (int i = 0; i < 300; i++) {
            state.apply(publication("d" + i, "text"));
        }
        try (StorageNode node = StorageNode.startWith(settings, state.snapshot())) {
            assertThat(node.configs().configs()).hasSize(301);
            assertThat(seen(node, ConfigReader.at("10.0.0.1"))).isEqualTo("beta");
            assertThat(node.configs().namespaces()).hasSize(1);
            node.run(new ConfigCommand.Remove(key("d0"), FAR, 1));
            node.run(publication("d1", "new"));
        }
        try (StorageNode node = StorageNode.startWith(settings, state.snapshot())) {
            assertThat(node.configs().configs()).as("not copied again").hasSize(300);
        }
    }

    /** Nodes of a cluster are switched one after the other; the others go on meanwhile. */
    @Test
    void bringsWhatChangedInTheDataFolderAfterTheFirstNodeWasSwitched() throws Exception {
        StorageSettings settings = StorageNode.settings(server, MariaDb.USER);
        ConfigState state = new ConfigState();
        for (String dataId : List.of("folder", "database", "both", "gone", "same")) {
            state.apply(publication(dataId, "1"));
        }
        try (StorageNode first = StorageNode.startWith(settings, state.snapshot())) {
            first.run(publication("database", "2"));
            first.run(publication("both", "of the database"));
            first.run(publication("new in database", "1"));
            state.apply(publication("folder", "2"));
            state.apply(publication("both", "of the folder"));
            state.apply(publication("new in folder", "1"));
            state.apply(new ConfigCommand.Remove(key("gone"), FAR, 1));
            try (StorageNode second = StorageNode.startWith(settings, state.snapshot())) {
                assertThat(second.text("folder")).isEqualTo("2");
                assertThat(second.text("database")).isEqualTo("2");
                assertThat(second.text("both")).isEqualTo("of the database");
                assertThat(second.text("new in folder")).isEqualTo("1");
                assertThat(second.text("new in database")).isEqualTo("1");
                assertThat(second.text("same")).isEqualTo("1");
                assertThat(second.view("gone")).isEmpty();
                first.awaitText("folder", "2");
            }
        }
    }

    @Test
    void refusesToMixConfigurationsOfTheDataFolderWithOthers() throws Exception {
        StorageSettings settings = StorageNode.settings(server, MariaDb.USER);
        try (StorageNode node = node()) {
            node.run(publication("a", "of the database"));
        }
        ConfigState state = new ConfigState();
        state.apply(publication("a", "of the folder"));
        assertThatThrownBy(() -> StorageNode.startWith(settings, state.snapshot()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(
                        "both the data folder and the database contain configurations");
    }

    @Test
    void stopsIfTheDatabaseRefusesAConfigurationOfTheDataFolder() throws Exception {
        StorageSettings settings = StorageNode.settings(server, MariaDb.USER);
        String alter = "ALTER TABLE config_info MODIFY content longtext CHARACTER SET ";
        server.run("nacos", alter + "utf8mb3");
        ConfigState state = new ConfigState();
        state.apply(publication("fox", "🦊"));
        state.apply(publication("plain", "text"));

        assertThatThrownBy(() -> StorageNode.startWith(settings, state.snapshot()).close())
                .hasMessageContainingAll("public/g/fox", "Incorrect string value");

        server.run("nacos", alter + "utf8mb4");
        try (StorageNode node = StorageNode.startWith(settings, state.snapshot())) {
            assertThat(node.configs().configs()).hasSize(2);
        }
    }

    @Test
    void printsTheStatementsThatItMayNotRun() {
        server.run(
                "CREATE USER poor IDENTIFIED BY '"
                        + MariaDb.PASSWORD
                        + "'; GRANT SELECT, INSERT, UPDATE, DELETE ON nacos.* TO poor");
        assertThatThrownBy(() -> StorageNode.start(StorageNode.settings(server, "poor")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("CREATE command denied to user 'poor'")
                .hasMessageContaining("CREATE TABLE IF NOT EXISTS pharos_state");
    }

    @Test
    void namesTheFileThatCreatesTheTables() {
        server.run("DROP DATABASE nacos; CREATE DATABASE nacos");
        assertThatThrownBy(TakenOverTablesTest::node)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("conf/mysql-schema.sql");
    }

    @Test
    void startsWithTenThousandConfigurations() throws Exception {
        String rows =
                IntStream.rangeClosed(1, 10_000)
                        .mapToObj(i -> "('d" + i + "', 'g', '', REPEAT('x', 1000), '')")
                        .collect(Collectors.joining(","));
        server.run(
                "nacos",
                "INSERT INTO config_info (data_id, group_id, tenant_id, content, md5) VALUES "
                        + rows
                        + "; INSERT INTO his_config_info (id, data_id, group_id, content, op_type)"
                        + " SELECT id, data_id, group_id, content, 'I' FROM config_info");
        long begin = System.nanoTime();
        try (StorageNode node = node()) {
            Duration took = Duration.ofNanos(System.nanoTime() - begin);
            assertThat(node.configs().configs()).hasSize(10_000);
            assertThat(node.configs().find(new ConfigKey(Namespace.PUBLIC, "g", "d77")))
                    .isPresent();
            assertThat(took).as("5 s where nothing else runs").isLessThan(BUSY_START_MAX);
        }
    }
}
