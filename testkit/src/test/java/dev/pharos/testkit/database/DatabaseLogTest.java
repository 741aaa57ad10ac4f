package dev.pharos.testkit.database;

import static dev.pharos.testkit.database.StorageNode.key;
import static dev.pharos.testkit.database.StorageNode.publication;
import static dev.pharos.testkit.database.StorageNode.publicationIf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.config.ConfigReader;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.spi.log.CommitHandler;
import dev.pharos.server.storage.DatabasePeers;
import dev.pharos.server.storage.StorageSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Two nodes on one database. */
@ParameterizedClass
@MethodSource(DatabaseKind.OF_THIS_RUN)
@SuppressWarnings("NullAway.Init") // JUnit sets the fields for each database.
final class DatabaseLogTest {
    private static final Author ANN = new Author("ann", "10.0.0.1");
    private static DatabaseServer server;

    private final DatabaseKind kind;

    DatabaseLogTest(DatabaseKind kind) {
        this.kind = kind;
    }

    @BeforeParameterizedClassInvocation
    static void startServer(DatabaseKind kind, @TempDir Path folder) {
        server = kind.start(folder);
    }

    @AfterParameterizedClassInvocation
    static void stopServer() {
        if (server != null) { // null if the machine lacks the database
            server.close();
        }
    }

    @BeforeEach
    void createDatabase() {
        NacosDatabase.create(server);
    }

    private static StorageNode node() throws Exception {
        return StorageNode.start(StorageNode.settings(server, DatabaseServer.USER));
    }

    @Test
    void writesTheTablesOfNacosAndTellsOtherNodes() throws Exception {
        try (StorageNode one = node();
                StorageNode two = node()) {
            assertThat(one.run(publication("a", "first"))).isEqualTo(new ConfigOutcome.Done(1));
            assertThat(one.text("a")).isEqualTo("first");
            two.awaitText("a", "first");
            assertThat(two.run(publication("a", "second"))).isEqualTo(new ConfigOutcome.Done(2));
            one.awaitText("a", "second");
            assertThat(one.view("a")).isEqualTo(two.view("a"));
            assertThat(one.configs().history(key("a"))).isEqualTo(two.configs().history(key("a")));
        }
        assertThat(
                        server.rows(
                                "nacos",
                                "SELECT data_id, group_id, tenant_id, content, type, src_user,"
                                        + " src_ip, app_name FROM config_info"))
                .containsExactly(List.of("a", "g", "", "second", "yaml", "ann", "10.0.0.1", ""));
        assertThat(
                        server.rows(
                                "nacos",
                                "SELECT TRIM(op_type), content FROM his_config_info ORDER BY nid"))
                .containsExactly(List.of("I", "first"), List.of("U", "first"));
    }

    @Test
    void writesAllOfAChangeSetOrNothing() throws Exception {
        List<ConfigCommand.Step> many =
                IntStream.range(0, CommitHandler.APPLYING_MAX + 1)
                        .<ConfigCommand.Step>mapToObj(i -> publication("d" + i, "x"))
                        .toList();
        List<ConfigCommand.Step> unfit =
                List.of(publication("d0", "y"), publication("d".repeat(256), "y"));
        SortedMap<ConfigKey, String> absent = new TreeMap<>(Map.of(key("d0"), ""));
        try (StorageNode one = node();
                StorageNode two = node()) {
            assertThat(one.run(new ConfigCommand.ChangeSet(absent, unfit, 1, 0)).refusal())
                    .containsInstanceOf(Fault.FailedPrecondition.class);
            assertThat(one.run(new ConfigCommand.ChangeSet(absent, many, 1, 0)).refusal())
                    .isEmpty();
            assertThat(one.configs().configs()).hasSameSizeAs(many);
            assertThat(two.run(new ConfigCommand.ChangeSet(absent, many, 2, 0)).refusal())
                    .containsInstanceOf(Fault.Conflict.class);
            assertThat(two.configs().configs()).hasSameSizeAs(many);

            assertThat(two.run(new ConfigCommand.CancelPublication(1, 0)).refusal()).isPresent();
            assertThat(two.run(new ConfigCommand.CancelPublication(3, 0)).refusal()).isEmpty();
            assertThat(one.run(new ConfigCommand.ChangeSet(new TreeMap<>(), many, 3, 0)).refusal())
                    .containsInstanceOf(Fault.FailedPrecondition.class);
        }
        assertThat(server.rows("nacos", "SELECT DISTINCT TRIM(op_type) FROM his_config_info"))
                .containsExactly(List.of("I"));
    }

    /** A Nacos compares the addresses as text, and finds no client. */
    @Test
    void storesAPercentageAsAnAddress() throws Exception {
        try (StorageNode one = node()) {
            one.run(
                    publish(
                            "a",
                            "x",
                            ConfigMetadata.NONE,
                            Optional.of(new GrayRelease.AddressRule("10%"))));
        }
        assertThat(
                        server.rows("nacos", "SELECT gray_rule FROM config_info_gray")
                                .getFirst()
                                .getFirst())
                .contains("\"type\":\"beta\"", "\"expr\":\"10%\"");
    }

    @Test
    void readsTheSameStateAfterARestart() throws Exception {
        ConfigMetadata metadata =
                new ConfigMetadata(
                        Optional.of("shop"),
                        Optional.of(List.of("one", "two")),
                        Optional.of("d"),
                        Optional.of("u"),
                        Optional.of("e"),
                        Optional.of("s"));
        GrayRelease.Rule beta = new GrayRelease.AddressRule("10.0.0.9,10.0.0.\"8");
        GrayRelease.Rule tag = new GrayRelease.TagRule("blue");
        try (StorageNode one = node()) {
            one.run(publish("a", "zwölf 🦊", metadata, Optional.empty()));
            one.run(publish("a", "for some", ConfigMetadata.NONE, Optional.of(beta)));
            one.run(publish("a", "for blue", ConfigMetadata.NONE, Optional.of(tag)));
            one.run(publish("b", "for some", ConfigMetadata.NONE, Optional.of(beta)));
            one.run(publication("gone", "x"));
            one.run(new ConfigCommand.Remove(key("gone"), ANN, 1));
            one.run(new ConfigCommand.RemoveGray(key("b"), beta.name(), ANN, 1));
            one.run(new ConfigCommand.CreateNamespace(new Namespace("n"), "N", "desc", 1));
            try (StorageNode two = node()) {
                assertThat(two.view("a").orElseThrow().grays())
                        .isEqualTo(one.view("a").orElseThrow().grays());
                assertThat(two.view("a").orElseThrow().formal())
                        .isEqualTo(one.view("a").orElseThrow().formal());
                assertThat(two.configs().configs()).hasSize(1);
                assertThat(two.configs().namespaces()).isEqualTo(one.configs().namespaces());
                assertThat(two.configs().history(key("gone")))
                        .extracting(row -> row.operation().letter() + row.type())
                        .containsExactly("Dyaml", "Iyaml");
                assertThat(two.text("a")).isEqualTo("for some");
                assertThat(
                                two.view("a")
                                        .orElseThrow()
                                        .select(ConfigReader.at("10.0.0.1"))
                                        .orElseThrow()
                                        .content()
                                        .text())
                        .isEqualTo("zwölf 🦊");
            }
        }
    }

    private static ConfigCommand publish(
            String dataId, String text, ConfigMetadata metadata, Optional<GrayRelease.Rule> gray) {
        return new ConfigCommand.Publish(
                key(dataId),
                ConfigContent.of(text, "yaml", ""),
                metadata,
                gray,
                Optional.empty(),
                ANN,
                1);
    }

    @Test
    void losesNoUpdateBetweenNodes() throws Exception {
        try (StorageNode one = node();
                StorageNode two = node()) {
            one.run(publication("count", "0"));
            two.awaitText("count", "0");
            List<CompletableFuture<Void>> writers = new ArrayList<>();
            for (StorageNode node : List.of(one, two, one, two)) {
                writers.add(CompletableFuture.runAsync(() -> countTo(node, 10)));
            }
            writers.forEach(CompletableFuture::join);
            one.awaitText("count", "40");
            two.awaitText("count", "40");
        }
    }

    @Test
    void hearsOfChangesWithoutAPoll() throws Exception {
        StorageSettings usual = StorageNode.settings(server, DatabaseServer.USER);
        StorageSettings rarely =
                new StorageSettings(
                        usual.databases(),
                        usual.pool(),
                        usual.writeTimeout(),
                        usual.waitingMax(),
                        usual.waitingBytesMax(),
                        Duration.ofHours(1),
                        StorageSettings.CATCH_UP_TIME,
                        false);
        try (StorageNode one = node();
                StorageNode two = StorageNode.start(rarely)) {
            DirectLink link = new DirectLink();
            var hints = new DatabasePeers(link, () -> List.of(new NodeId("two")), () -> 2, _ -> 0);
            two.log().exchange(hints);
            one.log()
                    .exchange(
                            new DatabasePeers(
                                    link.withoutHandlers(),
                                    hints.others(),
                                    hints.members(),
                                    hints.levelOf()));
            for (String text : List.of("first", "second")) {
                one.run(publication("a", text));
                two.awaitText("a", text);
            }
        }
    }

    private static void countTo(StorageNode node, int times) {
        for (int done = 0; done < times; ) {
            String before = node.text("count");
            String next = Integer.toString(Integer.parseInt(before) + 1);
            String md5 = ConfigContent.of(before, "text", "").md5();
            ConfigOutcome outcome = node.submit(publicationIf("count", next, md5)).join();
            done += outcome instanceof ConfigOutcome.Done ? 1 : 0;
        }
    }

    @Test
    void refusesABadRowWithoutItsNeighbours() throws Exception {
        assumeTrue(kind == DatabaseKind.MYSQL, "only MySQL has a character set for each column");
        server.run(
                "nacos",
                "ALTER TABLE config_info MODIFY content longtext CHARACTER SET utf8mb3 NOT NULL");
        try (StorageNode one = node()) {
            List<CompletableFuture<ConfigOutcome>> all = new ArrayList<>();
            for (int i = 0; i < 50; i++) {
                all.add(one.submit(publication("d" + i, i == 20 ? "🦊" : "plain")));
            }
            for (int i = 0; i < 50; i++) {
                assertThat(all.get(i).join())
                        .isInstanceOf(
                                i == 20 ? ConfigOutcome.Refused.class : ConfigOutcome.Done.class);
            }
            assertThat(all.get(20).join().toString()).contains("Incorrect string value");
            assertThat(one.configs().configs()).hasSize(49);
        }
        assertThat(server.rows("nacos", "SELECT COUNT(*) FROM his_config_info"))
                .containsExactly(List.of("49"));
    }

    /** Several masters give ids at a distance. */
    @Test
    void writesTheIdsOfNewRowsIntoTheChangeLog() throws Exception {
        server.run(
                "nacos",
                kind.choose(
                        "SET GLOBAL auto_increment_increment = 3",
                        "ALTER SEQUENCE config_info_id_seq INCREMENT 3"));
        try (StorageNode one = node()) {
            one.run(publication("d0", "first"));
            List<CompletableFuture<ConfigOutcome>> all = new ArrayList<>();
            for (int i = 0; i < 50; i++) {
                all.add(one.submit(publication("d" + i, "new")));
            }
            all.forEach(CompletableFuture::join);
        } finally {
            if (kind == DatabaseKind.MYSQL) {
                server.run("nacos", "SET GLOBAL auto_increment_increment = 1");
            }
        }
        assertThat(
                        server.rows(
                                "nacos",
                                "SELECT COUNT(*), COUNT(DISTINCT config_id) FROM pharos_change"
                                        + " JOIN config_info c ON c.id = config_id"
                                        + " JOIN his_config_info h ON h.nid = history_id"
                                        + " WHERE h.data_id = c.data_id"
                                        + " AND POSITION("
                                        + kind.choose("c.data_id", "c.data_id::bytea")
                                        + " IN command) > 0"))
                .containsExactly(List.of("51", "50"));
    }

    @Test
    void deletesOldHistoryOnAllNodesAndInTheDatabase() throws Exception {
        try (StorageNode one = node()) {
            one.run(publication("a", "first"));
            one.run(publication("a", "second"));
            server.run(
                    "nacos",
                    "UPDATE his_config_info SET gmt_modified = '2020-01-01' WHERE nid = 1;"
                            + "UPDATE pharos_change SET gmt_create = '2020-01-01'");
            try (StorageNode two = node()) {
                assertThat(two.configs().history(key("a"))).hasSize(2);
                long now = System.currentTimeMillis();
                one.run(new ConfigCommand.PurgeHistory(now - 3_600_000, 100, now));
                await().until(() -> two.configs().history(key("a")).size(), seen -> seen == 1);
                await().untilAsserted(
                                () -> {
                                    assertThat(count("his_config_info")).isEqualTo(1);
                                    assertThat(count("pharos_change")).isEqualTo(1);
                                });
                one.run(publication("a", "third"));
                two.awaitText("a", "third");
            }
        }
    }

    private static int count(String table) {
        return Integer.parseInt(
                server.rows("nacos", "SELECT COUNT(*) FROM " + table).getFirst().getFirst());
    }

    /** Nacos 2.5 creates the table of gray releases like this. */
    @Test
    void doesNotMixUpNamesThatAreEqualInATableWithoutCase() throws Exception {
        assumeTrue(kind == DatabaseKind.MYSQL, "only the tables in MySQL ignore case");
        server.run(
                "nacos",
                "ALTER TABLE config_info_gray CONVERT TO CHARACTER SET utf8mb4 COLLATE"
                        + " utf8mb4_general_ci; ALTER TABLE tenant_info CONVERT TO CHARACTER SET"
                        + " utf8mb4 COLLATE utf8mb4_general_ci");
        Namespace dev = new Namespace("dev");
        try (StorageNode node = node()) {
            node.run(beta("a"));
            assertThat(node.run(beta("A"))).isInstanceOf(ConfigOutcome.Refused.class);
            node.run(new ConfigCommand.CreateNamespace(dev, "d", "", 1));
            node.run(new ConfigCommand.RemoveNamespace(new Namespace("DEV"), 1));
        }
        try (StorageNode node = node()) {
            assertThat(node.view("a")).isPresent();
            assertThat(node.view("A")).isEmpty();
            assertThat(node.configs().namespaces())
                    .extracting(NamespaceDefinition::namespace)
                    .containsExactly(dev);
        }
    }

    private static ConfigCommand beta(String dataId) {
        return publish(
                dataId,
                "beta",
                ConfigMetadata.NONE,
                Optional.of(new GrayRelease.AddressRule("10.0.0.1")));
    }
}
