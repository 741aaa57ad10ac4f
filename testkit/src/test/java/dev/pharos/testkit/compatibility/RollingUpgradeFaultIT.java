package dev.pharos.testkit.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.folder.DataFolder;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeProcess;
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
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a cluster of an earlier release is upgraded node by node while it serves clients. */
@Tag("all")
final class RollingUpgradeFaultIT {
    private static final Path NODES = Path.of("target", "rolling-upgrade").toAbsolutePath();

    @Test
    void refusesTheNodesOfAnOlderRelease() throws Exception {
        try (NodeCluster cluster =
                NodeCluster.startFrom(EarlierRelease.SIXTH.build(), NODES.resolve("older"), 3)) {
            assertNodesWorkTogether(cluster, 0);
            NodeProcess early = cluster.nodes().getFirst();
            NodeProcess old = cluster.nodes().getLast();
            early.stop();
            early.restartWith(ServerBuild.current());
            for (NodeProcess node : List.of(early, old)) {
                Awaitility.await("the advice")
                        .untilAsserted(
                                () ->
                                        assertThat(run(node, "doctor"))
                                                .contains("upgrade all nodes to 0.7.0 first"));
            }
            old.curl().publishUntilAccepted("g", "meanwhile", "1");

            early.stop();
            early.restartWith(EarlierRelease.SIXTH.build());
            assertNodesWorkTogether(cluster, 1);
        }
    }

    @Test
    void upgradesNodeByNode() throws Exception {
        try (NodeCluster cluster =
                NodeCluster.startFrom(EarlierRelease.LAST.build(), NODES.resolve("up"), 3)) {
            int written = 0;
            assertNodesWorkTogether(cluster, written++);
            for (NodeProcess node : cluster.nodes()) {
                node.stop();
                node.restartWith(ServerBuild.current());
                assertNodesWorkTogether(cluster, written++);
                assertConditionsHold(node, "service-" + written);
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
    @ValueSource(booleans = {false, true})
    void goesBackWhileAnEarlierNodeIsLeft(boolean hasDatabase) throws Exception {
        ServerBuild last = EarlierRelease.LAST.build();
        Path folder = NODES.resolve("back");
        try (MariaDb server = MariaDb.start(NODES.resolve("database"))) {
            NacosDatabase.create(server);
            goBack(
                    NodeCluster.startFrom(
                            last,
                            folder,
                            3,
                            hasDatabase ? NacosDatabase.clusterFlags(server) : new String[0]));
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

    private static String run(NodeProcess node, String... words) {
        return Cli.run(
                        Stream.concat(
                                        Stream.of(words),
                                        Stream.of("--data=" + node.folder().resolve("data")))
                                .toArray(String[]::new))
                .text();
    }

    private static void goBack(NodeCluster cluster) throws Exception {
        ServerBuild last = EarlierRelease.LAST.build();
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
                    if (!build.equals(last)) {
                        assertConditionsHold(node, "service-" + written);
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

    /** A conditional write works beside earlier nodes, which cannot read a condition in the log. */
    private static void assertConditionsHold(NodeProcess node, String service) {
        String token = DataFolder.operatorToken(node.folder().resolve("data")).orElseThrow();
        String path = "/v3/console/ops/instance";
        String[] form = {
            "accessToken",
            token,
            "serviceName",
            service,
            "ip",
            "127.0.0.1",
            "port",
            "1",
            "expectedDigest",
            "none"
        };
        assertThat(node.curl().send("POST", path, form).statusCode()).isEqualTo(200);
        assertThat(node.curl().send("POST", path, form).statusCode()).isEqualTo(409);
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
