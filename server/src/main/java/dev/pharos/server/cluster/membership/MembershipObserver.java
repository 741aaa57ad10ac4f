package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.Fault;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.NodeDetails;
import java.util.Optional;

/** Follows the rounds of a {@link ClusterMembership}, and adds to its reports. Thread: any. */
public interface MembershipObserver {
    /** Takes what a round has observed, before the round sends this node's report. May block. */
    void observe(ClusterObservation observation);

    /** Returns the details for this node's report. */
    default Optional<NodeDetails> details() {
        return Optional.empty();
    }

    /** Returns the refusal of a node whose store is not the cluster's store. */
    default Optional<Fault> storeMismatch() {
        return Optional.empty();
    }
}
