package dev.pharos.server.spi.finding;

import dev.pharos.core.model.Resource;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.util.List;
import java.util.function.Predicate;

/**
 * Combines the findings of this node and of all nodes that it reaches. Nodes that reach one another
 * therefore give the same answer. Thread-safe and non-blocking.
 */
public interface Diagnosis {
    /**
     * A finding, with the nodes that report it.
     *
     * @param nodes the addresses of these nodes. The list is empty outside of a cluster.
     * @param isConsequence whether the finding follows from the nearest earlier entry that is no
     *     consequence
     */
    record Entry(Finding finding, List<NodeAddress> nodes, boolean isConsequence) {
        public Entry {
            nodes = List.copyOf(nodes);
        }
    }

    /**
     * Returns the findings, the most harmful first. Each finding is followed by its consequences.
     * The names of resources that the caller may not read are hidden.
     */
    List<Entry> shownTo(Predicate<Resource> mayRead);
}
