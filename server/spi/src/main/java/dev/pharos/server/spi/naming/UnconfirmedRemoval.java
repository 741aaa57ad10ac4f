package dev.pharos.server.spi.naming;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.UnconfirmedInstance;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The unconfirmed instances that one node has removed on an operator's order. */
public record UnconfirmedRemoval(List<Place> instances) {
    public UnconfirmedRemoval {
        instances = List.copyOf(instances);
    }

    public static UnconfirmedRemoval of(List<UnconfirmedInstance> removed) {
        return new UnconfirmedRemoval(
                removed.stream().map(one -> new Place(one.service(), one.address())).toList());
    }

    /** Identifies an instance on all nodes. */
    public record Place(ServiceName service, Instance.Address address) {}

    /** Sends the order to other nodes. Thread-safe and non-blocking. */
    @FunctionalInterface
    public interface Peers {
        /**
         * Calls {@link UnconfirmedInstances#remove} on a node. Fails if the node does not answer.
         */
        CompletionStage<UnconfirmedRemoval> remove(NodeId node, Optional<ServiceName> service);
    }
}
