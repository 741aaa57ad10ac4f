package dev.pharos.server.cluster.query;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.cluster.codec.Fields;
import dev.pharos.server.cluster.codec.Format;
import dev.pharos.server.cluster.codec.Formats;
import dev.pharos.server.cluster.codec.NamingFields;
import dev.pharos.server.cluster.query.PeerQuery.Handler;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.naming.AddressFilter;
import dev.pharos.server.spi.naming.InstanceEvent;
import dev.pharos.server.spi.naming.InstanceRecords;
import dev.pharos.server.spi.naming.InstanceRecords.Removal;
import dev.pharos.server.spi.naming.UnconfirmedInstances;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Reads what another node has recorded about instances, such as their events and last heartbeats.
 * Each call sends a query to that node. If the clocks of the two nodes clearly differ, the times in
 * the answer are converted to this node's clock.
 *
 * <p>Calls fail if the other node does not answer.
 */
public record PeerInstanceRecords(NodeRuntime runtime, PeerNetwork network, NodeId peer)
        implements InstanceRecords {
    private static final Duration EVENTS_TIMEOUT = Duration.ofSeconds(2);

    /**
     * The timeout for queries whose answers are shown in a list of instances. It is short, so that
     * a slow node does not delay the list for long.
     */
    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(1);

    // The numbers of the queries. PeerUnconfirmed uses the number 4.
    private static final int CONTACTS = 2;
    private static final int EVENTS = 5;
    private static final int REMOVALS = 6;

    private record Instances(ServiceName service, List<Instance.Address> addresses) {
        static Instances fields(Fields<Instances> io) {
            return new Instances(
                    io.field(Instances::service, NamingFields.SERVICE),
                    io.list(Instances::addresses, NamingFields.ADDRESS));
        }
    }

    /**
     * Starts to answer the queries of other nodes. Returns a function for querying other nodes.
     *
     * @param here the records of this node
     */
    public static Function<NodeId, InstanceRecords> open(
            NodeRuntime runtime,
            PeerNetwork network,
            InstanceRecords here,
            UnconfirmedInstances unconfirmed) {
        Function<String, CompletionStage<List<Removal>>> removed =
                text -> here.removals(new AddressFilter(text));
        PeerQuery.serve(
                network,
                List.of(
                        new Handler<>(events(runtime), here::events),
                        PeerUnconfirmed.handler(unconfirmed),
                        new Handler<>(
                                contacts(runtime),
                                some -> here.contacts(some.service, some.addresses)),
                        new Handler<>(removals(runtime), removed)));
        return peer -> new PeerInstanceRecords(runtime, network, peer);
    }

    @Override
    public CompletionStage<List<InstanceEvent>> events(ServiceName service) {
        return events(runtime).ask(network, peer, service, EVENTS_TIMEOUT);
    }

    private static PeerQuery<ServiceName, List<InstanceEvent>> events(NodeRuntime clock) {
        return query(EVENTS, NamingFields.SERVICE, clock, InstanceRecordFields::event);
    }

    @Override
    public CompletionStage<List<Contact>> contacts(
            ServiceName service, List<Instance.Address> addresses) {
        return contacts(runtime)
                .ask(network, peer, new Instances(service, addresses), LIST_TIMEOUT);
    }

    private static PeerQuery<Instances, List<Contact>> contacts(NodeRuntime clock) {
        return query(CONTACTS, Instances::fields, clock, InstanceRecordFields::contact);
    }

    @Override
    public CompletionStage<List<Removal>> removals(AddressFilter filter) {
        return removals(runtime).ask(network, peer, filter.wanted(), LIST_TIMEOUT);
    }

    private static PeerQuery<String, List<Removal>> removals(NodeRuntime clock) {
        return query(REMOVALS, Formats.TEXT, clock, InstanceRecordFields::removal);
    }

    /**
     * Creates a query that converts the times in its answer to this node's clock. Send the query
     * immediately, because the conversion assumes that it is sent now.
     *
     * @param item the format of one item of the answer. Its second argument is the clock difference
     *     in milliseconds, which must be added to the item's times.
     */
    private static <Q, T> PeerQuery<Q, List<T>> query(
            int number,
            Format<Q> question,
            NodeRuntime clock,
            BiFunction<Fields<T>, Long, T> item) {
        long sent = clock.millis();
        Format<List<T>> answer =
                io -> {
                    long answered = io.int64(_ -> clock.millis());
                    long nearest = Math.clamp(answered, sent, Math.max(sent, clock.millis()));
                    return io.list(items -> items, one -> item.apply(one, nearest - answered));
                };
        return new PeerQuery<>(PeerNetwork.Topic.INSTANCE_RECORDS, number, question, answer);
    }
}
