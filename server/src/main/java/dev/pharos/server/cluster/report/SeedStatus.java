package dev.pharos.server.cluster.report;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.transport.Handshake;
import dev.pharos.server.cluster.transport.PeerProblem;
import dev.pharos.server.spi.cluster.SeedNode;
import java.util.Optional;

/**
 * Status of the node at one entry of a seed list.
 *
 * @param handshake the last handshake with it; absent if there was none
 * @param reached whether it is connected; false for this node itself
 * @param sinceMillis time of the last change of {@code reached}. Unit: milliseconds of the
 *     monotonic clock
 * @param problem why it cannot be reached
 * @param report its latest status report, while that is valid
 */
public record SeedStatus(
        SeedNode seed,
        Optional<Handshake> handshake,
        boolean reached,
        long sinceMillis,
        PeerProblem problem,
        Optional<NodeReport> report) {
    public Optional<NodeId> id() {
        return handshake.map(Handshake::id);
    }

    public boolean isOf(NodeId node) {
        return id().filter(node::equals).isPresent();
    }

    public Optional<NodeDetails> details() {
        return report.flatMap(NodeReport::details);
    }

    /** Returns whether the node reports that its store is not the cluster's store. */
    public boolean hasRefusedStore() {
        return details().filter(its -> its.store().isRefused()).isPresent();
    }

    public boolean isTried() {
        return problem.kind() != PeerProblem.Kind.UNTRIED;
    }

    /** Prefers the report, because the handshake may be as old as the connection. */
    public Optional<String> cluster() {
        return report.flatMap(NodeReport::cluster).or(() -> handshake.flatMap(Handshake::cluster));
    }
}
