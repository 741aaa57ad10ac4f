package dev.pharos.core.replication;

import dev.pharos.core.model.NodeId;
import java.util.Comparator;

/**
 * The Lamport timestamp of a value. If a key has two values, the value with the higher timestamp
 * wins. No wall clock is involved.
 *
 * <p>Timestamps are compared by {@code order} first. So a new registration always wins over an
 * update of an older registration.
 *
 * @param order the sequence number of the registration, which updates do not change
 * @param registrar the node where the client registered
 * @param count the Lamport counter of this write, which is higher than every counter that the
 *     writer has seen
 * @param writer the node that made this write
 */
public record LamportTimestamp(long order, NodeId registrar, long count, NodeId writer)
        implements Comparable<LamportTimestamp> {
    /** Timestamp of writes by a standalone node. */
    static final LamportTimestamp NONE = new LamportTimestamp(0, new NodeId(""), 0, new NodeId(""));

    private static final Comparator<LamportTimestamp> LATER =
            Comparator.comparingLong(LamportTimestamp::order)
                    .thenComparing(LamportTimestamp::registrar)
                    .thenComparingLong(LamportTimestamp::count)
                    .thenComparing(LamportTimestamp::writer);

    @Override
    public int compareTo(LamportTimestamp other) {
        return LATER.compare(this, other);
    }
}
