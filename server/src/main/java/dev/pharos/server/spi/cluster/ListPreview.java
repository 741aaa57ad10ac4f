package dev.pharos.server.spi.cluster;

import dev.pharos.server.spi.NodeAddress;
import java.util.List;

/**
 * A preview of how the membership would change if all members used a given list of nodes.
 *
 * @param nodes the current members and the listed nodes, sorted by address
 * @param mistakes the problems that should be corrected before the list is used
 */
public record ListPreview(List<Node> nodes, List<String> mistakes) {
    public ListPreview {
        nodes = List.copyOf(nodes);
        mistakes = List.copyOf(mistakes);
    }

    /** The effect of the list on one node. */
    public enum Change {
        STAYS,
        JOINS,
        LEAVES
    }

    /**
     * The preview for one node.
     *
     * @param detail a text that says when the change happens, or which problem a remaining node has
     */
    public record Node(NodeAddress address, Change change, String detail) {}

    /** Returns the number of members after the change. */
    public int members() {
        return Math.toIntExact(nodes.stream().filter(one -> one.change() != Change.LEAVES).count());
    }

    /** Returns the number of members that durable writes need after the change. */
    public int majority() {
        return members() / 2 + 1;
    }
}
