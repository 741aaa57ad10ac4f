package dev.pharos.server.cluster.replication;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.replication.Delta;
import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.cluster.replication.ReplicationMessages.Kind;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.cluster.PeerNetwork.Topic;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * Sends this node's writes to all reachable peers. A write is a change of ephemeral instances.
 * Writes that are made at about the same time are sent in one message.
 *
 * <p>At most {@value #WAITING_MAX} writes are queued, and further writes are dropped. The peers
 * then notice that writes are missing, and request all instances from this node.
 */
final class WriteBroadcaster {
    private static final int WAITING_MAX = 1 << 17;

    /**
     * The target size of a message, which is a few hundred writes. Messages are kept small because
     * the receiver does nothing else while it applies a message.
     */
    private static final int MESSAGE_BYTES = 1 << 16;

    private final PeerNetwork network;
    private final LongSupplier refMillis;
    private final ToIntFunction<NodeId> levels;
    private final Executor loop;
    private final Queue<List<Delta>> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger count = new AtomicInteger();
    private final AtomicBoolean planned = new AtomicBoolean();
    private volatile List<NodeId> peers = List.of();

    /**
     * Creates the broadcaster. {@code refMillis} returns this node's timestamp for instance lists
     * (Nacos' {@code lastRefTime}).
     */
    WriteBroadcaster(
            PeerNetwork network,
            LongSupplier refMillis,
            ToIntFunction<NodeId> levels,
            Executor loop) {
        this.levels = levels;
        this.network = network;
        this.refMillis = refMillis;
        this.loop = loop;
    }

    /** Sets the nodes that receive the writes. */
    void to(Collection<NodeId> nodes) {
        peers = List.copyOf(nodes);
    }

    /** Queues writes. They must be added in the order in which they were made. */
    void add(List<Delta> writes) {
        if (peers.isEmpty() || count.get() > WAITING_MAX) {
            return;
        }
        count.addAndGet(writes.size());
        waiting.add(writes);
        if (!planned.get() && planned.compareAndSet(false, true)) {
            loop.execute(this::send);
        }
    }

    private void send() {
        planned.set(false);
        List<Delta> writes = new ArrayList<>();
        for (List<Delta> next = waiting.poll(); next != null; next = waiting.poll()) {
            count.addAndGet(-next.size());
            writes.addAll(next);
        }
        peers.stream()
                .collect(
                        Collectors.groupingBy(
                                levels::applyAsInt, TreeMap::new, Collectors.toList()))
                .forEach((level, receivers) -> send(receivers, level, writes));
    }

    private void send(List<NodeId> receivers, int level, List<Delta> all) {
        int writes = 0;
        ByteWriter encoded = new ByteWriter();
        for (Delta write : all) {
            ReplicationFields.delta(encoded, ReplicationFields.forLevel(write, level));
            writes++;
            if (encoded.size() >= MESSAGE_BYTES) {
                send(receivers, writes, encoded);
                writes = 0;
                encoded = new ByteWriter();
            }
        }
        if (writes > 0) {
            send(receivers, writes, encoded);
        }
    }

    /** Sends encoded writes in the format {@link ReplicationFields#WRITES}. */
    private void send(List<NodeId> receivers, int writes, ByteWriter encoded) {
        byte[] message =
                Kind.WRITES.message(
                        out -> {
                            out.int64(refMillis.getAsLong());
                            out.int32(writes);
                            out.append(encoded);
                        });
        receivers.forEach(peer -> network.send(peer, Topic.REPLICATION, message));
    }
}
