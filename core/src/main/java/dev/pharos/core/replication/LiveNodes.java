package dev.pharos.core.replication;

import dev.pharos.core.model.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Liveness of the cluster's nodes, as this node sees it.
 *
 * @param peers the other nodes that are known; the state of any other node is not known yet
 * @param living the nodes that share the heartbeat checks; this one too, unless it reaches nodes of
 *     which none reaches it
 * @param complete whether every node reaches this one and is reached by it
 */
public record LiveNodes(NavigableMap<NodeId, Peer> peers, List<NodeId> living, boolean complete) {
    /**
     * Liveness of one incarnation of a node, which decides what happens to the registrations of
     * clients connected to it.
     */
    public enum Presence {
        /** In reach. */
        PRESENT,
        /**
         * Out of reach for a short time, in reach of other nodes only, or restarted since.
         * Instances of its connections stay visible, and a client that registers one of their
         * addresses takes it over.
         */
        AWAY,
        /**
         * Out of reach for so long that its clients count as gone. Their instances are hidden, and
         * kept in case the node returns.
         */
        HIDDEN,
        /** Removed for good: the registrations of its connections are dropped. */
        LOST;

        /** Returns whether instances of clients connected to the node are visible. */
        public boolean isShown() {
            return this == PRESENT || this == AWAY;
        }
    }

    /**
     * Another node.
     *
     * @param boot the latest incarnation that is known; 0 if the node was never heard
     */
    public record Peer(long boot, Presence presence) {}

    public LiveNodes {
        peers = Collections.unmodifiableNavigableMap(new TreeMap<>(peers));
        living = List.copyOf(living);
    }

    /** Returns the view of a node that knows no other. */
    public static LiveNodes alone(NodeId self) {
        return new LiveNodes(new TreeMap<>(), List.of(self), true);
    }

    /**
     * Returns the liveness of one incarnation of a node.
     *
     * @param before its liveness until now; an incarnation that was hidden stays hidden when its
     *     node restarts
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
