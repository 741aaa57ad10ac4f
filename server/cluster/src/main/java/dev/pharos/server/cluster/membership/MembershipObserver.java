package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.Fault;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.NodeDetails;
import java.util.Optional;

/**
 * Receives the result of each periodic check of a {@link ClusterMembership}, and adds details to
 * the status reports that this node sends to other nodes. Implementations must be thread-safe.
 */
public interface MembershipObserver {
    /**
     * Receives what this node currently knows about the other nodes. Called in each membership
     * check, before this node sends its own status report. May block.
     */
    void observe(ClusterObservation observation);

    /** Returns the details to add to the status report that this node sends to other nodes. */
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
