package dev.pharos.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that a suspended node does not take the time in which it could not receive heartbeats for
 * the silence of its clients, nor old heartbeats for new ones.
 */
@Tag("all")
final class FrozenNodeFaultIT {
    /** Longer than an instance may go without heartbeats. */
    private static final Duration FROZEN = Duration.ofSeconds(33);

    private static final Duration WATCHED = Duration.ofSeconds(4);

    /** It stays healthy for 30 s, so that a busy machine has time for the rest. */
    private static final String[] INSTANCE = {
        "serviceName",
        "frozen",
        "ip",
        "20.18.7.10",
        "port",
        "8080",
        "metadata",
        "preserved.heart.beat.timeout=30000,preserved.ip.delete.timeout=30000"
    };

    @Test
    void keepsInstancesWhenTheNodeWasSuspended() {
        try (NodeProcess node = NodeProcess.start(Path.of("target", "frozen", "node"));
                Curl curl = new Curl(node.address())) {
            curl.ask("POST", "/v1/ns/instance", INSTANCE);
            node.freeze();
            var oldHeartbeat =
                    CompletableFuture.supplyAsync(
                            () -> beat(curl, "20.18.7.11"), Thread::startVirtualThread);
            await().during(FROZEN).until(node::isRunning);
            node.thaw();

            assertThat(oldHeartbeat.join())
                    .as("a client that lives would register")
                    .contains("20404");
            assertThat(curl.instances("frozen")).doesNotContain("20.18.7.11");

            await().during(WATCHED)
                    .until(
                            () -> curl.healthyInstances("frozen"),
                            seen -> seen.contains("20.18.7.10"));
            assertThat(node.output()).contains("was paused for");
            await().until(() -> beat(curl, "20.18.7.11"), seen -> seen.contains("10200"));
            assertThat(curl.instances("frozen")).contains("20.18.7.11");
        }
    }

    private static String beat(Curl curl, String ip) {
        String beat =
                "{\"ip\":\"" + ip + "\",\"port\":8080,\"serviceName\":\"DEFAULT_GROUP@@frozen\"}";
        return curl.ask("PUT", "/v1/ns/instance/beat", "serviceName", "frozen", "beat", beat);
    }

    /** The suspended node was the leader when it last reported its role. */
    @Test
    void showsOnlyTheNewLeaderAfterTheOldOneWasSuspended() {
        try (NodeCluster cluster = NodeCluster.start(Path.of("target", "frozen", "leader"), 3)) {
            NodeProcess frozen = cluster.awaitLeader();
            List<NodeProcess> others =
                    cluster.nodes().stream().filter(node -> node != frozen).toList();
            frozen.freeze();

            await().pollInterval(Duration.ofMillis(20))
                    .untilAsserted(
                            () ->
                                    assertThat(others)
                                            .allMatch(node -> followsAnother(node, frozen)));
        }
    }

    private static boolean followsAnother(NodeProcess node, NodeProcess frozen) {
        try (Curl curl = new Curl(node.address())) {
            RaftRoles raftRoles = RaftRoles.seenBy(curl);
            assertThat(raftRoles.count("LEADER")).as("%s", raftRoles).isLessThanOrEqualTo(1);
            return raftRoles
                    .leader()
                    .filter(it -> !it.address().equals(frozen.address()))
                    .isPresent();
        }
    }
}
