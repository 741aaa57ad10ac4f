package dev.pharos.core.replication;

/**
 * The unique id of a write to the replicated registrations.
 *
 * @param seq the sequence number of the write. It starts at 1 whenever the node starts, and has no
 *     gaps.
 */
public record WriteId(NodeIncarnation incarnation, long seq) implements Comparable<WriteId> {
    @Override
    public int compareTo(WriteId other) {
        int byOrigin = incarnation.compareTo(other.incarnation);
        return byOrigin != 0 ? byOrigin : Long.compare(seq, other.seq);
    }
}
