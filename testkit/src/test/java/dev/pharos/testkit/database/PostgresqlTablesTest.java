package dev.pharos.testkit.database;

import static dev.pharos.testkit.database.StorageNode.key;
import static dev.pharos.testkit.database.StorageNode.publication;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.access.AccessCommand;
import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.User;
import dev.pharos.core.config.Author;
import dev.pharos.core.config.Capacity;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.service.review.ChangePlanner;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.store.NacosAccounts;
import dev.pharos.server.storage.CommonAccounts;
import dev.pharos.server.storage.connection.Connector;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.tables.TableComparison;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.EmbeddedNode;
import dev.pharos.testkit.machine.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests a node on the PostgreSQL tables of Nacos and its plugins, also with unusual rows. */
final class PostgresqlTablesTest {

    private static final Author FAR = new Author("ann", "2001:db8:1111:2222:3333:4444:5555:6666");
    private static final Path SCHEMA = Path.of("..", "conf", "postgresql-schema.sql");
    private static final Optional<GrayRelease.Rule> BETA =
            Optional.of(new GrayRelease.AddressRule("10.0.0.9"));
    private static final Namespace DEV = new Namespace("dev");

    @AutoClose private static PostgreSql server;

    @TempDir private Path folder;

    /** The ways in which a column gets its values from a sequence. */
    enum IdColumn {
        SERIAL(""),
        IDENTITY(
                """
                DROP SEQUENCE config_info_id_seq CASCADE;
                ALTER TABLE config_info ALTER id ADD GENERATED ALWAYS AS IDENTITY
                """),
        NOT_OWNED("ALTER SEQUENCE config_info_id_seq OWNED BY NONE");

        private final String statements;

        IdColumn(String statements) {
            this.statements = statements;
        }
    }

    /** The tests write accounts directly, so they need no baseline for a synchronization. */
    private static final class NoBaseline implements CommonAccounts {
        @Override
        public void save(AccessView accounts) {
            throw new UnsupportedOperationException();
        }

        @Override
        public AccessView load() {
            throw new UnsupportedOperationException();
        }
    }

    @BeforeAll
    static void startServer(@TempDir Path logs) {
        server = PostgreSql.start(logs);
    }

    @BeforeEach
    void createDatabase() {
        server.recreate("nacos");
    }

    @Test
    void seesNoExternalChangeFromAnotherTimeZone() throws Exception {
        sql(Files.readString(SCHEMA));
        var connector =
                new Connector(StorageNode.settings(server, DatabaseServer.USER).databases());
        try (StorageNode node = node();
                Session session = connector.open()) {
            node.publish("a", "1");
            for (String zone : List.of("Asia/Kathmandu", "America/New_York")) {
                session.update("SET LOCAL TIME ZONE '" + zone + "'");
                assertThat(hasChanges(session, node)).as(zone).isFalse();
            }
            for (String edit :
                    List.of("gmt_modified = gmt_modified + INTERVAL '1' SECOND", "c_use = 'new'")) {
                session.update("UPDATE config_info SET " + edit);
                assertThat(hasChanges(session, node)).as(edit).isTrue();
            }
        }
    }

    private static boolean hasChanges(Session session, StorageNode node) throws Exception {
        var state = node.configs().snapshot().toCompletableFuture().join();
        var differences =
                new TableComparison(session, TableComparison.Depth.MD5).with(state, Set.of());
        session.rollback();
        return differences.hasChanges();
    }

    @ParameterizedTest
    @EnumSource
    void reloadsCapacitiesAndNamespaces(PostgresqlTables schema) throws Exception {
        sql(schema.statements());
        Namespace gone = new Namespace("gone");
        try (StorageNode node = node()) {
            for (Capacity.Kind kind : Capacity.Kind.values()) {
                succeed(node, limit(kind, 5));
                succeed(node, limit(kind, 7));
            }
            for (Namespace namespace : List.of(DEV, gone, new Namespace("kept"))) {
                succeed(node, new ConfigCommand.CreateNamespace(namespace, "name", "", 1));
            }
            succeed(node, new ConfigCommand.UpdateNamespace(DEV, "开发", "marked", true, 1));
            succeed(node, new ConfigCommand.RemoveNamespace(gone, 1));

            try (StorageNode reloaded = node()) {
                assertThat(reloaded.configs().namespaces())
                        .hasSize(2)
                        .isEqualTo(node.configs().namespaces())
                        .filteredOn(NamespaceDefinition::removed)
                        .extracting(NamespaceDefinition::name)
                        .containsExactly("开发");
                for (Capacity.Kind kind : Capacity.Kind.values()) {
                    assertThat(reloaded.configs().capacity(new Capacity.Scope(kind, "dev")))
                            .isEqualTo(new Capacity(7, 100, 2, 3));
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void purgesTheHistoryAndTheChangeLog(PostgresqlTables schema) throws Exception {
        sql(schema.statements());
        try (StorageNode node = node()) {
            node.publish("a", "first");
            node.publish("a", "second");
            sql("UPDATE his_config_info SET gmt_modified = '2020-01-01' WHERE op_type = 'I'");
            sql("UPDATE pharos_change SET gmt_create = '2020-01-01'");
            long now = System.currentTimeMillis();

            succeed(node, new ConfigCommand.PurgeHistory(now - 3_600_000, 100, now));

            await().until(
                            () -> column("SELECT revision FROM pharos_change").size(),
                            seen -> seen == 1);
        }
        try (StorageNode node = node()) {
            assertThat(node.configs().history(key("a")))
                    .extracting(row -> String.valueOf(row.operation().letter()))
                    .containsExactly("U");
        }
    }

    @ParameterizedTest
    @EnumSource
    void writesTheOtherAccountsIfOneIsRefused(PostgresqlTables schema) throws Exception {
        sql(schema.statements());
        try (StorageNode node = node();
                NacosAccounts.Exchange tables = accounts(node)) {
            var grant = new AccessCommand.GrantRole("dev", "ann", FAR, 1);
            assertThat(tables.write(createUser("ann"))).isEmpty();
            assertThat(tables.write(createUser("x".repeat(51))).orElseThrow()).contains("too long");
            assertThat(tables.write(createUser("x\0")).orElseThrow()).contains("NUL");
            assertThat(tables.write(grant)).isEmpty();
            assertThat(tables.write(grant).orElseThrow()).contains("duplicate");
            assertThat(tables.write(createUser("bob"))).isEmpty();
            tables.commit();
        }
        assertThat(column("SELECT username FROM users WHERE enabled AND username <> 'nacos'"))
                .containsExactlyInAnyOrder("ann", "bob");
        assertThat(column("SELECT role FROM roles WHERE username = 'ann'")).containsExactly("dev");
    }

    @ParameterizedTest
    @EnumSource(names = {"PLUGIN_2023", "PLUGIN_3_1"})
    void refusesTheKnownPasswordThatASchemaCreates(PostgresqlTables schema) throws Exception {
        sql(schema.statements());
        List<String> before = column("SELECT password FROM users");
        Map<String, String> settings =
                Map.of(
                        "spring.sql.init.platform",
                        "postgresql",
                        "nacos.core.auth.enabled",
                        "true",
                        "db.num",
                        "1",
                        "db.url.0",
                        url(),
                        "db.user",
                        DatabaseServer.USER,
                        "db.password",
                        DatabaseServer.PASSWORD);
        try (EmbeddedNode node = EmbeddedNode.start(folder, FreePorts.forNode(), settings);
                Curl curl = new Curl(node.address())) {
            await().until(
                            () -> curl.send("GET", "/actuator/health").body(),
                            health -> health.contains("default-password"));
            var login =
                    curl.send("POST", "/v1/auth/login", "username", "nacos", "password", "nacos");
            assertThat(login.statusCode()).isEqualTo(403);
        }
        assertThat(column("SELECT password FROM users")).isEqualTo(before);
    }

    @Test
    void treatsDuplicateUsersAsOneUser() throws Exception {
        sql(PostgresqlTables.OFFICIAL.statements());
        sql(
                """
                INSERT INTO users VALUES ('ann', 'a', TRUE), ('ann', 'c', TRUE), ('ann', 'b', TRUE),
                    ('bob', 'x', TRUE), ('bob', 'x', TRUE)
                """);
        assertThat(migrateCheck()).containsPattern("duplicate users +1 +ann");

        try (StorageNode node = node();
                NacosAccounts.Exchange tables = accounts(node)) {
            assertThat(tables.read().orElseThrow().users())
                    .extracting(User::passwordHash)
                    .containsExactly("c", "x");
            tables.write(new AccessCommand.ChangePassword("ann", "new", FAR, 1));
            tables.write(new AccessCommand.RemoveUser("bob", FAR, 1));
            tables.commit();
        }
        assertThat(column("SELECT password FROM users")).containsExactly("new", "new", "new");
    }

    @ParameterizedTest
    @EnumSource
    void servesTheNewestDuplicateAndChangesAllDuplicates(PostgresqlTables schema) throws Exception {
        sql(schema.statements());
        insertDuplicates("config_info", "type", "'text'");
        assertThat(migrateCheck())
                .containsPattern("namespace NULL +2 +public/g/a")
                .containsPattern("duplicates +2 +public/g/a");

        try (StorageNode node = node()) {
            assertThat(node.text("a")).isEqualTo("newest");
            node.publish("a", "x");
            assertThat(column("SELECT content FROM config_info")).containsExactly("x", "x", "x");
            succeed(node, new ConfigCommand.Remove(key("a"), FAR, 1));
        }
        assertThat(column("SELECT id FROM config_info")).isEmpty();
        assertThat(column("SELECT tenant_id FROM his_config_info")).containsExactly("", "");
    }

    @ParameterizedTest
    @EnumSource
    void changesAllDuplicatesOfAGrayRelease(PostgresqlTables schema) throws Exception {
        sql(schema.statements());
        String table = schema.hasGray() ? "config_info_gray" : "config_info_beta";
        if (schema.hasGray()) {
            insertDuplicates(
                    table,
                    "gray_name, gray_rule",
                    "'beta', '{\"type\":\"beta\",\"version\":\"1.0.0\",\"expr\":\"10.0.0.9\"}'");
        } else {
            insertDuplicates(table, "beta_ips", "'10.0.0.9'");
        }
        assertThat(migrateCheck()).containsPattern("NULL in " + table + " +2 +public/g/a");

        try (StorageNode node = node()) {
            assertThat(node.text("a")).isEqualTo("newest");
            succeed(node, publish(key("a"), "x", BETA));
            assertThat(column("SELECT content FROM " + table)).containsExactly("x", "x", "x");
            succeed(node, new ConfigCommand.RemoveGray(key("a"), "beta", FAR, 1));
        }
        assertThat(column("SELECT id FROM " + table)).isEmpty();
    }

    /** Inserts three rows for one key. The newest row has neither the lowest nor the highest id. */
    private static void insertDuplicates(String table, String columns, String values) {
        sql(
                """
                INSERT INTO %s (data_id, group_id, tenant_id, content, encrypted_data_key,
                    gmt_create, gmt_modified, %s)
                SELECT 'a', 'g', tenant, content, '', day::date, day::date, %s
                FROM (VALUES (NULL, 'oldest', '2020-01-01'), (NULL, 'newest', '2022-01-01'),
                    ('', 'older', '2021-01-01')) AS versions (tenant, content, day)
                """
                        .formatted(table, columns, values));
    }

    @ParameterizedTest
    @CsvSource({"SERIAL, 1", "SERIAL, 9000000000", "IDENTITY, 50", "NOT_OWNED, 50"})
    void advancesASequenceThatLagsAtTheStart(IdColumn ids, long highest) throws Exception {
        sql(PostgresqlTables.PLUGIN_3_1.statements() + ids.statements);
        importRows(highest, highest);
        assertThat(migrateCheck())
                .containsPattern("sequence behind its table +1 +\\S*config_info_id_seq")
                .contains("his_config_info_nid_seq");

        try (StorageNode node = node()) {
            node.publish("a", "one");
            node.publish("a", "two");
        }
        assertThat(column("SELECT content FROM config_info ORDER BY id"))
                .containsExactly("imported", "two");
        assertThat(column("SELECT content FROM his_config_info ORDER BY nid"))
                .containsExactly("imported", "one", "one");
        assertThat(migrateCheck()).doesNotContain("sequence behind");
    }

    @ParameterizedTest
    @EnumSource
    void advancesASequenceThatFallsBehindWhileTheNodeRuns(IdColumn ids) throws Exception {
        sql(PostgresqlTables.PIG_MESH.statements() + ids.statements);
        try (StorageNode node = node()) {
            node.publish("a", "before");
            long last = Long.parseLong(column("SELECT id FROM config_info").getFirst());
            importRows(last + 1, last + 20);
            node.publish("b", "after");
        }
        assertThat(column("SELECT content FROM config_info ORDER BY id"))
                .hasSize(22)
                .endsWith("after");
    }

    /** Inserts configurations and history entries with their ids, as a migration tool does. */
    private static void importRows(long firstId, long lastId) {
        sql(
                """
                INSERT INTO config_info (id, data_id, group_id, content) OVERRIDING SYSTEM VALUE
                SELECT n, 'd' || n, 'g', 'imported' FROM generate_series(%s, %s) n;
                INSERT INTO his_config_info (nid, id, data_id, group_id, content, op_type)
                SELECT id, 0, data_id, 'g', content, 'I' FROM config_info WHERE content = 'imported'
                """
                        .formatted(firstId, lastId));
    }

    @ParameterizedTest
    @EnumSource
    void namesTheColumnOfARefusedValueAndWritesTheOthers(PostgresqlTables schema) throws Exception {
        sql(schema.statements());
        List<ConfigCommand> commands = new ArrayList<>();
        IntStream.range(0, 10).forEach(i -> commands.add(publication("d" + i, "🦊")));
        commands.add(4, publication("nul", "a\0b"));
        commands.add(8, publication("d".repeat(256), "x"));

        try (StorageNode node = node()) {
            var replies =
                    commands.stream().map(command -> submitUntilKnown(node, command)).toList();

            assertThat(replies.stream().flatMap(reply -> reply.join().refusal().stream()))
                    .extracting(Fault::message)
                    .satisfiesExactly(
                            message -> assertThat(message).contains("NUL", "config_info.content"),
                            message ->
                                    assertThat(message)
                                            .contains("too long", "config_info.data_id"));
        }
        assertThat(column("SELECT content FROM config_info")).hasSize(10).containsOnly("🦊");
    }

    /** Repeats a command whose outcome is unknown because the machine is busy. */
    private static CompletableFuture<ConfigOutcome> submitUntilKnown(
            StorageNode node, ConfigCommand command) {
        return node.submit(command)
                .exceptionallyCompose(
                        failure ->
                                StageFailures.is(Fault.OutcomeUnknown.class, failure)
                                        ? submitUntilKnown(node, command)
                                        : CompletableFuture.failedFuture(failure));
    }

    @ParameterizedTest
    @EnumSource
    void shortensAnAddressThatDoesNotFitItsColumn(PostgresqlTables schema) throws Exception {
        sql(schema.statements());
        try (StorageNode node = node()) {
            succeed(node, publish(key("a"), "formal", Optional.empty()));
            succeed(node, publish(key("a"), "beta", BETA));
        }
        assertThat(
                        column(
                                "SELECT src_ip FROM config_info UNION SELECT src_ip FROM"
                                        + " his_config_info"))
                .containsExactly(schema.hasOldColumns() ? "2001:db8:1111:222..." : FAR.ip());
    }

    /** The rows need more than the 65,535 parameters that the driver allows in one statement. */
    @Test
    @Tag("all")
    void writesTheLargestChangeSet() throws Exception {
        sql(PostgresqlTables.OFFICIAL.statements());
        List<ConfigKey> keys =
                IntStream.range(0, ChangePlanner.CHANGES_MAX).mapToObj(i -> key("d" + i)).toList();
        try (StorageNode node = node()) {
            for (String text : List.of("inserted", "updated")) {
                succeed(
                        node,
                        changeSet(keys.stream().map(key -> publish(key, text, Optional.empty()))));
                assertThat(column("SELECT content FROM config_info"))
                        .hasSameSizeAs(keys)
                        .containsOnly(text);
            }
            succeed(
                    node,
                    changeSet(keys.stream().map(key -> new ConfigCommand.Remove(key, FAR, 1))));
        }
        assertThat(column("SELECT id FROM config_info")).isEmpty();
        assertThat(column("SELECT DISTINCT history_id FROM pharos_change"))
                .hasSize(3 * keys.size());
    }

    @Test
    void theSchemaFileMeetsTheTenantCheckOfNacos() {
        server.runFile("nacos", SCHEMA);
        String required =
                """
                SELECT table_name FROM information_schema.columns WHERE column_name = 'tenant_id'
                AND is_nullable = 'NO' AND column_default = $$''::character varying$$
                """;

        assertThat(column(required))
                .contains(
                        "config_info",
                        "config_info_gray",
                        "config_tags_relation",
                        "his_config_info");
    }

    @Test
    void theSchemaFileChangesNothingWhenItRunsTwice() throws IOException {
        Path file = server.addFile("schema.sql", Files.readString(SCHEMA));
        // Without ON_ERROR_STOP, psql tries every statement of the file.
        String[] arguments = {"--port=" + server.port(), "--file=" + file, "nacos"};
        server.runProgram("psql", arguments);
        importRows(1, 1);
        String relations = "SELECT oid FROM pg_class ORDER BY oid";
        List<String> before = column(relations);

        server.runProgram("psql", arguments);

        assertThat(column(relations)).isEqualTo(before);
        assertThat(column("SELECT content FROM config_info")).containsExactly("imported");
    }

    /** Returns a URL with long timeouts, so that a busy machine does not end a query. */
    private static String url() {
        return server.url("nacos") + "&connectTimeout=60&socketTimeout=60";
    }

    private static StorageNode node() throws IOException {
        return StorageNode.start(StorageNode.settings(DatabaseServer.USER, url()));
    }

    private static NacosAccounts.Exchange accounts(StorageNode node) throws IOException {
        return node.log().accounts(new NoBaseline()).open().orElseThrow();
    }

    private static void succeed(StorageNode node, ConfigCommand command) throws Exception {
        assertThat(node.run(command).refusal()).isEmpty();
    }

    private static ConfigCommand.Step publish(
            ConfigKey key, String text, Optional<GrayRelease.Rule> gray) {
        return new ConfigCommand.Publish(
                key,
                ConfigContent.of(text, "text", ""),
                ConfigMetadata.NONE,
                gray,
                Optional.empty(),
                FAR,
                1);
    }

    private static ConfigCommand changeSet(Stream<ConfigCommand.Step> steps) {
        return new ConfigCommand.ChangeSet(new TreeMap<>(), steps.toList(), 0, 1);
    }

    private static ConfigCommand limit(Capacity.Kind kind, int quota) {
        return new ConfigCommand.LimitCapacity(
                new Capacity.Scope(kind, "dev"),
                new Capacity.Update(
                        Optional.of(quota), Optional.of(100), Optional.of(2), Optional.of(3)),
                1);
    }

    private static AccessCommand createUser(String name) {
        return new AccessCommand.CreateUser(name, "hash", FAR, 1);
    }

    private String migrateCheck() throws IOException {
        Path conf =
                Files.writeString(
                        folder.resolve("application.properties"),
                        NacosDatabase.properties(server).replace(server.url("nacos"), url()));
        Cli.Result result =
                Cli.run("migrate", "check", "--conf", conf.toString(), "--port", "20848");
        assertThat(result.status()).as(result.text()).isZero();
        return result.text();
    }

    private static void sql(String statements) {
        server.run("nacos", statements);
    }

    private static List<String> column(String query) {
        return server.rows("nacos", query).stream().map(List::getFirst).toList();
    }
}
