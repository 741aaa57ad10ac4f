package dev.pharos.testkit.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.service.encryption.KeyFile;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.cluster.OperatorLogin;
import dev.pharos.testkit.cluster.ServerBuild;
import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.database.NacosDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a cluster of an earlier release is upgraded node by node while it serves clients. */
@Tag("all")
final class RollingUpgradeFaultIT {
    private static final Path NODES = Path.of("target", "rolling-upgrade").toAbsolutePath();

    @ParameterizedTest
    @EnumSource
    void upgradesNodeByNode(EarlierRelease release) throws Exception {
        Path folder = NODES.resolve(release.name());
        try (NodeCluster cluster = NodeCluster.startFrom(release.build(), folder, 3)) {
            int written = 0;
            assertNodesWorkTogether(cluster, written++);
            for (NodeProcess node : cluster.nodes()) {
                node.stop();
                node.restartWith(ServerBuild.current());
                assertNodesWorkTogether(cluster, written++);
                if (release == EarlierRelease.FIRST) {
                    assertAccountsWaitForAll(node, node.equals(cluster.nodes().getLast()));
                }
            }
            assertOperatorsGetALogin(cluster.nodes().getFirst());
            for (NodeProcess node : cluster.nodes()) {
                node.kill();
            }
            cluster.nodes().forEach(NodeProcess::restart);
            assertNodesWorkTogether(cluster, written);
        }
    }

    /** Until the last node is upgraded, nothing is written that the former release cannot read. */
    @ParameterizedTest
    @CsvSource({"LAST, false", "LAST, true", "THIRD, true"})
    void goesBackWhileAnEarlierNodeIsLeft(EarlierRelease release, boolean hasDatabase)
            throws Exception {
        ServerBuild last = release.build();
        Path folder = NODES.resolve("back");
        try (MariaDb server = MariaDb.start(NODES.resolve("database"))) {
            NacosDatabase.create(server);
            goBack(
                    NodeCluster.startFrom(
                            last,
                            folder,
                            3,
                            hasDatabase ? NacosDatabase.clusterFlags(server) : new String[0]),
                    release);
        }
    }

    /**
     * The database fails while the second node is upgraded, and comes back while that node starts.
     */
    @Test
    void survivesADatabaseOutageDuringTheUpgrade() throws Exception {
        try (MariaDb server = MariaDb.start(NODES.resolve("failing-database"))) {
            NacosDatabase.create(server);
            try (NodeCluster cluster =
                    NodeCluster.startFrom(
                            EarlierRelease.LAST.build(),
                            NODES.resolve("outage"),
                            3,
                            NacosDatabase.clusterFlags(server))) {
                assertNodesWorkTogether(cluster, 0);
                upgrade(cluster, cluster.nodes().getFirst());
                NodeProcess second = cluster.nodes().get(1);
                second.stop();
                server.kill();
                int before = second.output().length();
                var starting =
                        CompletableFuture.runAsync(
                                () -> second.restartWith(ServerBuild.current()),
                                Thread::startVirtualThread);
                Awaitility.await("the node names the outage")
                        .until(
                                () -> second.output().substring(before),
                                seen -> seen.contains("unreachable"));
                server.restart();
                starting.join();
                assertNodesWorkTogether(cluster, 1);
                upgrade(cluster, cluster.nodes().getLast());
                assertNodesWorkTogether(cluster, 2);
            }
        }
    }

    /**
     * The fourth release cannot read codes, so audit entries stay English until its last node is
     * upgraded.
     */
    @Test
    void storesCodesAfterTheLastUpgrade() throws Exception {
        try (NodeCluster cluster =
                NodeCluster.startFrom(EarlierRelease.FOURTH.build(), NODES.resolve("codes"), 3)) {
            NodeProcess first = cluster.nodes().getFirst();
            NodeProcess last = cluster.nodes().getLast();
            cluster.nodes().subList(0, 2).forEach(node -> upgrade(cluster, node));
            addUserAndNamespace(first, "before");
            Awaitility.await("the older node has the entries")
                    .untilAsserted(
                            () ->
                                    assertThat(audit(last))
                                            .contains(
                                                    "\"change\":\"create user before\"",
                                                    "\"change\":\"create-namespace id=before"
                                                            + " name=before\""));
            assertThat(run(last, "status", "--json")).doesNotContain("DOWN");

            upgrade(cluster, last);
            addUserAndNamespace(last, "after");
            cluster.nodes().forEach(NodeProcess::stop);
            cluster.nodes().forEach(NodeProcess::restart);
            cluster.awaitLeader();

            Awaitility.await("translations")
                    .untilAsserted(
                            () ->
                                    assertThat(audit(first))
                                            .contains(
                                                    "\"changeZh\":\"create user before\"",
                                                    "\"change\":\"create user"
                                                            + " after\",\"changeZh\":\"创建用户"
                                                            + " after\"",
                                                    "创建命名空间 after"));
        }
    }

    /** The fifth release would serve the cipher text of a skill's file. */
    @Test
    void encryptsSkillsOnlyAfterTheLastUpgrade() throws Exception {
        String group = "skill_enc.6369706865722d78__enc.7631";
        String contents = "SELECT content FROM config_info";
        try (MariaDb server = MariaDb.start(NODES.resolve("secret-database"))) {
            NacosDatabase.create(server);
            Path keys = Files.writeString(NODES.resolve("keys"), KeyFile.newKey());
            String[] flags =
                    Stream.concat(
                                    Stream.of(NacosDatabase.clusterFlags(server)),
                                    Stream.of("--set=pharos.encryption.key-file=" + keys))
                            .toArray(String[]::new);
            try (NodeCluster cluster =
                    NodeCluster.startFrom(
                            EarlierRelease.FIFTH.build(), NODES.resolve("secret"), 3, flags)) {
                NodeProcess first = cluster.nodes().getFirst();
                NodeProcess old = cluster.nodes().getLast();
                old.curl().publishUntilAccepted(group, "SKILL.md", "secret");
                cluster.nodes().subList(0, 2).forEach(node -> upgrade(cluster, node));
                // The leader converts the contents, so an upgraded node must lead.
                old.stop();
                cluster.awaitLeader();
                old.restart();
                cluster.awaitLeader();

                String token =
                        DataFolder.operatorToken(first.folder().resolve("data")).orElseThrow();
                first.curl().ask("PUT", "/v3/admin/ops/encryption", "accessToken", token);
                Awaitility.await()
                        .untilAsserted(
                                () ->
                                        assertThat(
                                                        first.curl()
                                                                .ask(
                                                                        "GET",
                                                                        "/v3/admin/ops/encryption",
                                                                        "accessToken",
                                                                        token))
                                                .contains("runs an earlier release"));
                assertThat(server.rows("nacos", contents)).containsExactly(List.of("secret"));

                upgrade(cluster, old);
                Awaitility.await()
                        .untilAsserted(
                                () ->
                                        assertThat(server.rows("nacos", contents).toString())
                                                .contains("pharos-aes-gcm:"));
                assertThat(old.curl().read(group, "SKILL.md")).isEqualTo("secret");
            }
        }
    }

    static void upgrade(NodeCluster cluster, NodeProcess node) {
        node.stop();
        node.restartWith(ServerBuild.current());
        cluster.awaitLeader();
        Awaitility.await("all nodes are up")
                .untilAsserted(
                        () ->
                                assertThat(run(node, "status").split(" UP ", -1))
                                        .hasSizeGreaterThan(cluster.nodes().size()));
    }

    private static void addUserAndNamespace(NodeProcess node, String name) {
        assertThat(run(node, "user", "add", name)).contains("password");
        assertThat(run(node, "namespace", "create", name)).contains("created");
    }

    private static String audit(NodeProcess node) {
        return run(node, "audit", "--json");
    }

    private static String run(NodeProcess node, String... words) {
        return Cli.run(
                        Stream.concat(
                                        Stream.of(words),
                                        Stream.of("--data=" + node.folder().resolve("data")))
                                .toArray(String[]::new))
                .text();
    }

    private static void goBack(NodeCluster cluster, EarlierRelease release) throws Exception {
        ServerBuild last = release.build();
        try (cluster) {
            int written = 0;
            assertNodesWorkTogether(cluster, written++);
            assertPutIsQuiet(cluster.nodes().getLast());
            List<NodeProcess> some = cluster.nodes().subList(0, 2);
            for (ServerBuild build : List.of(ServerBuild.current(), last)) {
                for (NodeProcess node : some) {
                    node.stop();
                    node.restartWith(build);
                    assertNodesWorkTogether(cluster, written++);
                    if (!build.equals(last) && release == EarlierRelease.THIRD) {
                        assertNewCommandsWait(node);
                    }
                }
            }
        }
    }

    /** The password of the first administrator was shown by a node that nobody may have watched. */
    private static void assertOperatorsGetALogin(NodeProcess node) {
        String data = node.folder().resolve("data").toString();
        Awaitility.await("new password")
                .untilAsserted(
                        () ->
                                assertThat(Cli.run("user", "reset", "nacos", "--data", data).text())
                                        .contains("user nacos, password "));
        assertThat(Cli.run("audit", "--data", data).text())
                .contains("create the first administrator nacos");
    }

    /**
     * Commands that the third release cannot read are refused. A change of metadata uses a command
     * that it can read.
     */
    private static void assertNewCommandsWait(NodeProcess node) {
        String token = DataFolder.operatorToken(node.folder().resolve("data")).orElseThrow();
        try (Curl curl = new Curl(node.address())) {
            String path = "/v3/admin/ops/namespace/syntax-check";
            String[] form = {"accessToken", token, "namespaceId", "public"};
            Awaitility.await(path)
                    .until(
                            () -> curl.send("PUT", path, form).body(),
                            seen -> seen.contains("runs an earlier release"));
            assertThat(
                            curl.ask(
                                    "PUT",
                                    "/v3/admin/cs/config/metadata",
                                    "accessToken",
                                    token,
                                    "groupName",
                                    "g",
                                    "dataId",
                                    "round-0-node-0",
                                    "desc",
                                    "changed"))
                    .contains("success");
        }
    }

    /** The command line does not warn about a route that an earlier release lacks. */
    private static void assertPutIsQuiet(NodeProcess node) throws IOException {
        Path file = Files.writeString(node.folder().resolve("quiet.txt"), "1");
        assertThat(
                        Cli.run(
                                        "config",
                                        "put",
                                        "quiet.txt",
                                        file.toString(),
                                        "--server",
                                        node.address())
                                .text())
                .contains("published")
                .doesNotContain("warning");
    }

    /**
     * The first release cannot read accounts, so even an administrator must wait for its last node.
     */
    private static void assertAccountsWaitForAll(NodeProcess node, boolean isLast) {
        String expected = isLast ? "create user ok!" : "runs an earlier release";
        String token = OperatorLogin.token(node.address()).orElseThrow();
        try (Curl curl = new Curl(node.address())) {
            Awaitility.await(expected)
                    .until(
                            () ->
                                    curl.send(
                                                    "POST",
                                                    "/v1/auth/users",
                                                    "accessToken",
                                                    token,
                                                    "username",
                                                    "a",
                                                    "password",
                                                    "b")
                                            .body(),
                            seen -> seen.contains(expected));
        }
    }

    /** Writes at each node, and expects all nodes to serve this and everything written before. */
    private static void assertNodesWorkTogether(NodeCluster cluster, int round) {
        cluster.awaitLeader();
        for (int i = 0; i < cluster.nodes().size(); i++) {
            String name = "round-" + round + "-node-" + i;
            try (Curl curl = new Curl(cluster.nodes().get(i).address())) {
                curl.publishUntilAccepted("g", name, name);
                String[] instance = {"serviceName", name, "ip", "127.0.0." + i, "port", "80"};
                assertThat(curl.ask("POST", "/v1/ns/instance", instance)).isEqualTo("ok");
            }
        }
        for (NodeProcess node : cluster.nodes()) {
            try (Curl curl = new Curl(node.address())) {
                Awaitility.await(node.address() + " serves all")
                        .untilAsserted(() -> assertServesAll(curl, round, cluster.nodes().size()));
            }
        }
    }

    private static void assertServesAll(Curl curl, int rounds, int nodes) {
        for (int i = 0; i < nodes; i++) {
            for (int round = 0; round <= rounds; round++) {
                String name = "round-" + round + "-node-" + i;
                assertThat(curl.read("g", name)).isEqualTo(name);
            }
            assertThat(curl.instances("round-" + rounds + "-node-" + i)).contains("127.0.0." + i);
        }
    }
}
