package dev.pharos.server.cluster.transport;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.metrics.PeerMeter;
import dev.pharos.server.spi.NodeRuntime;
import java.util.Optional;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;

/**
 * The components that all connections of this node share.
 *
 * @param self supplies this node's current handshake
 * @param tooOld the processes that have reported a release before 0.7.0
 */
record PeerContext(
        NodeRuntime runtime,
        PeerSettings settings,
        ClusterSecret secret,
        PeerMeter meter,
        Supplier<Handshake> self,
        ConcurrentMap<NodeId, Handshake> tooOld) {

    /** Returns why this process is refused, if it runs a release before 0.7.0. */
    Optional<Phrase> refusalOfRelease(Handshake other) {
        Handshake refused = tooOld.get(other.id());
        if (refused == null || !refused.isSameRun(other)) {
            return Optional.empty();
        }
        // PeerProblem recognizes this refusal by the words "speaks version".
        return Optional.of(
                new Phrase(
                                "the node at {address} runs a release before 0.7.0, but the"
                                        + " node at {own} speaks version 0.7.0 or later; upgrade"
                                        + " all nodes to 0.7.0 first")
                        .with("address", other.address())
                        .with("own", self.get().address()));
    }
}
