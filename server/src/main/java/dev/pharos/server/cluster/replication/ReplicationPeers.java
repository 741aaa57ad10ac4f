package dev.pharos.server.cluster.replication;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.replication.LiveNodes;
import dev.pharos.core.replication.LiveNodes.Presence;
import dev.pharos.core.replication.NodeIncarnation;
import dev.pharos.server.cluster.replication.ReplicationMessages.HeardNode;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.ClusterView.Cluster;
import dev.pharos.server.spi.cluster.PeerLink;
import dev.pharos.server.spi.cluster.PeerLiveness;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Liveness of the other nodes, as observed by this node and as reported by nodes in reach.
 *
 * <p>Thread: one at a time, unless stated otherwise.
 */
final class ReplicationPeers {
    /** Time that the clients of a removed node have to move, from when it was last heard. */
    private static final long LEAVING_MILLIS = 20_000;

    private final NodeRuntime runtime;
    private final ReplicationSettings settings;
    private final PeerLink link;
    private final NodeId self;
    private final long startMillis;
    private final TreeMap<NodeId, ReplicationPeer> peers = new TreeMap<>();
    private Set<NodeId> connectionNodes = Set.of();

    /** Incarnations of the nodes in reach, with the time when each was last heard. */
    private volatile Map<NodeIncarnation, Long> heard = Map.of();

    ReplicationPeers(
            NodeRuntime runtime, ReplicationSettings settings, PeerLink link, NodeId self) {
        this.runtime = runtime;
        this.settings = settings;
        this.link = link;
        this.self = self;
        this.startMillis = runtime.steadyMillis();
    }

    /** Returns the state of a node, which is created if it is new. */
    ReplicationPeer get(NodeId id) {
        return peers.computeIfAbsent(id, one -> new ReplicationPeer(one, runtime.steadyMillis()));
    }

    List<ReplicationPeer> all() {
        return List.copyOf(peers.values());
    }

    Set<NodeId> ids() {
        return peers.keySet();
    }

    /** Sets the nodes that have registrations from connections. */
    void setConnectionNodes(Set<NodeId> nodes) {
        connectionNodes = nodes;
    }

    /**
     * Applies what a node in reach reports about others. Returns the nodes that are hidden here;
     * pass them to {@link #setShown} once their changes since then are known.
     */
    List<HeardNode> applyReport(List<HeardNode> others, long nowMillis) {
        List<HeardNode> hidden = new ArrayList<>();
        for (HeardNode one : others) {
            ReplicationPeer other = peers.get(one.incarnation().node());
            if (other != null && other.isShown()) {
                other.heardElsewhere(one, nowMillis);
            } else if (other != null) {
                hidden.add(one);
            }
        }
        return hidden;
    }

    void setShown(List<HeardNode> hidden, long heardMillis) {
        hidden.forEach(one -> get(one.incarnation().node()).heardElsewhere(one, heardMillis));
    }

    /** Returns the nodes that this one hears from, for a report to another node. Thread: any. */
    List<HeardNode> heardNodesExcept(NodeId other) {
        long now = runtime.steadyMillis();
        return heard.entrySet().stream()
                .filter(one -> !one.getKey().node().equals(other))
                .map(one -> new HeardNode(one.getKey(), now - one.getValue()))
                .toList();
    }

    /** Returns the liveness of all members and of all nodes with registrations from connections. */
    LiveNodes liveNodes(Cluster cluster) {
        long now = runtime.steadyMillis();
        boolean allNamed = cluster.nodes().stream().allMatch(node -> node.id().isPresent());
        Set<NodeId> members = new TreeSet<>();
        cluster.nodes().forEach(node -> node.id().ifPresent(members::add));
        members.remove(self);
        members.forEach(this::get);
        connectionNodes.stream().filter(node -> !node.equals(self)).forEach(this::get);

        NavigableMap<NodeId, LiveNodes.Peer> seen = new TreeMap<>();
        List<NodeId> living = new ArrayList<>(List.of(self));
        List<NodeId> removed = new ArrayList<>();
        boolean hasMajority =
                2 * (1 + members.stream().filter(this::isPresent).count()) > members.size() + 1;
        boolean complete = allNamed || now - startMillis > settings.lostAfter().toMillis();
        for (ReplicationPeer peer : peers.values()) {
            boolean member = members.contains(peer.id);
            Presence presence = peer.presence(settings, now);
            // A node that has just joined may not know all members yet, so others' word counts too.
            if (allNamed && !member && peer.silentMillis(now) > LEAVING_MILLIS) {
                presence = Presence.LOST;
            } else if (presence == Presence.LOST && member && !hasMajority) {
                presence = Presence.HIDDEN; // this node itself may be cut off
            }
            seen.put(peer.id, new LiveNodes.Peer(peer.boot(), presence));
            if (member
                    && presence == Presence.PRESENT
                    && peer.reachesThis()
                    && isReached(cluster, peer.id)) {
                living.add(peer.id);
            } else if (member && presence != Presence.LOST) {
                complete = false;
            } else if (!member && presence == Presence.LOST && !connectionNodes.contains(peer.id)) {
                removed.add(peer.id);
            }
        }
        removed.forEach(peers::remove);
        heard =
                peers.values().stream()
                        .filter(peer -> peer.presence(settings, now) == Presence.PRESENT)
                        .collect(
                                Collectors.toMap(
                                        ReplicationPeer::incarnation,
                                        ReplicationPeer::heardMillis));
        return new LiveNodes(seen, owners(cluster, living, members), complete);
    }

    /**
     * Returns the nodes that share the heartbeat checks. A node that reaches others, but is reached
     * by none, is not among them: they forward no heartbeats to it, and would receive its verdicts.
     * So it is with a node that was removed from the cluster.
     */
    private List<NodeId> owners(Cluster cluster, List<NodeId> living, Set<NodeId> members) {
        List<NodeId> reached =
                members.stream().filter(id -> isPresent(id) && isReached(cluster, id)).toList();
        return living.size() == 1 && !reached.isEmpty()
                ? reached
                : living.stream().sorted().toList();
    }

    private boolean isPresent(NodeId member) {
        return get(member).presence(settings, runtime.steadyMillis()) == Presence.PRESENT;
    }

    private boolean isReached(Cluster cluster, NodeId peer) {
        return link.reaches(peer)
                && cluster.find(peer)
                        .filter(node -> node.liveness() == PeerLiveness.UP)
                        .isPresent();
    }
}
