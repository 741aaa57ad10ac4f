package dev.pharos.server.cluster.query;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.cluster.codec.CodecException;
import dev.pharos.server.cluster.codec.NamingFields;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.PeerLink;
import dev.pharos.server.spi.naming.AddressFilter;
import dev.pharos.server.spi.naming.InstanceEvent;
import dev.pharos.server.spi.naming.InstanceRecords;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Records of another node, which is asked for each call. Its times are moved to the clock of this
 * node if the two clocks provably differ.
 *
 * <p>Fails: also for a node of a release without records.
 */
public final class PeerInstanceRecords implements InstanceRecords {
    private static final Duration EVENTS_TIMEOUT = Duration.ofSeconds(2);

    /** Shorter, because a list of instances waits for it. */
    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(1);

    // Numbers of the queries. Another format needs another number.
    private static final int EVENTS = 1;
    private static final int CONTACTS = 2;
    private static final int REMOVALS = 3;

    private final NodeRuntime runtime;
    private final PeerLink link;
    private final NodeId peer;

    private PeerInstanceRecords(NodeRuntime runtime, PeerLink link, NodeId peer) {
        this.runtime = runtime;
        this.link = link;
        this.peer = peer;
    }

    /** Starts to answer other nodes from {@code here}, and returns the records of each of them. */
    public static Function<NodeId, InstanceRecords> open(
            NodeRuntime runtime, PeerLink link, InstanceRecords here) {
        link.handle(
                PeerLink.Topic.INSTANCE_RECORDS,
                (_, message) -> {
                    try {
                        return answer(runtime, here, new ByteReader(ByteBuffer.wrap(message)));
                    } catch (CodecException
                            | FaultException e) { // if thrown, it would end the connection
                        return CompletableFuture.failedStage(e);
                    }
                });
        return peer -> new PeerInstanceRecords(runtime, link, peer);
    }

    private static CompletionStage<byte[]> answer(
            NodeRuntime runtime, InstanceRecords here, ByteReader in) {
        int query = in.int8();
        return switch (query) {
            case EVENTS ->
                    here.events(NamingFields.name(in))
                            .thenApply(all -> answer(runtime, all, InstanceRecordFields::event));
            case CONTACTS ->
                    here.contacts(NamingFields.name(in), in.each(InstanceRecordFields::address))
                            .thenApply(all -> answer(runtime, all, InstanceRecordFields::contact));
            case REMOVALS ->
                    here.removals(new AddressFilter(in.text()))
                            .thenApply(all -> answer(runtime, all, InstanceRecordFields::removal));
            default -> throw in.broken("the unknown query " + query);
        };
    }

    private static <T> byte[] answer(
            NodeRuntime runtime, List<T> items, BiConsumer<ByteWriter, T> write) {
        ByteWriter out = new ByteWriter();
        out.int64(runtime.millis());
        out.each(items, write);
        return out.toBytes();
    }

    @Override
    public CompletionStage<List<InstanceEvent>> events(ServiceName service) {
        return ask(query(EVENTS, service), EVENTS_TIMEOUT, InstanceRecordFields::event);
    }

    @Override
    public CompletionStage<List<Removal>> removals(AddressFilter filter) {
        ByteWriter query = new ByteWriter();
        query.int8(REMOVALS);
        query.text(filter.wanted());
        return ask(query, LIST_TIMEOUT, InstanceRecordFields::removal);
    }

    @Override
    public CompletionStage<List<Contact>> contacts(
            ServiceName service, List<Instance.Address> addresses) {
        ByteWriter query = query(CONTACTS, service);
        query.each(addresses, InstanceRecordFields::address);
        return ask(query, LIST_TIMEOUT, InstanceRecordFields::contact);
    }

    private static ByteWriter query(int number, ServiceName service) {
        ByteWriter out = new ByteWriter();
        out.int8(number);
        NamingFields.name(out, service);
        return out;
    }

    /** {@code read} gets the milliseconds to add to the times of an item. */
    private <T> CompletionStage<List<T>> ask(
            ByteWriter query, Duration timeout, BiFunction<ByteReader, Long, T> read) {
        long sent = runtime.millis();
        return link.request(peer, PeerLink.Topic.INSTANCE_RECORDS, query.toBytes(), timeout)
                .thenApply(
                        answer -> {
                            ByteReader in = new ByteReader(ByteBuffer.wrap(answer));
                            long answered = in.int64();
                            long shift =
                                    Math.clamp(answered, sent, Math.max(sent, runtime.millis()))
                                            - answered;
                            return in.each(item -> read.apply(item, shift));
                        });
    }
}
