package dev.pharos.server.spi.cluster;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Provides the status of the cluster, including its members, their Raft roles and terms, their
 * reachability and their lag. Thread-safe and non-blocking.
 */
public interface ClusterView {
    /**
     * The status of the cluster, as this node sees it.
     *
     * @param cluster the id of the cluster, or empty before the cluster is founded
     * @param nodes this node and all nodes of the node list and the Raft group, sorted by address.
     *     At most one node is shown as the leader, and only for the newest term.
     * @param refusal the reason why durable writes are currently refused, or empty if they are
     *     accepted
     */
    record Cluster(
            NodeId self,
            boolean standalone,
            Optional<String> cluster,
            List<Node> nodes,
            Optional<Fault> refusal) {
        /** The longest time that a follower needs to notice that its leader has failed. */
        private static final Duration LEADER_LOSS_KNOWN = Duration.ofSeconds(5);

        public Cluster {
            nodes = List.copyOf(nodes);
        }

        /** Returns this node. */
        public Node ownNode() {
            return find(self).orElseThrow();
        }

        /** Returns the current leader, which may be this node. */
        public Optional<Node> leader() {
            return ownNode().status().flatMap(RaftStatus::leader).flatMap(this::find);
        }

        /**
         * Returns whether this node is the Raft leader or is standalone. Only such a node runs
         * cluster-wide tasks.
         */
        public boolean isLeading() {
            return standalone || ownNode().role() == RaftRole.LEADER;
        }

        /**
         * Finds a healthy node that can answer requests in place of this node. Prefers the leader
         * to a follower.
         */
        public Optional<Node> findAnswering() {
            Stream<Node> followers = fitOthers(RaftRole.FOLLOWER).filter(this::followsLivingLeader);
            return Stream.concat(fitOthers(RaftRole.LEADER), followers).findFirst();
        }

        /** Finds the healthy follower that has applied the most log entries. */
        public Optional<Node> findSuccessor() {
            return fitOthers(RaftRole.FOLLOWER)
                    .max(Comparator.comparingLong(node -> node.status().orElseThrow().applied()));
        }

        private Stream<Node> fitOthers(RaftRole role) {
            return nodes.stream()
                    .filter(node -> node.isFit(role) && !node.id().equals(Optional.of(self)));
        }

        /**
         * Returns whether the leader of {@code follower} is probably alive. This is true in two
         * cases:
         *
         * <ul>
         *   <li>This node can reach the leader.
         *   <li>This node lost contact with the leader more than {@link #LEADER_LOSS_KNOWN} ago. By
         *       now, the follower would have noticed if the leader were really down.
         * </ul>
         */
        private boolean followsLivingLeader(Node follower) {
            Node leader =
                    follower.status().flatMap(RaftStatus::leader).flatMap(this::find).orElse(null);
            return leader != null
                    && (leader.liveness() == PeerLiveness.UP
                            || leader.since().compareTo(LEADER_LOSS_KNOWN) > 0);
        }

        /** Returns the ids of the other nodes, as far as they are known. */
        public List<NodeId> otherIds() {
            return nodes.stream()
                    .flatMap(node -> node.id().stream())
                    .filter(id -> !id.equals(self))
                    .toList();
        }

        /** Finds a node by its id. Returns empty if no known node has this id. */
        public Optional<Node> find(NodeId id) {
            return nodes.stream().filter(node -> node.id().equals(Optional.of(id))).findFirst();
        }
    }

    /**
     * The status of one node.
     *
     * @param id the node id, or empty until the node has reported it
     * @param grpcPort the gRPC port that the node has reported, or else the default port
     * @param peerPort the port for traffic between nodes that the node has reported, or else the
     *     default port
     * @param since the time since {@code liveness} last changed
     * @param problem if the node is unreachable, the reason for that. If it is reachable, the
     *     problem that it reports, or an empty string.
     * @param status the last Raft status that the node has reported, or empty before its first
     *     report
     */
    record Node(
            NodeAddress address,
            Optional<NodeId> id,
            int grpcPort,
            int peerPort,
            PeerLiveness liveness,
            Duration since,
            Phrase problem,
            Optional<RaftStatus> status) {
        /** Returns the same node with another Raft status. */
        public Node withStatus(RaftStatus now) {
            return new Node(
                    address, id, grpcPort, peerPort, liveness, since, problem, Optional.of(now));
        }

        /** Returns the node's role, or {@link RaftRole#NONE} if the node has no status. */
        public RaftRole role() {
            return status.map(RaftStatus::role).orElse(RaftRole.NONE);
        }

        /** Returns whether the node is up, has no problem, and has the given role. */
        public boolean isFit(RaftRole wanted) {
            return liveness == PeerLiveness.UP && problem.isEmpty() && role() == wanted;
        }
    }

    /**
     * The Raft status that a node reports about itself.
     *
     * @param votedFor the node that it voted for in this term
     * @param leader the leader that it follows, or the node itself if it is the leader
     * @param applied the index of the last log entry that it has applied
     * @param electionDue the time until it starts an election, unless a leader contacts it
     * @param heartbeatDue the time until the leader's next heartbeat, or zero on other nodes
     */
    record RaftStatus(
            RaftRole role,
            long term,
            Optional<NodeId> votedFor,
            Optional<NodeId> leader,
            long applied,
            Duration electionDue,
            Duration heartbeatDue) {
        /**
         * Returns a copy with the role {@code UNKNOWN}. Used for a node that has not confirmed its
         * role recently.
         */
        public RaftStatus withUnknownRole() {
            return withRoleAndNoTimers(RaftRole.UNKNOWN);
        }

        /** Returns this status with both timers set to zero. */
        public RaftStatus withoutTimers() {
            return withRoleAndNoTimers(role);
        }

        private RaftStatus withRoleAndNoTimers(RaftRole newRole) {
            return new RaftStatus(
                    newRole, term, votedFor, leader, applied, Duration.ZERO, Duration.ZERO);
        }
    }

    Cluster now();

    /**
     * Like {@link #now}, but returns a cached status while the cluster is steady. The log indexes
     * and the durations in that status may be arbitrarily old.
     */
    default Cluster recent() {
        return now();
    }

    /** Returns {@link Cluster#isLeading}. This is cheaper than {@link #now}. */
    default boolean isLeading() {
        return now().isLeading();
    }

    /**
     * Returns whether the cluster has a leader, all its nodes respond, and nothing has changed for
     * some seconds. Periodic checks of the cluster may then run less often.
     */
    default boolean isSteady() {
        return false;
    }

    /** Returns {@link Cluster#refusal}. This is cheaper than {@link #now}. */
    default Optional<Fault> refusal() {
        return now().refusal();
    }

    /** Returns the reason why this node has no leader, or empty if it has a leader. */
    default Optional<Phrase> whyNoLeader() {
        return Optional.empty();
    }
}
