package dev.pharos.core.replication;

import dev.pharos.core.model.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Which nodes of the cluster are alive, as this node sees it.
 *
 * @param peers the other nodes whose state is known
 * @param living the nodes that share the work of checking heartbeats. This node is normally
 *     included. It is left out if it can reach other nodes, but none of them can reach it.
 * @param complete whether this node and every other node can reach each other
 * @param silentNodes how many nodes do not answer, although they may still be serving clients
 */
public record LiveNodes(
        NavigableMap<NodeId, Peer> peers, List<NodeId> living, boolean complete, int silentNodes) {
    /**
     * Whether a node is reachable. This decides whether the instances of its connected clients are
     * shown, hidden or removed.
     */
    public enum Presence {
        /** The node is reachable. */
        PRESENT,
        /**
         * The node is temporarily unavailable: it has just become unreachable, it has restarted, or
         * only other nodes can reach it. The instances of its clients stay visible. A new
         * registration at the same address replaces such an instance.
         */
        AWAY,
        /**
         * The failover grace period is over, so the expiry check may hide the instances of the
         * node's clients. Hidden instances are stored in case the node comes back.
         */
        HIDDEN,
        /** The node was removed permanently. The registrations of its clients are dropped. */
        LOST;

        /** Returns whether the node is reachable, or its failover grace period is running. */
        public boolean isShown() {
            return this == PRESENT || this == AWAY;
        }
    }

    /**
     * The state of another node.
     *
     * @param boot the {@link NodeIncarnation#boot} number of the node's latest known start, or 0 if
     *     the node has never responded
     */
    public record Peer(long boot, Presence presence) {}

    public LiveNodes {
        peers = Collections.unmodifiableNavigableMap(new TreeMap<>(peers));
        living = List.copyOf(living);
    }

    /** Returns the liveness as seen by a node that knows no other nodes. */
    public static LiveNodes alone(NodeId self) {
        return new LiveNodes(new TreeMap<>(), List.of(self), true, 0);
    }

    /**
     * Returns the presence of one process of a node. An earlier process of a reachable node is
     * {@code AWAY}.
     */
    Presence of(NodeIncarnation incarnation) {
        Peer peer = peers.get(incarnation.node());
        return peer == null || (peer.presence().isShown() && hasEnded(incarnation))
                ? Presence.AWAY
                : peer.presence();
    }

    /** Returns whether this incarnation differs from the node's latest known incarnation. */
    private boolean hasEnded(NodeIncarnation incarnation) {
        Peer peer = peers.get(incarnation.node());
        return peer != null && peer.boot() != incarnation.boot();
    }

    /** Returns whether the node is known to have started again after this incarnation. */
    boolean hasRestarted(NodeIncarnation incarnation) {
        Peer peer = peers.get(incarnation.node());
        return peer != null && peer.boot() > incarnation.boot();
    }
}
