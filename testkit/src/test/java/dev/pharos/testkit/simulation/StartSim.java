package dev.pharos.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.fixtures.VirtualTime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Simulates nodes that start together, one of them more slowly. */
final class StartSim {
    private static final NodeId QUICK = new NodeId("a");
    private static final NodeId SLOW = new NodeId("b");
    private static final Duration LONG = Duration.ofMillis(1500);

    @Test
    void servesAsSoonAsAnotherStartingNodeIsReady() {
        for (int seed = 1; seed <= 50; seed++) {
            VirtualTime time = new VirtualTime(seed);
            SimulatedNetwork network =
                    new SimulatedNetwork(
                            time, new SimulatedNetwork.Reliability(0, Duration.ofMillis(10)));
            List<NodeId> ids = List.of(QUICK, SLOW);
            SimNode quick =
                    new SimNode(time, network, ids, QUICK, SimNode.Folder.EMPTY)
                            .replicateAfter(Duration.ZERO);
            SimNode slow =
                    new SimNode(time, network, ids, SLOW, SimNode.Folder.EMPTY)
                            .replicateAfter(LONG);
            time.pass(LONG);
            assertThat(quick.isFilled())
                    .as("before the other node answers, seed %d", seed)
                    .isFalse();
            time.pass(Duration.ofMillis(200));
            assertThat(quick.isFilled()).as("the quick node, seed %d", seed).isTrue();
            assertThat(slow.isFilled()).as("the slow node, seed %d", seed).isTrue();
        }
    }
}
