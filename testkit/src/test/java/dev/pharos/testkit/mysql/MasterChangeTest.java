package dev.pharos.testkit.mysql;

import static dev.pharos.testkit.mysql.StorageNode.publication;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.server.spi.Findings.Finding;
import dev.pharos.server.storage.mysql.MysqlSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with the addresses of a master and of its replica. */
final class MasterChangeTest {
    private static final Duration SOON = Duration.ofMinutes(5);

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
                .atMost(SOON)
                .until(
                        () ->
                                !second.rows(
                                                "",
                                                "SELECT user FROM mysql.user WHERE user ="
                                                        + " 'operator'")
                                        .isEmpty());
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
    private MysqlSettings settings(String user) {
        MysqlSettings one = StorageNode.settings(first, user);
        return new MysqlSettings(
                List.of(
                        StorageNode.settings(second, user).databases().getFirst(),
                        one.databases().getFirst()),
                one.pool(),
                one.writeTimeout(),
                one.waitingMax(),
                one.waitingBytesMax());
    }

    private static void publish(StorageNode node, String dataId, String text) throws Exception {
        assertThat(node.run(publication(dataId, text))).isInstanceOf(ConfigOutcome.Done.class);
    }

    private void awaitCopied(String text) {
        await("replication")
                .atMost(SOON)
                .until(
                        () ->
                                second.rows("nacos", "SELECT content FROM config_info")
                                        .contains(List.of(text)));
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

    @Test
    void keepsItsStateWhileOnlyAReplicaIsLeftThatIsBehind() throws Exception {
        try (StorageNode node = StorageNode.start(settings(NacosDatabase.OPERATOR))) {
            publish(node, "a", "one");
            awaitCopied("one");
            second.run(sql("STOP SLAVE"));
            publish(node, "a", "two");
            publish(node, "b", "two");
            first.kill();
            await().atMost(SOON)
                    .untilAsserted(
                            () ->
                                    assertThat(node.log().refusal().toString())
                                            .contains("Connection refused", "--read-only"));
            assertThat(node.text("a")).isEqualTo("two");
            assertThat(node.findings().now()).isEmpty();

            second.run("SET GLOBAL read_only = 0");
            await().atMost(SOON).until(() -> node.text("a").equals("one"));
            await().atMost(SOON).until(() -> node.view("b").isEmpty());
            await().atMost(SOON).until(() -> !node.findings().now().isEmpty());
            Finding finding = node.findings().now().getFirst();
            assertThat(finding.name()).isEqualTo("changes-lost");
            assertThat(finding.place()).isEqualTo("revisions 2 to 3");
            assertThat(finding.cause()).doesNotContain("/g/a", "/g/b");
            await().atMost(SOON).until(() -> node.log().refusal().isEmpty());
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
            await().atMost(SOON)
                    .until(() -> node.log().refusal().toString().contains("--read-only"));
            assertThat(second.rows("nacos", "SELECT content FROM config_info"))
                    .containsExactly(List.of("one"));
            second.run(promotion);
            await().atMost(SOON).until(() -> node.log().refusal().isEmpty());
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
            MysqlSettings alone = StorageNode.settings(second, NacosDatabase.OPERATOR);
            try (StorageNode other = StorageNode.start(alone)) {
                publish(other, "a", "kept");
            }
            first.kill();
            node.awaitText("a", "kept");
            await().atMost(SOON).until(() -> !node.findings().now().isEmpty());
            assertThat(node.findings().now().getFirst().place()).isEqualTo("revision 2");
        }
    }
}
