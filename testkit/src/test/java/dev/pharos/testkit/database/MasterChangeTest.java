package dev.pharos.testkit.database;

import static dev.pharos.testkit.database.StorageNode.publication;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.config.HistoryGap;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.storage.StorageSettings;
import dev.pharos.server.storage.tables.DatabaseHistoryStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node with the addresses of a master and of its replica, or with one address for both. */
final class MasterChangeTest {
    private static final Duration SOON = Duration.ofMinutes(1);

    private static final Duration PROMISED = Duration.ofSeconds(10);

    private MariaDb first;
    private MariaDb second;

    @BeforeEach
    void startServers(@TempDir Path folder) {
        ReplicatedPair pair = ReplicatedPair.start(DatabaseKind.MYSQL, folder);
        first = (MariaDb) pair.first();
        second = (MariaDb) pair.second();
        second.readOnly(true);
    }

    @AfterEach
    void stopServers() {
        first.close();
        second.close();
    }

    /** Returns settings in which the replica comes first. */
    private StorageSettings settings(String user) {
        StorageSettings one = StorageNode.settings(first, user);
        return new StorageSettings(
                List.of(
                        StorageNode.settings(second, user).databases().getFirst(),
                        one.databases().getFirst()),
                one.pool(),
                one.writeTimeout(),
                one.waitingMax(),
                one.waitingBytesMax(),
                StorageSettings.POLL,
                StorageNode.CATCH_UP_TIME,
                false);
    }

    private static void publish(StorageNode node, String dataId, String text) throws Exception {
        assertThat(node.run(publication(dataId, text))).isInstanceOf(ConfigOutcome.Done.class);
    }

    private static void awaitHeld(StorageNode node) {
        await().untilAsserted(
                        () ->
                                assertThat(node.findings().now())
                                        .extracting(Finding::name)
                                        .containsExactly("database-failover-held"));
    }

    private void awaitCopied(String text) {
        await("replication")
                .until(
                        () -> second.rows("nacos", "SELECT content FROM config_info"),
                        seen -> seen.contains(List.of(text)));
    }

    @Test
    void findsTheMasterAndFollowsItsChange() throws Exception {
        try (StorageNode node = StorageNode.start(settings(NacosDatabase.OPERATOR))) {
            publish(node, "a", "one");
            awaitCopied("one");
            second.promote();
            first.readOnly(true); // last: at no time the node finds no master
            publish(node, "a", "two"); // is not refused
            assertThat(node.text("a")).isEqualTo("two");
            assertThat(second.rows("nacos", "SELECT content FROM config_info"))
                    .containsExactly(List.of("two"));
            assertThat(node.findings().now())
                    .extracting(Finding::name)
                    .containsExactly("database-failed-over");
        }
    }

    private static StorageSettings behind(DatabaseProxy proxy) {
        return behind(proxy, "");
    }

    private static StorageSettings behind(DatabaseProxy proxy, String parameters) {
        String url = "jdbc:mysql://127.0.0.1:" + proxy.port() + "/nacos" + parameters;
        return new StorageSettings(
                List.of(
                        new StorageSettings.Database(
                                url, NacosDatabase.OPERATOR, MariaDb.PASSWORD)),
                Map.of(),
                SOON,
                4096,
                64 << 20,
                StorageSettings.POLL,
                StorageNode.CATCH_UP_TIME,
                false);
    }

    @Test
    void writesToTheNewMasterBehindOneAddress() throws Exception {
        try (DatabaseProxy proxy = DatabaseProxy.start(first.port());
                StorageNode node = StorageNode.start(behind(proxy));
                DatabaseHistoryStore history =
                        new DatabaseHistoryStore(behind(proxy), fault -> fault)) {
            node.log().keepInformed(history);
            publish(node, "a", "one");
            assertThat(history.load(1)).isPresent();
            awaitCopied("one");
            second.promote();
            proxy.switchTo(second.port());
            first.readOnly(true);

            publish(node, "a", "two"); // is not refused

            assertThat(second.rows("nacos", "SELECT content FROM config_info"))
                    .containsExactly(List.of("two"));
            assertThat(history.load(2)).isPresent();
        }
    }

    /** Each answer arrives in time, but the whole login outlasts the pool's wait of one second. */
    @Test
    void readsTheHistoryWhileANewConnectionIsSlow() throws Exception {
        try (StorageNode node =
                        StorageNode.start(StorageNode.settings(first, NacosDatabase.OPERATOR));
                DatabaseProxy proxy = DatabaseProxy.start(first.port());
                DatabaseHistoryStore history =
                        new DatabaseHistoryStore(
                                behind(proxy, "?connectTimeout=60000&socketTimeout=60000"),
                                fault -> fault)) {
            publish(node, "a", "one");
            assertThat(history.load(1)).isPresent();
            proxy.delayAnswers(Duration.ofMillis(400));

            history.reconnect(0);

            assertThat(history.load(1)).isPresent();
        }
    }

    /** The old master is read-only before the address leads elsewhere, or it stays writable. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void idleNodeReadsFromTheNewMasterBehindOneAddress(boolean isOldOneReadOnly) throws Exception {
        try (DatabaseProxy proxy = DatabaseProxy.start(first.port());
                StorageNode idle = StorageNode.start(behind(proxy))) {
            publish(idle, "a", "one");
            awaitCopied("one");
            first.readOnly(isOldOneReadOnly);
            await().until(() -> !isOldOneReadOnly || idle.log().refusal().isPresent());
            second.promote();
            try (StorageNode other =
                    StorageNode.start(StorageNode.settings(second, NacosDatabase.OPERATOR))) {
                publish(other, "a", "two");
            }

            proxy.switchTo(second.port());

            await().atMost(PROMISED).until(() -> idle.text("a"), seen -> seen.equals("two"));
            await().until(() -> idle.log().refusal(), seen -> seen.isEmpty());
        }
    }

    @Test
    void keepsItsStateWhileOnlyAReplicaIsLeftThatIsBehind() throws Exception {
        try (StorageNode node = StorageNode.start(settings(NacosDatabase.OPERATOR))) {
            publish(node, "a", "one");
            awaitCopied("one");
            second.stopReplication();
            publish(node, "a", "two");
            publish(node, "b", "two");
            first.kill();
            await().untilAsserted(
                            () ->
                                    assertThat(node.log().refusal().toString())
                                            .contains("Connection refused", "--read-only"));
            assertThat(node.text("a")).isEqualTo("two");
            assertThat(node.findings().now()).isEmpty();

            second.promote();
            awaitHeld(node);
            assertThat(node.text("a") + node.text("b")).isEqualTo("twotwo");
            assertThat(node.log().recovery().writeBack().changes()).isEqualTo(2);
            assertThat(second.rows("nacos", "SELECT content FROM config_info"))
                    .containsExactly(List.of("two"), List.of("two"));
            publish(node, "a", "three");
            await().untilAsserted(
                            () ->
                                    assertThat(node.findings().now())
                                            .extracting(Finding::name)
                                            .containsExactly("database-failed-over"));
        }
    }

    @Test
    void operatorMayAcceptWhatThePromotedReplicaLacks() throws Exception {
        try (StorageNode node = StorageNode.start(settings(NacosDatabase.OPERATOR))) {
            publish(node, "a", "one");
            awaitCopied("one");
            second.promote();
            publish(node, "a", "lost");
            first.kill();
            awaitHeld(node);

            node.log().recovery().acceptLoss();

            node.awaitText("a", "one");
            assertThat(node.findings().now()).extracting(Finding::name).contains("changes-lost");
        }
    }

    @Test
    void writeBackRepeatsTheLostChangesAndRecordsTheirGap() throws Exception {
        try (StorageNode node = StorageNode.start(settings(NacosDatabase.OPERATOR))) {
            publish(node, "removed", "one");
            awaitCopied("one");
            second.promote();
            publish(node, "added", "lost");
            long addedMillis = history(node).getLast().changed().atMillis();
            node.run(
                    new ConfigCommand.Remove(StorageNode.key("removed"), new Author("ann", ""), 1));
            first.kill();
            awaitHeld(node);

            assertThat(node.log().recovery().writeBack().changes()).isEqualTo(2);

            assertThat(second.rows("nacos", "SELECT data_id FROM config_info"))
                    .containsExactly(List.of("added"));
            assertThat(history(node).stream().flatMap(row -> HistoryGap.of(row).stream()))
                    .singleElement()
                    .satisfies(
                            gap -> {
                                assertThat(gap.knownMillis()).isLessThanOrEqualTo(addedMillis);
                                assertThat(gap.endMillis()).isGreaterThan(addedMillis);
                            });
        }
    }

    @Test
    void writeBackNamesANamespaceWhoseRemovalMayBeLost() throws Exception {
        try (StorageNode node = StorageNode.start(settings(NacosDatabase.OPERATOR))) {
            node.run(new ConfigCommand.CreateNamespace(Namespace.ofId("kept"), "kept", "", 1));
            node.run(new ConfigCommand.CreateNamespace(Namespace.ofId("gone"), "gone", "", 1));
            publish(node, "a", "one");
            awaitCopied("one");
            second.promote();
            node.run(new ConfigCommand.RemoveNamespace(Namespace.ofId("gone"), 1));
            first.kill();
            awaitHeld(node);

            assertThat(node.log().recovery().writeBack().unexplained())
                    .map(Phrase::english)
                    .containsExactly("the namespace gone");
        }
    }

    private static List<HistoryRow> history(StorageNode node) {
        return node.configs().snapshot().toCompletableFuture().join().history().stream()
                .sorted(Comparator.comparingLong(HistoryRow::number))
                .toList();
    }

    @Test
    void aDumpOnTheNewPrimaryDoesNotBringTheFormerPrimaryBack() throws Exception {
        try (StorageNode node = StorageNode.start(settings(NacosDatabase.OPERATOR))) {
            publish(node, "a", "dumped");
            awaitCopied("dumped");
            second.promote();
            TableDump dump = TableDump.take(second, "dump");
            publish(node, "a", "stale");
            first.kill();
            awaitHeld(node);
            node.log().recovery().writeBack();
            first.restart();

            dump.load(_ -> {});
            await().until(
                            () -> node.findings().now().stream().map(Finding::name).toList(),
                            seen -> seen.contains("database-replaced"));
            node.log().recovery().acceptLoss();

            node.awaitText("a", "dumped");
            node.awaitWritable();
            publish(node, "a", "new");
            assertThat(second.rows("nacos", "SELECT content FROM config_info"))
                    .containsExactly(List.of("new"));
            assertThat(first.rows("nacos", "SELECT content FROM config_info"))
                    .containsExactly(List.of("stale"));
        }
    }

    /** An account like {@code root} could write there. */
    @Test
    void writesNothingToAReplicaAsItsAdministrator() throws Exception {
        try (StorageNode node = StorageNode.start(settings(MariaDb.USER))) {
            publish(node, "a", "one");
            awaitCopied("one");

            first.kill();
            assertThat(node.submit(publication("a", "two")).handle((_, failure) -> failure).join())
                    .isNotNull();
            await().until(
                            () -> node.log().refusal().toString(),
                            seen -> seen.contains("--read-only"));
            assertThat(second.rows("nacos", "SELECT content FROM config_info"))
                    .containsExactly(List.of("one"));
            second.promote();
            await().until(() -> node.log().refusal(), seen -> seen.isEmpty());
            publish(node, "a", "two");
        }
    }

    @Test
    void noticesChangesWithTheSameRevisions() throws Exception {
        try (StorageNode node = StorageNode.start(settings(NacosDatabase.OPERATOR))) {
            publish(node, "a", "one");
            awaitCopied("one");
            second.stopReplication();
            publish(node, "a", "lost");
            second.run("SET GLOBAL read_only = 0");
            StorageSettings alone = StorageNode.settings(second, NacosDatabase.OPERATOR);
            try (StorageNode other = StorageNode.start(alone)) {
                publish(other, "a", "kept");
            }
            first.kill();

            // The other node has made the second server the primary.
            awaitHeld(node);
            first.restart();
            node.awaitText("a", "kept");
            assertThat(node.findings().now())
                    .filteredOn(one -> one.name().equals("changes-lost"))
                    .extracting(Finding::place)
                    .containsExactly("revision 2");
        }
    }
}
