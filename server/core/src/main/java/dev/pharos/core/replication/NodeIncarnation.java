package dev.pharos.core.replication;

import dev.pharos.core.model.NodeId;

/**
 * One run of a node's process, from start to stop.
 *
 * @param boot a number that increases with each start of the node. Numbers of different nodes
 *     cannot be compared. The upper 32 bits count the starts. The lower 32 bits are random, so that
 *     two runs have different numbers even if the count was lost with the data folder.
 */
public record NodeIncarnation(NodeId node, long boot) implements Comparable<NodeIncarnation> {
    private static final int COUNT_SHIFT = 32;
    private static final long RANDOM_MASK = (1L << COUNT_SHIFT) - 1;

    /**
     * Creates the id for a run of a node's process.
     *
     * @param starts the number of starts of this node, including the current start
     * @param thrown a random number
     */
    public static NodeIncarnation of(NodeId node, long starts, long thrown) {
        return new NodeIncarnation(node, (starts << COUNT_SHIFT) | (thrown & RANDOM_MASK));
    }

    /** Returns a copy whose boot number is higher than the boot number {@code other}. */
    NodeIncarnation renumberedAfter(long other) {
        return of(node, (other >> COUNT_SHIFT) + 1, boot);
    }

    @Override
    public int compareTo(NodeIncarnation other) {
        int byNode = node.compareTo(other.node);
        return byNode != 0 ? byNode : Long.compare(boot, other.boot);
    }
}
