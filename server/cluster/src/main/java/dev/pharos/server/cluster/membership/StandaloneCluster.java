package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.FormationControl;
import dev.pharos.server.spi.cluster.PeerLiveness;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Cluster status of a standalone node, which is its own leader.
 *
 * @param address the address at which the node serves HTTP
 * @param status the supplier of the node's Raft status. The status is empty until the node's
 *     one-member Raft group exists.
 */
public record StandaloneCluster(
        NodeAddress address, int grpcPort, Supplier<Optional<RaftStatus>> status)
        implements ClusterView, FormationControl {
    /** The offset from the HTTP port to the peer port that this node would use in a cluster. */
    private static final int PEER_PORT_OFFSET = -1000;

    private static final NodeId NAMELESS = new NodeId("none");

    @Override
    public Cluster now() {
        Optional<RaftStatus> now = status.get();
        NodeId self = now.flatMap(RaftStatus::leader).orElse(NAMELESS);
        Node node =
                new Node(
                        address,
                        Optional.of(self),
                        grpcPort,
                        address.port() + PEER_PORT_OFFSET,
                        PeerLiveness.UP,
                        Duration.ZERO,
                        Phrase.EMPTY,
                        now);
        return new Cluster(self, true, Optional.empty(), List.of(node), Optional.empty());
    }

    @Override
    public void formWithout(String nodes) {
        throw FaultException.unavailable(
                new Phrase("this node runs standalone"), new Phrase("start it in cluster mode"));
    }
}
