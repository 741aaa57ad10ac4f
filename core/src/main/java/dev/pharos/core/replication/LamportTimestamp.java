package dev.pharos.core.replication;

import dev.pharos.core.model.NodeId;
import java.util.Comparator;

/**
 * The Lamport timestamp of a value. Each write gets a count that is higher than every count that
 * its node has seen, so no wall clock is involved.
 *
 * <p>If a key has two values, the value with the higher timestamp wins. The registration order is
 * compared first, so a later registration wins over any update of an earlier registration.
 *
 * @param order the sequence number of the registration, which updates do not change
 * @param registrar the node where the client registered
 * @param count the Lamport counter of this write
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
