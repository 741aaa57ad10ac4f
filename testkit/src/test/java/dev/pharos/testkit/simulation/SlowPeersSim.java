package dev.pharos.testkit.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.ConnectionEnd;
import dev.pharos.core.naming.HealthCheckState.Result;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.fixtures.VirtualTime;
import dev.pharos.server.spi.naming.Prober;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates broken connections while two of three nodes stall. Each node has one gRPC provider. */
final class SlowPeersSim {
    private static final List<NodeId> IDS =
            List.of(new NodeId("a"), new NodeId("b"), new NodeId("c"));
    private static final ServiceName SHOP =
            new ServiceName(Namespace.PUBLIC, ServiceName.DEFAULT_GROUP, "shop");

    private final VirtualTime time = new VirtualTime(1);
    private final List<SimNode> nodes = SimNode.cluster(time, IDS);
    private final SimNode quick = nodes.getFirst();
    private final List<SimNode> slow = nodes.subList(1, 3);
    private Result port = Result.NOT_ALLOWED;

    @BeforeEach
    void registerProviders() {
        time.pass(ofSeconds(60));
        for (SimNode node : nodes) {
            node.observe(
                    (_, _, _, _) -> completedStage(new Prober.Outcome(port)),
                    new OutageRun.Connections(node, List.of()));
            node.service()
                    .register(SimClient.CALLER, SHOP, connection(node), List.of(provider(node)));
        }
        time.pass(ofSeconds(10));
    }

    @ParameterizedTest
    @ValueSource(ints = {600, 1_500, 4_000})
    void keepsAProviderIfTheOtherNodesReportTheirLossesLate(int stallMillis) {
        stallPeers(ofMillis(stallMillis));
        breakConnection(quick);
        // The peers answer the waiting requests before they notice their broken connections.
        time.after(ofMillis(stallMillis + 100), () -> slow.forEach(SlowPeersSim::breakConnection));

        for (int step = 0; step < 200; step++) {
            time.pass(ofMillis(50));
            assertThat(isListed()).as("after %d steps", step).isTrue();
        }
    }

    @Test
    void dropsALoneProviderPromptlyIfTheOtherNodesAreQuick() {
        breakConnection(quick);
        time.pass(ofMillis(700));
        assertThat(isListed()).isFalse();
    }

    @Test
    void dropsALoneProviderPromptlyIfItsPortRefusesConnections() {
        port = Result.REFUSED;
        stallPeers(ofSeconds(4));
        breakConnection(quick);
        time.pass(ofSeconds(1));
        assertThat(isListed()).isFalse();
    }

    @Test
    void waitsAtMostFiveSecondsForTheOtherNodes() {
        stallPeers(ofSeconds(20));
        breakConnection(quick);
        time.pass(ofMillis(4_900));
        assertThat(isListed()).isTrue();
        time.pass(ofMillis(400));
        assertThat(isListed()).isFalse();
    }

    private void stallPeers(Duration length) {
        slow.forEach(node -> node.pause(length));
    }

    private static void breakConnection(SimNode node) {
        node.service().disconnect(connection(node), ConnectionEnd.BROKEN);
    }

    private boolean isListed() {
        return quick.isCallable(SHOP, provider(quick).address());
    }

    private static ClientId connection(SimNode node) {
        return ClientId.connection("to-" + node.id.value());
    }

    private static Instance provider(SimNode node) {
        return Instance.at(SHOP, "192.0.2." + (IDS.indexOf(node.id) + 1), 80);
    }
}
