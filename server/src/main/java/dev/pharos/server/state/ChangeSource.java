package dev.pharos.server.state;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.core.replication.LiveNodes;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Work of the naming state machine that may change instances. */
sealed interface ChangeSource {
    /** A command for ephemeral instances that is applied here. */
    record Applied(EphemeralCommand command) implements ChangeSource {}

    /** A command of the replicated log. */
    record Committed(PersistentCommand command) implements ChangeSource {}

    /** Writes of another node; {@code isWholeState} if they come from merging its state. */
    record Replicated(NodeId from, boolean isWholeState) implements ChangeSource {}

    /** Writes that another node has made for a request to this one. */
    record Answered(NodeId from) implements ChangeSource {}

    /** A change in the liveness of other nodes; {@code gone} are those no longer in reach. */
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

    /** Snapshots, and commands that this node catches up with: nothing that happens now. */
    record Past() implements ChangeSource {}
}
