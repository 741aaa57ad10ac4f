package dev.pharos.server.state;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.core.replication.LiveNodes;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Says why the naming state machine has changed some instances. */
sealed interface ChangeSource {
    /** This node applies a command for ephemeral instances itself. */
    record Applied(EphemeralCommand command) implements ChangeSource {}

    /** A committed command from the Raft log. */
    record Committed(PersistentCommand command) implements ChangeSource {}

    /**
     * Writes that were replicated from another node.
     *
     * @param isWholeState whether the writes come from merging that node's whole state
     */
    record Replicated(NodeId from, boolean isWholeState) implements ChangeSource {}

    /**
     * This node has forwarded a command to another node, and applies the changes from that node's
     * response.
     */
    record Answered(NodeId from) implements ChangeSource {}

    /**
     * A change in the liveness of other nodes.
     *
     * @param gone the nodes that have become unreachable
     */
    record Liveness(List<NodeId> living, List<NodeId> gone) implements ChangeSource {
        static Liveness of(Optional<LiveNodes> before, LiveNodes now) {
            List<NodeId> earlier = before.map(Liveness::outOfReach).orElse(List.of());
            List<NodeId> all = outOfReach(now);
            List<NodeId> latest = all.stream().filter(node -> !earlier.contains(node)).toList();
            return new Liveness(now.living(), latest.isEmpty() ? all : latest);
        }

        private static List<NodeId> outOfReach(LiveNodes nodes) {
            return nodes.peers().entrySet().stream()
                    .filter(peer -> !peer.getValue().presence().isShown())
                    .map(Map.Entry::getKey)
                    .toList();
        }
    }

    /**
     * A restored snapshot, or a command that this node replays while it catches up. These changes
     * happened in the past, so they cause no events.
     */
    record Past() implements ChangeSource {}
}
