package dev.pharos.testkit.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.model.Fault;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.storage.StorageSettings;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.remedy.RunsRemedy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Databases that were upgraded to Nacos 3.3, which deletes only the rows that it reads. */
final class Nacos33TablesTest {
    private static final String TWIN = "nacos_namespace_migrate";

    @TempDir private Path folder;

    @ParameterizedTest
    @MethodSource(DatabaseKind.OF_THIS_RUN)
    @RunsRemedy(FindingKind.ROWS_LEFT_OVER)
    void deletedThingsDoNotComeBack(DatabaseKind kind) throws Exception {
        try (DatabaseServer server = kind.start(folder.resolve("db"))) {
            NacosDatabase.create(server);
            fill(server);
            mixCollations(kind, server);
            namesWhatIsNotServed(server);
            StorageSettings settings = StorageNode.settings(server, DatabaseServer.USER);
            assertThatThrownBy(() -> StorageNode.start(settings).close())
                    .hasMessageContainingAll("rows-left-over", "UPDATE config_info SET");

            String[] chosen = {"--set", "nacos.core.auth.enabled=false"};
            List<String> statements = statements(check(server, chosen).text());
            assertThat(statements).hasSize(3);
            statements.forEach(sql -> server.run("nacos", sql));
            assertThat(check(server, chosen).status()).isZero();

            try (StorageNode node = StorageNode.start(settings)) {
                assertThat(node.configs().configs()).hasSize(2);
                assertThat(node.text("edited")).isEqualTo("new");
                assertThat(node.view("edited").orElseThrow().grays()).isEmpty();
                assertThat(node.view("live").orElseThrow().grays()).hasSize(1);
                node.publish("deleted", "again");
                assertThat(
                                node.view("deleted")
                                        .orElseThrow()
                                        .formal()
                                        .orElseThrow()
                                        .metadata()
                                        .desc())
                        .isEmpty();
                reportsADeletionBesidePharos(server, node);
            }
            try (StorageNode node = StorageNode.start(settings)) {
                assertThat(node.text("deleted")).isEqualTo("again");
            }
            assertThat(check(server, chosen).status()).as("only a first start is refused").isZero();

            keepsAConfigurationWithTheAuthorOfATwin(server, settings);
        }
    }

    @ParameterizedTest
    @MethodSource(DatabaseKind.OF_THIS_RUN)
    void servesNothingUntilLoginsAreDecided(DatabaseKind kind) throws Exception {
        try (DatabaseServer server = kind.start(folder.resolve("db"))) {
            NacosDatabase.create(server);
            StorageSettings decided = StorageNode.settings(server, DatabaseServer.USER);
            StorageSettings undecided = withoutDecision(decided);
            String line = "nacos.core.auth.enabled=true";
            MemoryCopy copy = new MemoryCopy();
            try (StorageNode node = StorageNode.start(undecided, copy)) {
                node.publish("own", "of the schema of Pharos");

                // A dump of Nacos 3.3 arrives while the node runs.
                server.run("nacos", "CREATE TABLE ai_resource_task (id int)");
                insert(server, "secret", "public", "ann", "password");
                awaitClosed(node);
                assertThat(node.configs().configs()).hasSize(1);
            }

            assertThatThrownBy(() -> StorageNode.start(undecided, copy).close())
                    .as("a node that has used these tables")
                    .hasMessageContainingAll("logins-undecided", line);
            assertThatThrownBy(() -> StorageNode.start(undecided).close())
                    .as("a new node, after another node has used these tables")
                    .hasMessageContaining(line);
            Cli.Result checked = check(server);
            assertThat(checked.status()).isEqualTo(1);
            assertThat(checked.text()).contains("stops, because", line);

            server.kill();
            try (StorageNode node = StorageNode.start(undecided, copy)) {
                server.restart();
                awaitClosed(node);
            }
            try (StorageNode node = StorageNode.start(decided, copy)) {
                assertThat(node.text("secret")).isEqualTo("password");
            }
        }
    }

    private static void awaitClosed(StorageNode node) {
        await().untilAsserted(
                        () ->
                                assertThat(
                                                node.log()
                                                        .whyUnreadable()
                                                        .map(Fault::message)
                                                        .orElse(""))
                                        .contains("nacos.core.auth.enabled=true"));
        assertThat(node.findings().now()).anyMatch(one -> one.name().equals("logins-undecided"));
    }

    private static StorageSettings withoutDecision(StorageSettings other) {
        return new StorageSettings(
                other.databases(),
                other.pool(),
                other.writeTimeout(),
                other.waitingMax(),
                other.waitingBytesMax(),
                other.poll(),
                other.catchUpTime(),
                true);
    }

    /** Projects copy rows from a running Nacos 3 into their dumps, with the author of a twin. */
    @ParameterizedTest
    @MethodSource(DatabaseKind.OF_THIS_RUN)
    void servesATwinUnlessSomethingShowsADeletion(DatabaseKind kind) throws Exception {
        try (DatabaseServer server = kind.start(folder.resolve("db"))) {
            StorageSettings settings = StorageNode.settings(server, DatabaseServer.USER);
            for (String tenantOfOthers : List.of("", "public")) {
                NacosDatabase.create(server);
                mixCollations(kind, server);
                insert(server, "other", tenantOfOthers, "ann", "old");
                for (String name : List.of("changed", "removed", "reloaded", "deleted")) {
                    insert(server, name, "", TWIN, "old");
                }
                insertGray(server, "other", "", TWIN, "beta");
                insertDeletion(server, "reloaded", "");
                insertDeletion(server, "deleted", "public");
                assertThat(check(server).text())
                        .containsPattern("without its original in config_info +1 +public/g/deleted")
                        .doesNotContain("DELETE");
                try (StorageNode node = StorageNode.start(settings)) {
                    changesTwins(server, node);
                }
                try (StorageNode node = StorageNode.start(settings)) {
                    assertThat(node.text("changed")).isEqualTo("new");
                    assertThat(node.text("reloaded")).isEqualTo("old");
                    assertThat(node.view("removed")).isEmpty();
                    assertThat(node.view("deleted")).as("after the purge").isEmpty();
                }
            }
        }
    }

    @ParameterizedTest
    @MethodSource(DatabaseKind.OF_THIS_RUN)
    void reportsNoLossIfOnlyAPermanentHistoryRowIsLeft(DatabaseKind kind) {
        try (DatabaseServer server = kind.start(folder.resolve("db"))) {
            NacosDatabase.create(server);
            insert(server, "deleted", "", TWIN, "old");
            insertDeletion(server, "deleted", "public");
            try (NodeProcess node =
                    NodeProcess.start(folder.resolve("node"), NacosDatabase.flags(server))) {
                node.curl().publishUntilAccepted("g", "a", "kept");
                node.stop();
                server.run("nacos", "DELETE FROM his_config_info WHERE data_id = 'a'");

                node.restart();

                node.curl().publishUntilAccepted("g", "b", "new");
                String data = "--data=" + node.folder().resolve("data");
                String findings =
                        await().until(
                                        () -> Cli.run("doctor", data).text(),
                                        seen -> seen.contains("rows-left-over"));
                assertThat(findings).doesNotContain("changes-lost");
            }
        }
    }

    private static void changesTwins(DatabaseServer server, StorageNode node) throws Exception {
        assertThat(node.text("changed")).isEqualTo("old");
        assertThat(node.view("other").orElseThrow().grays()).hasSize(1);
        assertThat(node.view("deleted")).isEmpty();
        String md5 = ConfigContent.of("old", "", "").md5();
        assertThat(node.run(StorageNode.publicationIf("changed", "new", md5)))
                .isInstanceOf(ConfigOutcome.Done.class);
        node.run(new ConfigCommand.Remove(StorageNode.key("removed"), new Author("ann", ""), 1));
        assertThat(node.view("removed")).isEmpty();

        node.run(
                new ConfigCommand.PurgeHistory(
                        System.currentTimeMillis() - Duration.ofDays(1).toMillis(), 100, 0));
        await().until(
                        () -> server.rows("nacos", "SELECT data_id FROM his_config_info"),
                        rows -> !rows.contains(List.of("reloaded")));
        assertThat(
                        server.rows(
                                "nacos",
                                "SELECT content FROM his_config_info WHERE data_id = 'removed'"))
                .containsExactly(List.of("old"));
    }

    /** Gives the tables collations that MySQL cannot compare, as the dumps of some projects do. */
    private static void mixCollations(DatabaseKind kind, DatabaseServer server) {
        if (kind != DatabaseKind.POSTGRESQL) {
            String change = "ALTER TABLE %s CONVERT TO CHARACTER SET utf8mb4 COLLATE utf8mb4_%s_ci";
            server.run("nacos", change.formatted("config_info", "unicode_520"));
            server.run("nacos", change.formatted("config_info_gray", "general"));
            server.run("nacos", change.formatted("his_config_info", "unicode"));
            server.run("nacos", change.formatted("tenant_info", "general"));
        }
    }

    /** Writes what remains after Nacos 3.3 has deleted, edited and stopped things. */
    private static void fill(DatabaseServer server) {
        server.run(
                "nacos",
                """
                CREATE TABLE ai_resource_task (id int);
                DROP TABLE IF EXISTS ai_resource;
                CREATE TABLE ai_resource (name varchar(99), type varchar(32), meta_version int);
                INSERT INTO ai_resource VALUES
                    ('planner', 'agent', 1), ('writer', 'agent', 1), ('pdf', 'skill', 1),
                    ('maps', 'mcp', 1);
                CREATE TABLE config_info_beta (
                    id int PRIMARY KEY, data_id varchar(255), group_id varchar(128),
                    tenant_id varchar(128), app_name varchar(128), content text, md5 varchar(32),
                    beta_ips text, src_user text, src_ip varchar(50),
                    gmt_create timestamp DEFAULT NOW(), gmt_modified timestamp DEFAULT NOW());
                INSERT INTO config_info_beta (id, data_id, group_id, tenant_id, content, beta_ips)
                VALUES (1, 'edited', 'g', '', 'gray', '10.0.0.1'),
                       (2, 'live', 'g', '', 'gray', '10.0.0.1')
                """);
        insert(server, "twin", "", TWIN, "old");
        insert(server, "of-nacos-2", "", "ann", "old");
        insert(server, "edited", "", TWIN, "old");
        insert(server, "edited", "public", "ann", "new");
        insert(server, "live", "", "ann", "old");
        insert(server, "live", "public", TWIN, "old");
        insert(server, "deleted", "", TWIN, "old");
        insertDeletion(server, "deleted", "public");
        insertGray(server, "edited", "", TWIN, "beta");
        insertGray(server, "of-nacos-2", "", "ann", "beta");
        insertGray(server, "live", "public", "ann", "beta");
        insertGray(server, "live", "public", "ann", "plugin");
    }

    private static void insert(
            DatabaseServer server, String dataId, String tenant, String user, String content) {
        server.run(
                "nacos",
                """
                INSERT INTO config_info (data_id, group_id, tenant_id, src_user, content, c_desc,
                    encrypted_data_key, gmt_create, gmt_modified)
                VALUES ('%s', 'g', '%s', '%s', '%s', 'described', '', NOW(), NOW())
                """
                        .formatted(dataId, tenant, user, content));
    }

    private static void insertDeletion(DatabaseServer server, String dataId, String tenant) {
        server.run(
                "nacos",
                """
                INSERT INTO his_config_info (id, data_id, group_id, tenant_id, content, op_type,
                    encrypted_data_key, gmt_modified)
                VALUES (0, '%s', 'g', '%s', 'old', 'D', '', '2020-01-01 00:00:00')
                """
                        .formatted(dataId, tenant));
    }

    private static void insertGray(
            DatabaseServer server, String dataId, String tenant, String user, String type) {
        server.run(
                "nacos",
                """
                INSERT INTO config_info_gray (data_id, group_id, tenant_id, src_user, gray_name,
                    gray_rule, content, encrypted_data_key, gmt_create, gmt_modified)
                VALUES ('%s', 'g', '%s', '%s', '%4$s', '{"type":"%4$s","expr":"10.0.0.1"}',
                    'gray', '', NOW(), NOW())
                """
                        .formatted(dataId, tenant, user, type));
    }

    private Cli.Result check(DatabaseServer server, String... flags) throws IOException {
        Path conf = Files.writeString(folder.resolve("settings"), NacosDatabase.properties(server));
        return Cli.run(
                Stream.concat(
                                Stream.of("migrate", "check", "--conf", conf.toString()),
                                Stream.of(flags))
                        .toArray(String[]::new));
    }

    private static List<String> statements(String text) {
        return Pattern.compile("UPDATE \\w+ SET .*? IN \\([^)]*\\)")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private void namesWhatIsNotServed(DatabaseServer server) throws IOException {
        Cli.Result found = check(server);
        assertThat(found.status()).as(found.text()).isEqualTo(1);
        assertThat(found.text())
                .containsPattern("TABLES OF +Nacos 3.3")
                .containsPattern("without its original in config_info +2 +public/g/deleted")
                .containsPattern("without its original in config_info_gray +1 +public/g/edited")
                .containsPattern("unknown rule +1 +public/g/live")
                .containsPattern("agent in ai_resource +2 +planner")
                .containsPattern("skill in ai_resource +1 +pdf")
                .doesNotContain("maps")
                .containsPattern("stops, because .*nacos.core.auth.enabled=true");
    }

    /** A row with a normal author stays served, because only the history speaks against it. */
    private static void reportsADeletionBesidePharos(DatabaseServer server, StorageNode node) {
        insert(server, "by-sql", "", "ann", "kept");
        server.run(
                "nacos",
                """
                DELETE FROM config_info_gray WHERE tenant_id = '';
                DELETE FROM config_info
                WHERE data_id IN ('live', 'edited') AND tenant_id = 'public'
                """);
        insertDeletion(server, "live", "public");
        await().untilAsserted(
                        () ->
                                assertThat(node.findings().now())
                                        .anyMatch(
                                                one ->
                                                        one.name().equals("rows-left-over")
                                                                && one.place()
                                                                        .equals("config_info")));
        await().until(() -> node.view("edited"), seen -> seen.isEmpty());

        node.findings()
                .now()
                .forEach(one -> statements(one.remedy()).forEach(sql -> server.run("nacos", sql)));
        String unnamed = "SELECT data_id FROM config_info WHERE tenant_id = '' AND group_id ";
        assertThat(server.rows("nacos", unnamed + "= 'g'"))
                .containsExactlyInAnyOrder(List.of("deleted"), List.of("by-sql"));
        assertThat(server.rows("nacos", unnamed + "= ''").toString())
                .as("no advice deletes a content")
                .contains(":g:of-nacos-2", ":g:twin", ":g:live", ":g:edited");
        await().untilAsserted(
                        () ->
                                assertThat(node.findings().now())
                                        .noneMatch(one -> one.name().equals("rows-left-over")));
    }

    /** A backup can carry that author into tables in which the public namespace has one row. */
    private static void keepsAConfigurationWithTheAuthorOfATwin(
            DatabaseServer server, StorageSettings settings) throws Exception {
        NacosDatabase.create(server);
        ConfigState backup = new ConfigState();
        backup.apply(
                new ConfigCommand.Publish(
                        StorageNode.key("a"),
                        ConfigContent.of("kept", "text", ""),
                        ConfigMetadata.NONE,
                        Optional.empty(),
                        Optional.empty(),
                        new Author(TWIN, ""),
                        1));
        StorageNode.startWith(settings, backup.snapshot()).close();
        try (StorageNode node = StorageNode.start(settings)) {
            assertThat(node.text("a")).isEqualTo("kept");
        }
    }
}
