package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.Fault;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.NodeDetails;
import java.util.Optional;

/**
 * Observes the rounds of a {@link ClusterMembership}, and adds details to this node's reports.
 * Implementations must be thread-safe.
 */
public interface MembershipObserver {
    /**
     * Receives the observation of a round, before the round sends this node's report. May block.
     */
    void observe(ClusterObservation observation);

    /** Returns the details for this node's report. */
    default Optional<NodeDetails> details() {
        return Optional.empty();
    }

    /**
     * Returns the error for clients if this node's configuration store is not the cluster's store.
     */
    default Optional<Fault> storeMismatch() {
        return Optional.empty();
    }
}
