package dev.pharos.core.replication;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.NodeId;
import java.util.List;
import java.util.TreeSet;

/**
 * Chooses the node that checks the heartbeats of a client, using rendezvous hashing. All nodes with
 * the same member list make the same choice. When a node leaves, only the clients of that node are
 * reassigned.
 *
 * <p>This is the "highest random weight" method of Thaler and Ravishankar, 1998.
 */
public record RendezvousHash(List<NodeId> nodes) {
    public RendezvousHash {
        nodes = List.copyOf(new TreeSet<>(nodes));
    }

    /** Returns the node that checks the heartbeats of a client. Requires at least one node. */
    public NodeId of(ClientId client) {
        NodeId best = nodes.getFirst();
        long most = Long.MIN_VALUE;
        for (NodeId node : nodes) {
            long weight = new StableHash().add(node.value()).add(client.value()).value();
            if (weight > most) {
                most = weight;
                best = node;
            }
        }
        return best;
    }
}
