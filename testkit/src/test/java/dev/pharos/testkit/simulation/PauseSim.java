package dev.pharos.testkit.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.fixtures.VirtualTime;
import dev.pharos.server.service.naming.HeartbeatRequest;
import dev.pharos.server.spi.Caller;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Simulates heartbeats that wait at a paused node, while another node checks their timeouts. */
final class PauseSim {
    private static final List<NodeId> IDS = List.of(new NodeId("a"), new NodeId("b"));
    private static final Caller CALLER = new Caller("127.0.0.1", "curl/8", "", "");
    private static final ServiceName ORDERS =
            new ServiceName(Namespace.PUBLIC, ServiceName.DEFAULT_GROUP, "orders");

    /** Enough addresses that each node is the owner of some. */
    private static final List<Instance> PROVIDERS =
            IntStream.range(1, 9).mapToObj(i -> Instance.at(ORDERS, "192.0.2." + i, 80)).toList();

    private final VirtualTime time = new VirtualTime(1);
    private final SimulatedNetwork network =
            new SimulatedNetwork(time, new SimulatedNetwork.Reliability(0, ofMillis(10)));
    private final SimNode pausing = start(IDS.getFirst());
    private final SimNode other = start(IDS.getLast());

    @BeforeEach
    void register() {
        time.pass(ofSeconds(5));
        for (int i = 0; i < 3; i++) {
            sendHeartbeats();
            time.pass(ofSeconds(5));
        }
    }

    @Test
    void forwardsHeartbeatsThatHaveWaitedInASocket() {
        for (int i = 0; i < 8; i++) {
            pause(ofMillis(5_500));
            sendHeartbeats();
            time.pass(ofMillis(500));
            assertAllAreConfirmed();
        }
    }

    @Test
    void forwardsHeartbeatsThatHaveWaitedInTheQueue() {
        for (int i = 0; i < 8; i++) {
            sendHeartbeats();
            time.pass(ofMillis(100));
            pause(ofMillis(5_500));
            time.pass(ofMillis(500));
            assertAllAreConfirmed();
        }
    }

    @Test
    void dropsHeartbeatsAfterALongPause() {
        pause(ofSeconds(30));
        assertThat(other.unconfirmed().list()).hasSameSizeAs(PROVIDERS);

        sendHeartbeats();
        time.pass(ofSeconds(2));

        assertThat(other.unconfirmed().list()).isNotEmpty();
    }

    private SimNode start(NodeId id) {
        return new SimNode(time, network, IDS, id, SimNode.Folder.EMPTY)
                .replicateAfter(Duration.ZERO);
    }

    private void pause(Duration length) {
        pausing.pause(length);
        time.pass(length);
    }

    private void sendHeartbeats() {
        for (Instance provider : PROVIDERS) {
            var heartbeat = new HeartbeatRequest(provider.address(), Optional.of(provider));
            var _ = pausing.service().heartbeat(CALLER, ORDERS, heartbeat);
        }
    }

    private void assertAllAreConfirmed() {
        assertThat(PROVIDERS).allMatch(provider -> other.isCallable(ORDERS, provider.address()));
        assertThat(other.unconfirmed().list()).isEmpty();
    }
}
