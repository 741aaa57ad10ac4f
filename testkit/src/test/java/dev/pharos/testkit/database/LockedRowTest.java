package dev.pharos.testkit.database;

import static dev.pharos.testkit.database.StorageNode.publication;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.server.spi.Deadline;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Somebody has changed a row in an SQL tool, and has not committed. */
@ParameterizedClass
@MethodSource(DatabaseKind.OF_THIS_RUN)
final class LockedRowTest {
    private final DatabaseKind kind;
    private DatabaseServer server;
    private StorageNode node;
    private Connection tool;

    LockedRowTest(DatabaseKind kind) {
        this.kind = kind;
    }

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        server = kind.start(folder);
        NacosDatabase.create(server);
        node = StorageNode.start(StorageNode.settings(server, DatabaseServer.USER));
        tool = server.connect("nacos");
        tool.setAutoCommit(false);
    }

    @AfterEach
    void stop() throws SQLException {
        tool.close();
        node.close();
        server.close();
    }

    private void inTool(String sql) throws SQLException {
        try (var statement = tool.createStatement()) {
            statement.execute(sql);
        }
    }

    private void lock(String dataId) throws SQLException {
        String id =
                server.rows("nacos", "SELECT id FROM config_info WHERE data_id = '" + dataId + "'")
                        .getFirst()
                        .getFirst();
        inTool("UPDATE config_info SET content = 'by hand' WHERE id = " + id);
    }

    private static CompletableFuture<ConfigOutcome> asClient(StorageNode to, String dataId) {
        return to.log().append(publication(dataId, "new"), Deadline.CLIENT).toCompletableFuture();
    }

    /** The database reads a small table in another way than a larger table. */
    @ParameterizedTest
    @ValueSource(ints = {3, 30})
    void blocksOnlyItsOwnConfiguration(int count) throws Exception {
        for (int i = 0; i < count; i++) {
            node.publish("c" + i, "old");
        }
        lock("c1");
        try (StorageNode other =
                StorageNode.start(StorageNode.settings(server, DatabaseServer.USER))) {
            List<CompletableFuture<ConfigOutcome>> free = new ArrayList<>();
            List<CompletableFuture<ConfigOutcome>> locked = new ArrayList<>();
            for (StorageNode one : List.of(node, node, other)) {
                for (int i = 0; i <= count; i++) {
                    (i == 1 ? locked : free).add(asClient(one, "c" + i));
                }
            }

            assertThat(free)
                    .allSatisfy(
                            one -> assertThat(one.join()).isInstanceOf(ConfigOutcome.Done.class));
            assertThat(locked)
                    .allSatisfy(
                            one ->
                                    assertThatThrownBy(one::join)
                                            .hasMessageContaining("has locked a row"));
            assertThat(node.log().refusal()).isEmpty();
            assertThat(node.findings().now()).isEmpty();
            tool.rollback();
            node.publish("c0", "last");
            assertThat(node.text("c1")).as("a refused change is never written").isEqualTo("old");
        }
    }

    @Test
    @Tag("all")
    void publishesAfterSomebodyHasRenamedTheUniqueKey() throws Exception {
        assumeTrue(kind == DatabaseKind.MYSQL, "only MySQL needs the name of the key");
        node.publish("a", "old");
        server.run(
                "nacos",
                "ALTER TABLE config_info RENAME INDEX uk_configinfo_datagrouptenant TO renamed");
        await().ignoreExceptions().untilAsserted(() -> node.publish("a", "new"));
    }

    @Test
    void briefLockOnlyDelaysChangesAndKeepsTheirOrder() throws Exception {
        node.publish("a", "old");
        lock("a");
        var earlier = node.submit(publication("a", "earlier"));
        var later = node.submit(publication("a", "later"));
        node.publish("b", "overtakes");
        assertThat(earlier).isNotDone();

        tool.commit();

        assertThat(List.of(earlier.join(), later.join()))
                .hasOnlyElementsOfType(ConfigOutcome.Done.class);
        assertThat(node.text("a")).isEqualTo("later");
    }

    @Test
    @Tag("all")
    void lockedTableIsAProblemOfTheWholeDatabase() throws Exception {
        node.publish("a", "old");
        inTool(
                kind.choose(
                        "LOCK TABLES his_config_info READ",
                        "LOCK TABLE his_config_info IN SHARE MODE"));

        assertThatThrownBy(() -> node.publish("a", "new")).hasMessageNotContaining("locked a row");
    }
}
