package dev.pharos.testkit.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.machine.Folders;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Three nodes with their configurations in one database, as operators of Nacos run them. */
final class DatabaseClusterFaultIT {
    private static final Path HOME = Path.of("target", "database-cluster");

    @ParameterizedTest
    @MethodSource(DatabaseKind.OF_THIS_RUN)
    void keepsConfigurationsWhenAllNodesLoseTheirData(DatabaseKind kind) {
        try (DatabaseServer server = kind.start(HOME.resolve(kind.platform()))) {
            NacosDatabase.create(server);
            try (NodeCluster cluster =
                    NodeCluster.start(
                            HOME.resolve("nodes-" + kind.platform()),
                            3,
                            NacosDatabase.clusterFlags(server))) {
                List<NodeProcess> nodes = cluster.nodes();
                for (int i = 0; i < 3; i++) {
                    assertThat(nodes.get(i).curl().publish("g", "d" + i, "from " + i))
                            .isEqualTo("true");
                }
                nodes.forEach(DatabaseClusterFaultIT::awaitAll);
                assertThat(
                                server.rows(
                                        "nacos",
                                        "SELECT data_id, content FROM config_info ORDER BY 1"))
                        .containsExactly(
                                List.of("d0", "from 0"),
                                List.of("d1", "from 1"),
                                List.of("d2", "from 2"));
                assertThat(server.rows("nacos", "SELECT TRIM(op_type) FROM his_config_info"))
                        .hasSize(3)
                        .containsOnly(List.of("I"));
            }
            try (NodeCluster cluster =
                    NodeCluster.start(
                            HOME.resolve("nodes-" + kind.platform()),
                            3,
                            NacosDatabase.clusterFlags(server))) {
                cluster.nodes().forEach(DatabaseClusterFaultIT::awaitAll);
            }
        }
    }

    @ParameterizedTest
    @MethodSource(DatabaseKind.OF_THIS_RUN)
    void publishesWithoutAMajorityOfNodes(DatabaseKind kind) {
        try (DatabaseServer server = kind.start(HOME.resolve(kind.platform() + "-alone"))) {
            NacosDatabase.create(server);
            try (NodeCluster cluster =
                    NodeCluster.start(
                            HOME.resolve("alone-" + kind.platform()),
                            3,
                            NacosDatabase.clusterFlags(server))) {
                List<NodeProcess> nodes = cluster.nodes();
                nodes.get(0).kill();
                nodes.get(1).kill();
                for (int i = 0; i < 3; i++) {
                    assertThat(nodes.get(2).curl().publish("g", "d" + i, "from " + i))
                            .isEqualTo("true");
                }
                awaitAll(nodes.get(2));

                // A new data folder does not say which database the cluster uses.
                nodes.get(2).kill();
                Folders.emptied(nodes.get(2).folder().resolve("data"));
                nodes.get(2).restart();
                assertThat(nodes.get(2).curl().tryRead("g", "d0").statusCode()).isEqualTo(503);

                // One member confirms the database, but only a majority knows the protected
                // namespaces.
                nodes.get(0).restart();
                awaitAll(nodes.get(2));
                assertThat(nodes.get(2).curl().tryPublish("g", "d", "x").statusCode())
                        .isEqualTo(503);
                nodes.get(2).kill();
                assertThat(nodes.get(0).curl().publish("g", "d0", "from 0")).isEqualTo("true");

                server.kill();
                try (Curl curl = new Curl(nodes.get(0).address())) {
                    await().untilAsserted(
                                    () ->
                                            assertThat(curl.tryPublish("g", "d", "x").body())
                                                    .contains(
                                                            "node "
                                                                    + nodes.get(0).address()
                                                                    + ": the database"));
                }
            }
        }
    }

    private static void awaitAll(NodeProcess node) {
        try (Curl curl = new Curl(node.address())) {
            for (int i = 0; i < 3; i++) {
                curl.awaitContent("g", "d" + i, "from " + i);
            }
        }
    }
}
