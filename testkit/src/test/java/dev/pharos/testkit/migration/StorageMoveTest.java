package dev.pharos.testkit.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.files.FileUtils;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.EmbeddedNode;
import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.database.DatabaseKind;
import dev.pharos.testkit.database.DatabaseServer;
import dev.pharos.testkit.database.NacosDatabase;
import dev.pharos.testkit.machine.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Configurations that move between data folders and a database. */
@ParameterizedClass
@MethodSource(DatabaseKind.OF_THIS_RUN)
@SuppressWarnings("NullAway.Init") // JUnit sets the fields for each database.
final class StorageMoveTest {
    private static final Path FIRST_RELEASE =
            Path.of("src", "test", "resources", "compatibility", "format-1", "backup");

    @TempDir private Path folder;
    private static DatabaseServer server;
    private static Path conf;

    /** JUnit passes the database to {@link #startServer} only if the class declares it. */
    @Parameter DatabaseKind kind;

    @BeforeParameterizedClassInvocation
    static void startServer(DatabaseKind kind, @TempDir Path folder) throws IOException {
        server = kind.start(folder.resolve("db"));
        conf =
                Files.writeString(
                        folder.resolve("application.properties"), NacosDatabase.properties(server));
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

    private static String succeed(String... words) {
        Cli.Result result = Cli.run(words);
        assertThat(result.status()).as(result.text()).isZero();
        return result.text();
    }

    private static Cli.Result merge(Path data, String... keep) {
        String[] words = {"migrate", "merge", "--conf", conf.toString(), "--data", data.toString()};
        String[] all = new String[words.length + keep.length];
        System.arraycopy(words, 0, all, 0, words.length);
        System.arraycopy(keep, 0, all, words.length, keep.length);
        return Cli.run(all);
    }

    /** Restores a backup without starting a node, which would check its instances. */
    @Test
    void bringsABackupOfTheFirstReleaseIntoTheDatabase() {
        Path data = folder.resolve("first");
        succeed("restore", FIRST_RELEASE.toString(), "--data", data.toString());
        assertThat(merge(data).text()).contains("the database now contains the configurations");
        assertThat(
                        server.rows(
                                "nacos",
                                "SELECT content FROM config_info WHERE data_id = 'kept-edited' OR"
                                        + " tenant_id = 'kept-ns' ORDER BY 1"))
                .containsExactly(List.of("inside"), List.of("version 2"));
        assertThat(
                        server.rows(
                                "nacos",
                                "SELECT content, TRIM(op_type) FROM his_config_info WHERE data_id ="
                                        + " 'kept-edited' ORDER BY nid"))
                .containsExactly(
                        List.of("version 0", "I"),
                        List.of("version 0", "U"),
                        List.of("version 1", "U"),
                        List.of("beta", "I"));
        assertThat(
                        server.rows(
                                "nacos",
                                "SELECT data_id FROM config_info WHERE gmt_modified > NOW() -"
                                        + " INTERVAL '1' MINUTE"))
                .as("configurations that seem to be new")
                .isEmpty();
    }

    @Test
    void movesEverythingBetweenDatabaseAndFolder() {
        Path backup = folder.resolve("pharos.backup");
        try (NodeProcess node =
                        NodeProcess.start(folder.resolve("mysql"), "--conf", conf.toString());
                Curl curl = new Curl(node.address())) {
            curl.publish("G", "a", "1");
            curl.publish("G", "a", "2");
            curl.publish("G", "a", "t", "tag", "blue");
            curl.ask("POST", "/v1/ns/service", "serviceName", "kept", "protectThreshold", "0.5");
            String data = node.folder().resolve("data").toString();
            assertThat(succeed("backup", backup.toString(), "--data", data))
                    .containsPattern("CONFIGURATIONS +1")
                    .containsPattern("SERVICES +1");
        }
        try (NodeProcess node = NodeProcess.start(folder.resolve("embedded"))) {
            node.stop();
            Path data = node.folder().resolve("data");
            succeed("restore", backup.toString(), "--data", data.toString(), "--force");
            node.restart();
            try (Curl curl = new Curl(node.address())) {
                assertThat(curl.read("G", "a")).isEqualTo("2");
                assertThat(curl.read("G", "a", "tag", "blue")).isEqualTo("t");
                assertThat(curl.ask("GET", "/v1/ns/service", "serviceName", "kept"))
                        .contains("\"protectThreshold\":0.5");
                String[] former = {"dataId", "a", "group", "G", "nid", "2"};
                assertThat(curl.ask("GET", "/v1/cs/history", former)).contains("\"content\":\"1\"");
                curl.publish("G", "a", "3");
                curl.publish("G", "b", "only here");
            }
            node.stop();

            server.run(
                    "nacos",
                    "UPDATE config_info SET content = 'other', md5 ="
                            + " '795f3202b17cb6bc3d4b771d8c6c9eaf'");
            Cli.Result refused = merge(data);
            assertThat(refused.status()).as(refused.text()).isEqualTo(1);
            assertThat(refused.text()).contains("public/G/a", "nothing was changed");
            assertThat(merge(data, "--keep", "folder").status()).isZero();
            assertThat(server.rows("nacos", "SELECT content FROM config_info ORDER BY data_id"))
                    .containsExactly(List.of("3"), List.of("only here"));
        }
    }

    @Test
    @Tag("all")
    void servesARestoredBackupOrSaysWhyNot() throws IOException {
        String backup = folder.resolve("good backup").toString();
        try (NodeProcess node =
                NodeProcess.start(folder.resolve("restored"), "--conf", conf.toString())) {
            Path data = node.folder().resolve("data");
            // The first administrator is created after the start, and must be in the backup.
            await().until(
                            () -> server.rows("nacos", "SELECT 1 FROM users"),
                            seen -> !seen.isEmpty());
            try (Curl curl = new Curl(node.address())) {
                curl.publish("G", "edited", "good");
                curl.publish("G", "removed", "good");
                succeed("backup", backup, "--data", data.toString());
                curl.publish("G", "edited", "bad");
                curl.publish("G", "added", "bad");
                curl.publish("G", "edited", "bad", "tag", "blue");
                curl.remove("G", "removed");
            }
            succeed("user", "add", "later", "--data", data.toString());
            await().until(
                            () ->
                                    server.rows(
                                            "nacos",
                                            "SELECT 1 FROM users WHERE username = 'later'"),
                            seen -> !seen.isEmpty());
            node.stop();

            FileUtils.delete(data);
            succeed("restore", backup, "--data", data.toString());
            assertThatThrownBy(node::restart)
                    .hasMessageContaining(
                            "`pharos restore '" + backup + "' --data " + data + " --force`");

            succeed("restore", backup, "--data", data.toString(), "--force", "--keep-database");
            assertThatThrownBy(
                            () -> EmbeddedNode.start(data, FreePorts.forNode(), Map.of()).close())
                    .hasMessageContaining("the settings name no database");
            server.readOnly(true);
            node.restart();
            server.readOnly(false);
            assertThat(node.curl().tryRead("G", "edited").body()).isEqualTo("bad");
            node.stop();

            assertThat(succeed("restore", backup, "--data", data.toString(), "--force"))
                    .contains("the next start replaces");
            node.restart();
            assertThat(
                            List.of(
                                    node.curl().tryRead("G", "edited").body(),
                                    node.curl().tryRead("G", "removed").body()))
                    .containsOnly("good");
            assertThat(node.curl().tryRead("G", "added").body()).contains("not exist");
            assertThat(server.rows("nacos", "SELECT id FROM config_info_gray")).isEmpty();
            assertThat(
                            server.rows(
                                    "nacos",
                                    "SELECT data_id FROM his_config_info WHERE content = 'bad' AND"
                                            + " op_type <> 'I' ORDER BY 1"))
                    .containsExactly(List.of("added"), List.of("edited"), List.of("edited"));
            await().until(
                            () -> server.rows("nacos", "SELECT username FROM users"),
                            seen -> seen.equals(List.of(List.of("nacos"))));

            node.curl().publish("G", "edited", "after");
            node.kill();
            node.restart();
            assertThat(node.curl().tryRead("G", "edited").body())
                    .as("the restore is not repeated")
                    .isEqualTo("after");
        }
    }

    @Test
    @Tag("all")
    void restoresAClusterWhoseNodesStartTogether() throws IOException {
        String backup = folder.resolve("cluster.backup").toString();
        try (NodeCluster cluster =
                NodeCluster.start(
                        folder.resolve("cluster"), 3, NacosDatabase.clusterFlags(server))) {
            NodeProcess first = cluster.nodes().getFirst();
            String data = first.folder().resolve("data").toString();
            String users = "SELECT username FROM users";
            await().until(() -> server.rows("nacos", users), seen -> !seen.isEmpty());
            try (Curl curl = new Curl(first.address())) {
                curl.publish("G", "a", "good");
                succeed("backup", backup, "--data", data);
                curl.publish("G", "a", "bad");
            }
            succeed("user", "add", "later", "--admin", "--data", data);
            await().until(() -> server.rows("nacos", users).size(), seen -> seen == 2);
            cluster.nodes().forEach(NodeProcess::stop);

            succeed("restore", backup, "--data", data, "--force");
            for (NodeProcess other : cluster.nodes().subList(1, 3)) {
                FileUtils.delete(other.folder().resolve("data"));
                other.restart();
            }
            first.restart();
            cluster.awaitLeader();
            for (NodeProcess node : cluster.nodes()) {
                await().until(
                                () -> node.curl().tryRead("G", "a").body(),
                                seen -> seen.equals("good"));
                String own = node.folder().resolve("data").toString();
                await().untilAsserted(
                                () ->
                                        assertThat(succeed("user", "list", "--data", own))
                                                .contains("nacos")
                                                .doesNotContain("later"));
            }
            assertThat(server.rows("nacos", users)).containsExactly(List.of("nacos"));
        }
    }

    /** Without a platform, only the mode of a cluster chooses the database. */
    @Test
    void mergesWithTheSettingsOfAClusterNode() throws IOException {
        Path data = folder.resolve("member");
        succeed("restore", FIRST_RELEASE.toString(), "--data", data.toString());
        Path member =
                Files.writeString(
                        folder.resolve("member.properties"),
                        NacosDatabase.properties(server)
                                .replaceFirst(".*platform.*", "nacos.member.list=127.0.0.1:8848"));
        assertThat(
                        succeed(
                                "migrate",
                                "merge",
                                "--conf",
                                member.toString(),
                                "--data",
                                data.toString()))
                .contains("the database now contains the configurations");
    }
}
