package dev.pharos.server.cluster.report;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.spi.NodeAddress;
import java.util.Optional;

/**
 * Asks the HTTP port of a node what the node is. The answer is not authenticated, so it never
 * changes the members.
 */
public interface HttpProbe {
    /** A probe that no node answers. */
    HttpProbe NONE = _ -> Optional.empty();

    /**
     * The mode and the id of a node.
     *
     * @param id the id of the node, or empty if the node does not tell the id
     */
    record Answer(boolean isStandalone, Optional<NodeId> id) {}

    /** Returns the answer, or empty if no node answers. Blocks for up to some seconds. */
    Optional<Answer> ask(NodeAddress node);
}
