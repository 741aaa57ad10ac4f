package dev.pharos.core.replication;

/**
 * The unique id of a write.
 *
 * @param seq the sequence number of the write within its incarnation. It starts at 1 and has no
 *     gaps.
 */
public record WriteId(NodeIncarnation incarnation, long seq) implements Comparable<WriteId> {
    @Override
    public int compareTo(WriteId other) {
        int byOrigin = incarnation.compareTo(other.incarnation);
        return byOrigin != 0 ? byOrigin : Long.compare(seq, other.seq);
    }
}
