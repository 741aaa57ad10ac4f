package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.membership.ClusterStateFile.Stage;
import dev.pharos.server.cluster.report.ClusterFindings;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.SeedStatus;
import dev.pharos.server.cluster.transport.Handshake;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether the cluster has gone on without this node. That happens if the leader removes the
 * node, or if an operator recovers the cluster while the node is away. The node then serves no
 * clients.
 *
 * <p>{@link #update} must not be called concurrently. The other methods are thread-safe.
 */
final class Exclusion {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.cluster");

    private final Handshake self;
    private final ClusterStateFile stateFile;
    private final MemberAddresses addresses;
    private volatile Optional<Finding> finding = Optional.empty();
    private volatile Optional<Fault> reason = Optional.empty();

    Exclusion(Handshake self, ClusterStateFile stateFile, MemberAddresses addresses) {
        this.self = self;
        this.stateFile = stateFile;
        this.addresses = addresses;
    }

    /** Returns why this node is excluded, or empty if it is not. */
    Optional<Finding> finding() {
        return finding;
    }

    /** Returns the same as {@link #finding}, as an error for clients. */
    Optional<Fault> reason() {
        return reason;
    }

    /** Returns whether the leader has removed this node. */
    boolean isRemoved() {
        return is(FindingKind.NODE_REMOVED);
    }

    /**
     * Returns whether the cluster was recovered without this node. That lasts until a restart and
     * is not stored, so that an operator can still give up the recovered cluster instead.
     */
    boolean isLeftBehind() {
        return is(FindingKind.LEFT_BEHIND);
    }

    private boolean is(FindingKind kind) {
        return finding.filter(one -> one.kind() == kind).isPresent();
    }

    /** Restores a removal from before the restart. */
    void start() {
        setRemoved(stateFile.content().stage() == Stage.REMOVED);
    }

    void update(ClusterObservation observation) {
        if (isLeftBehind()) {
            return;
        }
        Optional<String> recovered = observation.findSuccessor().flatMap(SeedStatus::cluster);
        if (recovered.isPresent() && !observation.own().empty()) {
            set(Optional.of(ClusterFindings.replaced(observation.ownAddress(), recovered.get())));
            LOG.warn(
                    "the cluster was recovered without this node, so it no longer"
                            + " serves clients: cluster={}",
                    recovered.get());
        } else {
            setRemoved(seesRemoval(observation));
        }
    }

    /**
     * Returns whether this node was removed from its cluster. It checks the Raft log and also the
     * answers of other nodes, because this node may have been down during its removal.
     *
     * <p>Always returns false if the node list is a DNS name. A removed node reports "not ready",
     * and a DNS name such as a Kubernetes service then drops its address. The node could then never
     * be added again.
     */
    private boolean seesRemoval(ClusterObservation observation) {
        if (observation.votesWithLeader() || observation.seedList().dnsName().isPresent()) {
            return false;
        }
        List<NodeId> voters = observation.own().voters();
        boolean isOut = !voters.isEmpty() && !voters.contains(self.id());
        return isRemoved()
                || (stateFile.content().stage() == Stage.MEMBER
                        && (isOut || addresses.isUnknownToMembers()));
    }

    private void setRemoved(boolean isRemoved) {
        if (isRemoved == isRemoved()) {
            return;
        }
        String cluster = stateFile.content().cluster().orElseThrow();
        if (isRemoved) {
            NodeAddress own = stateFile.content().known().getOrDefault(self.id(), self.address());
            set(
                    Optional.of(
                            FindingKind.NODE_REMOVED
                                    .at(own)
                                    .with("cluster", cluster)
                                    .with("entry", addresses.entryAt(own))));
            LOG.info(
                    "this node was removed from the cluster and no longer serves"
                            + " clients: cluster={}",
                    cluster);
        } else {
            set(Optional.empty());
            LOG.info("this node is a member again and serves clients: cluster={}", cluster);
        }
    }

    private void set(Optional<Finding> now) {
        finding = now;
        reason = now.map(one -> new Fault.Unavailable(one.causeText(), one.remedyText()));
    }
}
