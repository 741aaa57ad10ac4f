package dev.pharos.core.replication;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.NodeId;
import java.util.List;
import java.util.TreeSet;

/**
 * Assigns each address that sends heartbeats to the node that checks them, using rendezvous
 * hashing. Nodes that know the same members choose the same owner. When a node leaves, only the
 * addresses of that node are reassigned.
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
