package dev.pharos.server.spi.naming;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.UnconfirmedInstance;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The answer of one node to the order to remove its unconfirmed instances. */
public sealed interface UnconfirmedRemoval {
    /** The node has removed these instances. */
    record Done(List<Place> instances) implements UnconfirmedRemoval {
        public Done {
            instances = List.copyOf(instances);
        }

        public static Done of(List<UnconfirmedInstance> removed) {
            return new Done(
                    removed.stream().map(one -> new Place(one.service(), one.address())).toList());
        }
    }

    /** The node runs a release that has no unconfirmed instances. */
    record TooOld() implements UnconfirmedRemoval {}

    /** Identifies an instance on all nodes. */
    record Place(ServiceName service, Instance.Address address) {}

    /** Sends the order to other nodes. Thread-safe and non-blocking. */
    @FunctionalInterface
    interface Peers {
        /**
         * Calls {@link UnconfirmedInstances#remove} on a node. Fails if the node does not answer.
         */
        CompletionStage<UnconfirmedRemoval> remove(NodeId node, Optional<ServiceName> service);
    }
}
