package dev.pharos.server.cluster.query;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.cluster.codec.NamingFields;
import dev.pharos.server.cluster.query.PeerQuery.Format;
import dev.pharos.server.cluster.query.PeerQuery.Handler;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.PeerLink;
import dev.pharos.server.spi.naming.AddressFilter;
import dev.pharos.server.spi.naming.InstanceEvent;
import dev.pharos.server.spi.naming.InstanceRecords;
import dev.pharos.server.spi.naming.InstanceRecords.Removal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The instance records of another node, which is asked for each call. Times are converted to the
 * clock of this node if the two clocks provably differ.
 *
 * <p>Fails: also if the other node runs a release without records.
 */
public record PeerInstanceRecords(NodeRuntime runtime, PeerLink link, NodeId peer)
        implements InstanceRecords {
    private static final Duration EVENTS_TIMEOUT = Duration.ofSeconds(2);

    /** Shorter, because a list of instances waits for it. */
    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(1);

    private static final Format<ServiceName> SERVICE =
            new Format<>(NamingFields::name, NamingFields::name);
    private static final Format<Instances> INSTANCES =
            new Format<>(Instances::write, Instances::read);

    private record Instances(ServiceName service, List<Instance.Address> addresses) {
        static void write(ByteWriter out, Instances some) {
            NamingFields.name(out, some.service);
            out.each(some.addresses, InstanceRecordFields::address);
        }

        static Instances read(ByteReader in) {
            return new Instances(NamingFields.name(in), in.each(InstanceRecordFields::address));
        }
    }

    /** Starts to answer other nodes from {@code here}, and returns the records of each of them. */
    public static Function<NodeId, InstanceRecords> open(
            NodeRuntime runtime, PeerLink link, InstanceRecords here) {
        PeerQuery.serve(
                link,
                List.of(
                        new Handler<>(events(runtime), here::events),
                        new Handler<>(
                                contacts(runtime),
                                some -> here.contacts(some.service, some.addresses)),
                        new Handler<>(
                                removals(runtime),
                                text -> here.removals(new AddressFilter(text)))));
        return peer -> new PeerInstanceRecords(runtime, link, peer);
    }

    @Override
    public CompletionStage<List<InstanceEvent>> events(ServiceName service) {
        return events(runtime).ask(link, peer, service, EVENTS_TIMEOUT);
    }

    private static PeerQuery<ServiceName, List<InstanceEvent>> events(NodeRuntime clock) {
        return query(1, SERVICE, clock, InstanceRecordFields::event, InstanceRecordFields::event);
    }

    @Override
    public CompletionStage<List<Contact>> contacts(
            ServiceName service, List<Instance.Address> addresses) {
        return contacts(runtime).ask(link, peer, new Instances(service, addresses), LIST_TIMEOUT);
    }

    private static PeerQuery<Instances, List<Contact>> contacts(NodeRuntime clock) {
        return query(
                2, INSTANCES, clock, InstanceRecordFields::contact, InstanceRecordFields::contact);
    }

    @Override
    public CompletionStage<List<Removal>> removals(AddressFilter filter) {
        return removals(runtime).ask(link, peer, filter.wanted(), LIST_TIMEOUT);
    }

    private static PeerQuery<String, List<Removal>> removals(NodeRuntime clock) {
        return query(
                3,
                Format.TEXT,
                clock,
                InstanceRecordFields::removal,
                InstanceRecordFields::removal);
    }

    /**
     * Returns a query that is about to be sent. Its answer begins with the time of the answering
     * node.
     *
     * @param read reads an item, and gets the milliseconds to add to its times
     */
    private static <Q, T> PeerQuery<Q, List<T>> query(
            int number,
            Format<Q> question,
            NodeRuntime clock,
            BiConsumer<ByteWriter, T> write,
            BiFunction<ByteReader, Long, T> read) {
        long sent = clock.millis();
        Format<List<T>> answer =
                new Format<>(
                        (out, items) -> {
                            out.int64(clock.millis());
                            out.each(items, write);
                        },
                        in -> {
                            long answered = in.int64();
                            long nearest =
                                    Math.clamp(answered, sent, Math.max(sent, clock.millis()));
                            return in.each(item -> read.apply(item, nearest - answered));
                        });
        return new PeerQuery<>(PeerLink.Topic.INSTANCE_RECORDS, number, question, answer);
    }
}
