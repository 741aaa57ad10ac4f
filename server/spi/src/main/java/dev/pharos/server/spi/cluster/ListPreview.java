package dev.pharos.server.spi.cluster;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeAddress;
import java.util.List;

/**
 * A preview of how the membership would change if all members used a given list of nodes.
 *
 * @param nodes the current members and the listed nodes, sorted by address
 * @param mistakes the problems that should be corrected before the list is used
 * @param notes the trade-offs of the list, which need no correction
 */
public record ListPreview(List<Node> nodes, List<Phrase> mistakes, List<Phrase> notes) {
    public ListPreview {
        nodes = List.copyOf(nodes);
        mistakes = List.copyOf(mistakes);
        notes = List.copyOf(notes);
    }

    /** The effect that the new node list would have on one node. */
    public enum Change {
        STAYS,
        JOINS,
        LEAVES
    }

    /**
     * The preview for one node.
     *
     * @param detail for a node that joins or leaves, a text that says when this will happen. For a
     *     node that stays, a description of any problem that it has.
     */
    public record Node(NodeAddress address, Change change, Phrase detail) {}

    /** Returns the number of members after the change. */
    public int members() {
        return Math.toIntExact(nodes.stream().filter(one -> one.change() != Change.LEAVES).count());
    }

    /**
     * Returns the quorum size after the change, which is the number of members that durable writes
     * need.
     */
    public int majority() {
        return members() / 2 + 1;
    }
}
