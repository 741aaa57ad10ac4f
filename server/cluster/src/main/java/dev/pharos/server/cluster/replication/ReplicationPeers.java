package dev.pharos.server.cluster.replication;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.replication.LiveNodes;
import dev.pharos.core.replication.LiveNodes.Presence;
import dev.pharos.core.replication.NodeIncarnation;
import dev.pharos.server.cluster.replication.ReplicationMessages.HeardNode;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.ClusterView.Cluster;
import dev.pharos.server.spi.cluster.PeerLiveness;
import dev.pharos.server.spi.cluster.PeerNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Tracks the liveness of the other nodes, from this node's own observations and from the reports of
 * reachable nodes.
 *
 * <p>Not thread-safe, except where a method says so.
 */
final class ReplicationPeers {
    /**
     * How long the clients of a removed node have to move to another node. The time counts from the
     * last contact with the removed node.
     */
    private static final long LEAVING_MILLIS = 20_000;

    private final NodeRuntime runtime;
    private final ReplicationSettings settings;
    private final PeerNetwork network;
    private final NodeId self;
    private final long startMillis;
    private final TreeMap<NodeId, ReplicationPeer> peers = new TreeMap<>();
    private Set<NodeId> connectionNodes = Set.of();

    /** The time of the last contact with each reachable node, by node id and boot number. */
    private volatile Map<NodeIncarnation, Long> heard = Map.of();

    ReplicationPeers(
            NodeRuntime runtime, ReplicationSettings settings, PeerNetwork network, NodeId self) {
        this.runtime = runtime;
        this.settings = settings;
        this.network = network;
        this.self = self;
        this.startMillis = runtime.steadyMillis();
    }

    /** Returns the replication state for a node, and creates it if the node is new. */
    ReplicationPeer get(NodeId id) {
        return peers.computeIfAbsent(id, one -> new ReplicationPeer(one, runtime.steadyMillis()));
    }

    List<ReplicationPeer> all() {
        return List.copyOf(peers.values());
    }

    Set<NodeId> ids() {
        return peers.keySet();
    }

    /** Sets the nodes that have at least one connected client with a registered instance. */
    void setConnectionNodes(Set<NodeId> nodes) {
        connectionNodes = nodes;
    }

    /**
     * Processes a peer's list of the nodes that the peer can reach. Returns the listed nodes whose
     * instances are currently hidden on this node.
     *
     * <p>To show those instances again, first fetch the peer's data, and only then call {@link
     * #setShown}.
     */
    List<HeardNode> applyReport(List<HeardNode> others, long nowMillis) {
        List<HeardNode> hidden = new ArrayList<>();
        for (HeardNode one : others) {
            network.heardElsewhere(one.incarnation().node(), nowMillis - one.agoMillis());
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

    /**
     * Returns the nodes that this node can reach, except {@code other}. The list is meant to be
     * sent to {@code other}. Thread-safe.
     */
    List<HeardNode> heardNodesExcept(NodeId other) {
        long now = runtime.steadyMillis();
        return heard.entrySet().stream()
                .filter(one -> !one.getKey().node().equals(other))
                .map(one -> new HeardNode(one.getKey(), now - one.getValue()))
                .toList();
    }

    /**
     * Returns the liveness of all members. Former members are included as long as instances of
     * their connected clients are still registered.
     */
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
        boolean complete = allNamed || now - startMillis > ReplicationPeer.LOST_AFTER_MILLIS;
        for (ReplicationPeer peer : peers.values()) {
            boolean member = members.contains(peer.id);
            Presence presence = peer.presence(settings, now);
            // A peer that is missing from the member list may still be a member, because the list
            // can be incomplete right after this node has joined. So also wait until no node has
            // heard from the peer for LEAVING_MILLIS.
            if (allNamed && !member && peer.silentMillis(now) > LEAVING_MILLIS) {
                presence = Presence.LOST;
            } else if (presence == Presence.LOST && member && !hasMajority) {
                // This node cannot reach a majority, so the network problem may be on its own side.
                // Hide the peer's instances instead of removing them.
                presence = Presence.HIDDEN;
            }
            seen.put(peer.id, new LiveNodes.Peer(peer.incarnation().boot(), presence));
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
        return new LiveNodes(
                seen, owners(cluster, living, members), complete, network.silentPeers());
    }

    /**
     * Returns the nodes that check instance heartbeats. Each instance address is assigned to one of
     * these nodes.
     *
     * <p>This node is left out if its connections work only in the outgoing direction, for example
     * after its removal from the cluster. It then receives no forwarded heartbeats, and would
     * wrongly remove healthy instances from the whole cluster.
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
        return network.reaches(peer)
                && cluster.find(peer)
                        .filter(node -> node.liveness() == PeerLiveness.UP)
                        .isPresent();
    }
}
