package dev.pharos.testkit.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.database.DatabaseKind;
import dev.pharos.testkit.database.DatabaseServer;
import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.database.NacosDatabase;
import dev.pharos.testkit.database.PostgreSql;
import dev.pharos.testkit.machine.Folders;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests which stores count as new or restored, and which stores hold nothing. */
final class HoldFaultIT {
    private static final String GROUP = "g";

    @TempDir private Path folder;

    @Test
    void onlyARestoreAfterALossHolds() {
        String backup = folder.resolve("backup").toString();
        try (NodeProcess node = NodeProcess.start(folder.resolve("node"))) {
            node.curl().publish(GROUP, "app", "older");
            run(node, "backup", backup);
            node.curl().publish(GROUP, "app", "newer");
            node.kill();
            assertThat(run(node, "restore", backup, "--force"))
                    .contains("get the contents of the backup");
            node.restart();
            assertThat(isTold(node, "app", "newer")).as("after a deliberate restore").isTrue();

            // A supervisor starts the node on an empty volume before the operator can restore.
            loseFolder(node);
            node.curl().publish(GROUP, "written-meanwhile", "x");
            node.stop();
            assertThat(run(node, "restore", backup, "--force")).contains("keep the contents");
            node.restart();
            assertThat(isTold(node, "app", "newer")).isFalse();
            assertThat(isTold(node, "created-later", "new")).isFalse();
            assertThat(status(node, "app"))
                    .as("a read of the listener's application")
                    .isEqualTo(409);

            node.stop();
            node.restart();
            assertThat(status(node, "created-later")).as("after a restart").isEqualTo(409);

            node.stop();
            node.restartWithOptions("-Dpharos.config.hold-time=0");
            assertThat(status(node, "created-later")).isEqualTo(404);
            assertThat(isTold(node, "app", "newer")).isTrue();
        }
    }

    @Test
    @Tag("all")
    void aMemberThatHasLostItsFolderLearnsThatTheStoreIsEstablished() throws IOException {
        try (NodeCluster cluster = NodeCluster.start(folder, 3)) {
            cluster.nodes().getFirst().curl().publishUntilAccepted(GROUP, "app", "kept");
            for (NodeProcess node : cluster.nodes()) {
                node.stop();
                // The folders of release 0.6.0 lack this file.
                Files.delete(node.folder().resolve("data/store-began"));
                node.restart();
            }
            NodeProcess replaced = cluster.follower();
            loseFolder(replaced);
            replaced.curl().awaitContent(GROUP, "app", "kept");
            await().until(() -> isTold(replaced, "gone", "a stale cache"));
            assertThat(status(replaced, "gone")).isEqualTo(404);
        }
    }

    @ParameterizedTest
    @EnumSource(DatabaseKind.class)
    @Tag("all")
    void anEmptyDatabaseHoldsAndADatabaseOfNacosDoesNot(DatabaseKind kind) throws SQLException {
        try (DatabaseServer server =
                kind == DatabaseKind.MYSQL
                        ? MariaDb.start(folder.resolve("db"))
                        : PostgreSql.startWithoutPasswords(folder.resolve("db"))) {
            NacosDatabase.create(server);
            try (NodeCluster cluster =
                    NodeCluster.start(
                            folder.resolve("nodes"), 3, NacosDatabase.clusterFlags(server))) {
                cluster.awaitLeader();
                assertThat(isTold(cluster.follower(), "app", "last copy")).isFalse();
                for (NodeProcess node : cluster.nodes()) {
                    await().until(() -> status(node, "app"), status -> status == 409);
                }
                cluster.nodes().getFirst().curl().publishUntilAccepted(GROUP, "app", "again");
                cluster.nodes()
                        .forEach(node -> await().until(() -> isTold(node, "app", "last copy")));
            }

            server.recreate("nacos");
            NacosDatabase.create(server);
            try (Connection nacos = server.connect("nacos");
                    Statement sql = nacos.createStatement()) {
                sql.execute(
                        "INSERT INTO config_info (data_id, group_id, tenant_id,"
                                + " content, md5, encrypted_data_key, gmt_create, gmt_modified)"
                                + " VALUES ('of-nacos', 'g', '', 'x', MD5('x'), '', '2020-01-01',"
                                + " '2020-01-01')");
            }
            try (NodeProcess node =
                    NodeProcess.start(folder.resolve("takeover"), NacosDatabase.flags(server))) {
                assertThat(node.curl().read(GROUP, "of-nacos")).isEqualTo("x");
                assertThat(isTold(node, "gone", "a stale cache")).isTrue();
            }
        }
    }

    private static void loseFolder(NodeProcess node) {
        node.kill();
        Folders.emptied(node.folder().resolve("data"));
        node.restart();
    }

    /** Announces a content as a listener, and returns whether the node reports a change. */
    private static boolean isTold(NodeProcess node, String dataId, String content) {
        String line =
                dataId + '\2' + GROUP + '\2' + ConfigContent.of(content, "text", "").md5() + '\1';
        HttpResponse<String> answer =
                node.curl().send("POST", "/v1/cs/configs/listener", "Listening-Configs", line);
        return !answer.headers().firstValue("Probe-Modify-Response-New").orElseThrow().isEmpty();
    }

    private static int status(NodeProcess node, String dataId) {
        return node.curl().tryRead(GROUP, dataId).statusCode();
    }

    private static String run(NodeProcess node, String... words) {
        Cli.Result result =
                Cli.run(
                        Stream.concat(
                                        Stream.of(words),
                                        Stream.of(
                                                "--data", node.folder().resolve("data").toString()))
                                .toArray(String[]::new));
        assertThat(result.status()).as(result.text()).isZero();
        return result.text();
    }
}
