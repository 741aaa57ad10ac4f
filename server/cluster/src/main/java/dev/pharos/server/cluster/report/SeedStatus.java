package dev.pharos.server.cluster.report;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.transport.Handshake;
import dev.pharos.server.cluster.transport.PeerProblem;
import dev.pharos.server.spi.cluster.SeedNode;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.util.List;
import java.util.Optional;

/**
 * The status of the node at one entry of a node list.
 *
 * @param handshake the last handshake with the node, or empty if there has been no handshake
 * @param reached whether the node is connected. This is false for the entry of this node itself.
 * @param sinceMillis when {@code reached} last changed, in milliseconds of the monotonic clock
 * @param problem the reason why the node is unreachable, or why its connection is poor
 * @param report the node's latest status report, if it is still valid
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

    /** Returns whether the node reports that it has data or belongs to a cluster. */
    public boolean hasData() {
        return report.filter(own -> !own.empty()).isPresent();
    }

    /** Returns the findings that the node has shared, or empty if it has shared none lately. */
    public Optional<List<Finding>> findings() {
        return details().flatMap(NodeDetails::findings);
    }

    /**
     * Returns whether the node reports that its settings name a different configuration store than
     * the cluster uses.
     */
    public boolean hasRefusedStore() {
        return details().filter(its -> its.store().isRefused()).isPresent();
    }

    /** Returns whether the node reports that it is a voting member. */
    public boolean isVoter() {
        return report.filter(own -> own.voters().stream().anyMatch(this::isOf)).isPresent();
    }

    public boolean isTried() {
        return problem.kind() != PeerProblem.Kind.UNTRIED;
    }

    /**
     * Returns the id of the node's cluster. The id is taken from the node's latest status report if
     * possible. The handshake is only a fallback, because it is sent once when the connection opens
     * and may be out of date.
     */
    public Optional<String> cluster() {
        return report.flatMap(NodeReport::cluster).or(() -> handshake.flatMap(Handshake::cluster));
    }
}
