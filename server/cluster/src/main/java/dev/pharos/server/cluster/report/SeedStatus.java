package dev.pharos.server.cluster.report;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.transport.Handshake;
import dev.pharos.server.cluster.transport.PeerProblem;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.SeedNode;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The status of the node at one entry of a node list.
 *
 * @param handshake the last handshake with the node, or empty if there has been no handshake
 * @param reached whether the node is connected. This is false for the entry of this node itself.
 * @param sinceMillis when {@code reached} last changed, in milliseconds of the monotonic clock
 * @param problem the reason why the node is unreachable, or why its connection is poor
 * @param report the node's latest status report, if it is still valid
 * @param signOfLife what else is known about a node without a working connection
 */
public record SeedStatus(
        SeedNode seed,
        Optional<Handshake> handshake,
        boolean reached,
        long sinceMillis,
        PeerProblem problem,
        Optional<NodeReport> report,
        Optional<SignOfLife> signOfLife) {
    /** Creates a status without a sign of life. */
    public SeedStatus(
            SeedNode seed,
            Optional<Handshake> handshake,
            boolean reached,
            long sinceMillis,
            PeerProblem problem,
            Optional<NodeReport> report) {
        this(seed, handshake, reached, sinceMillis, problem, report, Optional.empty());
    }

    SeedStatus with(SignOfLife seen) {
        return new SeedStatus(
                seed, handshake, reached, sinceMillis, problem, report, Optional.of(seen));
    }

    /** Returns this status without the node that previously used this address. */
    SeedStatus withoutNode() {
        return new SeedStatus(
                seed, Optional.empty(), false, sinceMillis, problem, Optional.empty(), signOfLife);
    }

    /** Returns whether the last attempt to connect has got no answer from a node. */
    public boolean isAbsent() {
        return switch (problem.kind()) {
            case REFUSED, SILENT, UNRESOLVED, FAILED, NOT_A_NODE -> true;
            case NONE,
                    UNTRIED,
                    SLOW,
                    WRONG_SECRET,
                    OTHER_VERSION,
                    OTHER_CLUSTER,
                    COPIED,
                    NOT_LISTED ->
                    false;
        };
    }

    /** Returns whether the node is known to run, even if this node cannot work with it. */
    public boolean isRunning() {
        return signOfLife.isPresent() || (isTried() && !isAbsent());
    }

    /** Returns why the node is unreachable, or why its connection is poor. */
    public Phrase reason() {
        return signOfLife.map(SignOfLife::phrase).orElseGet(problem::phrase);
    }

    /**
     * Returns the id from the last handshake, or else the id of the member that was last known at
     * this address.
     */
    public Optional<NodeId> lastId(Map<NodeId, NodeAddress> known) {
        return id().or(
                        () ->
                                known.entrySet().stream()
                                        .filter(one -> one.getValue().equals(seed.address()))
                                        .map(Map.Entry::getKey)
                                        .findFirst());
    }

    public Optional<NodeId> id() {
        return handshake.map(Handshake::id);
    }

    public boolean isOf(NodeId node) {
        return id().filter(node::equals).isPresent();
    }

    public Optional<NodeDetails> details() {
        return report.flatMap(NodeReport::details);
    }

    /** Returns whether the node reports that it has data. */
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

    /**
     * Returns the cluster of the node, unless the node is absent or reports that it has no data. A
     * node without data only waits for a cluster, which may no longer exist.
     */
    public Optional<String> clusterOfData() {
        return cluster().filter(_ -> !isAbsent() && report.filter(NodeReport::empty).isEmpty());
    }
}
