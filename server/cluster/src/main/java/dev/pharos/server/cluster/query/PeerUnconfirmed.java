package dev.pharos.server.cluster.query;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.cluster.codec.Fields;
import dev.pharos.server.cluster.codec.NamingFields;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.naming.UnconfirmedInstances;
import dev.pharos.server.spi.naming.UnconfirmedRemoval;
import dev.pharos.server.spi.naming.UnconfirmedRemoval.Place;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Tells other nodes to remove their unconfirmed instances. {@link PeerInstanceRecords#open} serves
 * the query, because both classes use the same topic.
 */
public record PeerUnconfirmed(PeerNetwork network) implements UnconfirmedRemoval.Peers {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final PeerQuery<Optional<ServiceName>, UnconfirmedRemoval> REMOVE =
            new PeerQuery<>(
                    PeerNetwork.Topic.INSTANCE_RECORDS,
                    4,
                    io -> io.optional(service -> service, NamingFields.SERVICE),
                    io ->
                            new UnconfirmedRemoval(
                                    io.list(
                                            UnconfirmedRemoval::instances,
                                            PeerUnconfirmed::place)));

    static PeerQuery.Handler<?, ?> handler(UnconfirmedInstances here) {
        return new PeerQuery.Handler<>(
                REMOVE, service -> here.remove(service).thenApply(UnconfirmedRemoval::of));
    }

    @Override
    public CompletionStage<UnconfirmedRemoval> remove(NodeId node, Optional<ServiceName> service) {
        return REMOVE.ask(network, node, service, TIMEOUT);
    }

    private static Place place(Fields<Place> io) {
        return new Place(
                io.field(Place::service, NamingFields.SERVICE),
                io.field(Place::address, NamingFields.ADDRESS));
    }
}
