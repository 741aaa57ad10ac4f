package dev.pharos.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Two of three nodes fall silent, as containers do whose addresses disappear. The last node sends
 * its clients away only if the other nodes may still be running.
 */
@ResourceLock("cut cables")
@Tag("all")
final class VanishedNodeFaultIT {
    private static final String MOVING = "moving clients=";

    /** A node needs up to seven seconds to call a peer silent. */
    private static final Duration WATCHED = Duration.ofSeconds(12);

    @TempDir private Path folder;

    @Test
    void keepsItsClientsAfterAShutdownAndAKill() {
        run(
                (network, cluster) -> {
                    vanishAfterShutdown(network, cluster, 1);
                    cluster.nodes().get(2).kill();
                    await().until(
                                    () ->
                                            cluster.nodes()
                                                    .getFirst()
                                                    .curl()
                                                    .send("GET", "/actuator/health")
                                                    .body(),
                                    text ->
                                            text.contains(
                                                    network.address(2)
                                                            + ":8848 has been unreachable"));
                    network.unplug(2);

                    await().during(WATCHED).until(() -> !movesClients(cluster));
                });
    }

    @Test
    void sendsItsClientsAwayIfAnotherNodeIsCutOffAfterAShutdown() {
        run(
                (network, cluster) -> {
                    vanishAfterShutdown(network, cluster, 1);
                    network.unplug(2);

                    await().until(() -> movesClients(cluster));
                });
    }

    /** The first node never sees a refusal, so it can rely only on the goodbye. */
    private static void vanishAfterShutdown(NodeNetwork network, NodeCluster cluster, int node) {
        network.hideClosedPorts(node);
        cluster.nodes().get(node).stop();
        network.unplug(node);
    }

    private void run(BiConsumer<NodeNetwork, NodeCluster> test) {
        assumeThat(NodeNetwork.possible()).as("network namespaces are available").isTrue();
        try (NodeNetwork network = NodeNetwork.of(3);
                NodeCluster cluster = NodeCluster.start(folder, network)) {
            assertThat(movesClients(cluster)).isFalse();
            test.accept(network, cluster);
        }
    }

    private static boolean movesClients(NodeCluster cluster) {
        Path log = cluster.nodes().getFirst().folder().resolve("data/logs/nacos.log");
        try {
            return Files.readString(log).contains(MOVING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
