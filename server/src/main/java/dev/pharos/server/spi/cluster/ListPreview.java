package dev.pharos.server.spi.cluster;

import dev.pharos.server.spi.NodeAddress;
import java.util.List;

/**
 * Effect that a list of nodes has once all members have it.
 *
 * @param nodes the members and the listed nodes, ordered by address
 * @param mistakes what should be corrected first
 */
public record ListPreview(List<Node> nodes, List<String> mistakes) {
    public ListPreview {
        nodes = List.copyOf(nodes);
        mistakes = List.copyOf(mistakes);
    }

    /** Effect on one node. */
    public enum Change {
        STAYS,
        JOINS,
        LEAVES
    }

    /**
     * One node.
     *
     * @param detail when the change happens, or the trouble of a node that stays
     */
    public record Node(NodeAddress address, Change change, String detail) {}

    /** Returns the number of members afterwards. */
    public int members() {
        return Math.toIntExact(nodes.stream().filter(one -> one.change() != Change.LEAVES).count());
    }

    /** Returns how many of them durable writes need. */
    public int majority() {
        return members() / 2 + 1;
    }
}
