package dev.pharos.core.replication;

import dev.pharos.core.model.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The liveness of the cluster's nodes, as this node sees it.
 *
 * @param peers the other nodes whose state is known
 * @param living the nodes that share the work of checking heartbeats. This node is included, unless
 *     it can reach other nodes but none of them can reach it.
 * @param complete whether this node and every other node can reach each other
 */
public record LiveNodes(NavigableMap<NodeId, Peer> peers, List<NodeId> living, boolean complete) {
    /**
     * The liveness of one incarnation of a node. It decides what happens to the registrations of
     * the clients that are connected to that node.
     */
    public enum Presence {
        /** The node is reachable. */
        PRESENT,
        /**
         * The node has been unreachable for a short time, is reachable only from other nodes, or
         * has restarted. The instances of its clients stay visible. A client that registers the
         * same address replaces such an instance.
         */
        AWAY,
        /**
         * The node has been unreachable for so long that its clients are considered dead. Their
         * instances are hidden, but are kept in case the node comes back.
         */
        HIDDEN,
        /** The node was removed permanently. The registrations of its clients are dropped. */
        LOST;

        /** Returns whether instances of clients connected to the node are visible. */
        public boolean isShown() {
            return this == PRESENT || this == AWAY;
        }
    }

    /**
     * The state of another node.
     *
     * @param boot the number of its latest known incarnation, or 0 if the node has never responded
     */
    public record Peer(long boot, Presence presence) {}

    public LiveNodes {
        peers = Collections.unmodifiableNavigableMap(new TreeMap<>(peers));
        living = List.copyOf(living);
    }

    /** Returns the liveness as seen by a node that knows no other nodes. */
    public static LiveNodes alone(NodeId self) {
        return new LiveNodes(new TreeMap<>(), List.of(self), true);
    }

    /**
     * Returns the liveness of one incarnation of a node.
     *
     * @param before the previous liveness of the incarnation. A hidden incarnation stays hidden
     *     when its node restarts.
     */
    Presence of(NodeIncarnation incarnation, Presence before) {
        Peer peer = peers.get(incarnation.node());
        if (peer == null) {
            return Presence.AWAY;
        }
        if (!peer.presence().isShown() || peer.boot() == incarnation.boot()) {
            return peer.presence();
        }
        return before == Presence.HIDDEN ? Presence.HIDDEN : Presence.AWAY;
    }
}
