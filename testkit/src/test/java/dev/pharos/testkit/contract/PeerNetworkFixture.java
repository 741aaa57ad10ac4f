package dev.pharos.testkit.contract;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.transport.PeerConnections;
import dev.pharos.server.cluster.transport.PeerTarget;
import dev.pharos.server.fixtures.VirtualTime;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.simulation.SimulatedNetwork;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.assertj.core.api.Assertions;
import org.awaitility.Awaitility;

/** Nodes that connect to each other over a network without faults. */
sealed interface PeerNetworkFixture extends AutoCloseable {
    Duration TIMEOUT = Duration.ofMinutes(1);

    /** Starts a process of a node, at the same address as before if it has run already. */
    PeerNetwork start(NodeId node);

    /** Stops a node. */
    void stop(NodeId node);

    /** Lets time pass until a condition holds; fails after a timeout. */
    void await(Callable<Boolean> condition);

    @Override
    void close();

    /** Uses sockets of this machine. */
    final class Real implements PeerNetworkFixture {
        private final SystemRuntime runtime = new SystemRuntime((_, failure) -> fail(failure));
        private final Map<NodeId, PeerConnections> running = new HashMap<>();
        private final Map<NodeId, PeerTarget> places = new HashMap<>();

        @Override
        public PeerNetwork start(NodeId node) {
            PeerTarget before = places.get(node);
            int port = before == null ? FreePorts.forNode() : before.peerPort();
            PeerConnections connections = InProcessPeers.open(runtime, node, port);
            running.put(node, connections);
            places.put(node, InProcessPeers.target(connections));
            running.values().forEach(each -> each.setTargets(places.values()));
            return running.get(node);
        }

        private static void fail(Throwable failure) {
            failure.printStackTrace();
        }

        @Override
        public void stop(NodeId node) {
            PeerConnections gone = running.remove(node);
            if (gone != null) {
                gone.close();
            }
        }

        @Override
        public void await(Callable<Boolean> condition) {
            Awaitility.await().pollDelay(Duration.ZERO).atMost(TIMEOUT).until(condition);
        }

        @Override
        public void close() {
            running.values().forEach(PeerConnections::close);
            runtime.close();
        }
    }

    /** Uses the simulated network, which may repeat messages but loses none. */
    final class Simulated implements PeerNetworkFixture {
        private static final Duration STEP = Duration.ofMillis(1);

        private final VirtualTime time = new VirtualTime(Long.getLong("seed", 1));
        private final SimulatedNetwork network =
                new SimulatedNetwork(
                        time, new SimulatedNetwork.Reliability(0, Duration.ofMillis(20)));

        @Override
        public PeerNetwork start(NodeId node) {
            return network.join(node);
        }

        @Override
        public void stop(NodeId node) {
            network.leave(node, true);
        }

        @Override
        public void await(Callable<Boolean> condition) {
            long end = time.millis() + TIMEOUT.toMillis();
            try {
                while (!condition.call()) {
                    Assertions.assertThat(time.millis())
                            .as("the condition holds in time")
                            .isLessThan(end);
                    time.pass(STEP);
                }
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void close() {}
    }
}
