package dev.pharos.testkit.database;

import static dev.pharos.testkit.database.StorageNode.publication;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.storage.StorageSettings;
import dev.pharos.server.storage.tables.DatabaseHistoryStore;
import java.nio.file.Path;
import java.time.Duration;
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
        first = MariaDb.start(folder.resolve("first"), "--log-bin", "--server-id=1");
        second = MariaDb.start(folder.resolve("second"), "--server-id=2");
        List<String> position = first.rows("", sql("SHOW MASTER STATUS")).getFirst();
        NacosDatabase.create(first);
        NacosDatabase.createOperator(first);
        second.run(
                sql(
                        "CHANGE MASTER TO master_host = '127.0.0.1', master_port = "
                                + first.port()
                                + ", master_user = '"
                                + MariaDb.USER
                                + "', master_password = '"
                                + MariaDb.PASSWORD
                                + "', master_log_file = '"
                                + position.get(0)
                                + "', master_log_pos = "
                                + position.get(1)
                                + "; START SLAVE; SET GLOBAL read_only = 1"));
        await("replica")
                .until(
                        () ->
                                second.rows(
                                        "",
                                        "SELECT user FROM mysql.user WHERE user =" + " 'operator'"),
                        seen -> !seen.isEmpty());
    }

    /** Returns a statement in the words of the server: MySQL 8.4 has renamed masters and slaves. */
    private String sql(String statement) {
        String version = first.rows("", "SELECT VERSION()").getFirst().getFirst();
        return version.contains("MariaDB") || version.startsWith("5.") || version.startsWith("8.0")
                ? statement
                : statement
                        .replace("SHOW MASTER STATUS", "SHOW BINARY LOG STATUS")
                        .replace("CHANGE MASTER TO", "CHANGE REPLICATION SOURCE TO")
                        .replace("master_host", "get_source_public_key = 1, source_host")
                        .replace("master_", "source_")
                        .replace("SLAVE", "REPLICA");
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
                false);
    }

    private static void publish(StorageNode node, String dataId, String text) throws Exception {
        assertThat(node.run(publication(dataId, text))).isInstanceOf(ConfigOutcome.Done.class);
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
            second.run(sql("STOP SLAVE; SET GLOBAL read_only = 0"));
            first.readOnly(true); // last: at no time the node finds no master
            publish(node, "a", "two"); // is not refused
            assertThat(node.text("a")).isEqualTo("two");
            assertThat(second.rows("nacos", "SELECT content FROM config_info"))
                    .containsExactly(List.of("two"));
            assertThat(node.findings().now()).isEmpty();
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
                false);
    }

    @Test
    void writesToTheNewMasterBehindOneAddress() throws Exception {
        try (DatabaseProxy proxy = DatabaseProxy.start(first.port());
                StorageNode node = StorageNode.start(behind(proxy));
                DatabaseHistoryStore history =
                        new DatabaseHistoryStore(behind(proxy), fault -> fault)) {
            node.log().reconnectOnServerChange(history);
            publish(node, "a", "one");
            assertThat(history.load(1)).isPresent();
            awaitCopied("one");
            second.run(sql("STOP SLAVE; SET GLOBAL read_only = 0"));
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
            second.run(sql("STOP SLAVE; SET GLOBAL read_only = 0"));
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
            second.run(sql("STOP SLAVE"));
            publish(node, "a", "two");
            publish(node, "b", "two");
            first.kill();
            await().untilAsserted(
                            () ->
                                    assertThat(node.log().refusal().toString())
                                            .contains("Connection refused", "--read-only"));
            assertThat(node.text("a")).isEqualTo("two");
            assertThat(node.findings().now()).isEmpty();

            second.run("SET GLOBAL read_only = 0");
            await().until(() -> node.text("a"), seen -> seen.equals("one"));
            await().until(() -> node.view("b"), seen -> seen.isEmpty());
            await().until(() -> node.findings().now(), seen -> !seen.isEmpty());
            Finding finding = node.findings().now().getFirst();
            assertThat(finding.name()).isEqualTo("changes-lost");
            assertThat(finding.place()).isEqualTo("revisions 2 to 3");
            assertThat(finding.cause()).doesNotContain("/g/a", "/g/b");
            await().until(() -> node.log().refusal(), seen -> seen.isEmpty());
            publish(node, "a", "three");
        }
    }

    /** An account like {@code root} could write there. */
    @Test
    void writesNothingToAReplicaAsItsAdministrator() throws Exception {
        try (StorageNode node = StorageNode.start(settings(MariaDb.USER))) {
            publish(node, "a", "one");
            awaitCopied("one");
            String promotion = sql("STOP SLAVE; SET GLOBAL read_only = 0");
            first.kill();
            assertThat(node.submit(publication("a", "two")).handle((_, failure) -> failure).join())
                    .isNotNull();
            await().until(
                            () -> node.log().refusal().toString(),
                            seen -> seen.contains("--read-only"));
            assertThat(second.rows("nacos", "SELECT content FROM config_info"))
                    .containsExactly(List.of("one"));
            second.run(promotion);
            await().until(() -> node.log().refusal(), seen -> seen.isEmpty());
            publish(node, "a", "two");
        }
    }

    @Test
    void noticesChangesWithTheSameRevisions() throws Exception {
        try (StorageNode node = StorageNode.start(settings(NacosDatabase.OPERATOR))) {
            publish(node, "a", "one");
            awaitCopied("one");
            second.run(sql("STOP SLAVE"));
            publish(node, "a", "lost");
            second.run("SET GLOBAL read_only = 0");
            StorageSettings alone = StorageNode.settings(second, NacosDatabase.OPERATOR);
            try (StorageNode other = StorageNode.start(alone)) {
                publish(other, "a", "kept");
            }
            first.kill();
            node.awaitText("a", "kept");
            await().until(() -> node.findings().now(), seen -> !seen.isEmpty());
            assertThat(node.findings().now().getFirst().place()).isEqualTo("revision 2");
        }
    }
}
