package dev.pharos.server.spi.cluster;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.finding.Phrase;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Status of the cluster: members, Raft roles and terms, reachability and lag. Thread: any; never
 * blocks.
 */
public interface ClusterView {
    /**
     * Status of the cluster, as this node sees it.
     *
     * @param cluster the id of the cluster; absent before it is founded
     * @param nodes this node and all nodes of the seed list and the Raft group, ordered by address.
     *     At most one of them is shown as the leader of the newest term, and none as the leader of
     *     an older one
     * @param refusal why durable writes are refused now; absent if they are accepted
     */
    record Cluster(
            NodeId self,
            boolean standalone,
            Optional<String> cluster,
            List<Node> nodes,
            Optional<Fault> refusal) {
        /** Time after which all nodes know that a leader has died. */
        private static final Duration LEADER_LOSS_KNOWN = Duration.ofSeconds(5);

        public Cluster {
            nodes = List.copyOf(nodes);
        }

        /** Returns this node. */
        public Node ownNode() {
            return find(self).orElseThrow();
        }

        /** Returns the leader that this node follows; this node itself if it leads. */
        public Optional<Node> leader() {
            return ownNode().status().flatMap(RaftStatus::leader).flatMap(this::find);
        }

        /** Returns whether this node runs the tasks that only one node of the cluster may run. */
        public boolean isLeading() {
            return standalone
                    || ownNode().status().filter(now -> now.role() == RaftRole.LEADER).isPresent();
        }

        /**
         * Finds another node without trouble that can answer requests that this one cannot: the
         * leader, or else a follower.
         */
        public Optional<Node> findAnswering() {
            return fitOthers(RaftRole.LEADER)
                    .findFirst()
                    .or(
                            () ->
                                    fitOthers(RaftRole.FOLLOWER)
                                            .filter(this::followsLivingLeader)
                                            .findFirst());
        }

        /** Finds the follower without trouble that has applied most of the log. */
        public Optional<Node> findSuccessor() {
            return fitOthers(RaftRole.FOLLOWER)
                    .max(Comparator.comparingLong(node -> node.status().orElseThrow().applied()));
        }

        private Stream<Node> fitOthers(RaftRole role) {
            return nodes.stream()
                    .filter(node -> node.liveness() == PeerLiveness.UP && node.problem().isEmpty())
                    .filter(node -> !node.id().equals(Optional.of(self)))
                    .filter(
                            node ->
                                    node.status()
                                            .filter(status -> status.role() == role)
                                            .isPresent());
        }

        /**
         * Followers do not notice the death of their leader at once, so one that is out of reach
         * here counts only after a while.
         */
        private boolean followsLivingLeader(Node follower) {
            return follower.status()
                    .flatMap(RaftStatus::leader)
                    .flatMap(this::find)
                    .filter(
                            leader ->
                                    leader.liveness() == PeerLiveness.UP
                                            || leader.since().compareTo(LEADER_LOSS_KNOWN) > 0)
                    .isPresent();
        }

        /** Returns the ids of the other nodes, as far as they are known. */
        public List<NodeId> otherIds() {
            return nodes.stream()
                    .flatMap(node -> node.id().stream())
                    .filter(id -> !id.equals(self))
                    .toList();
        }

        /** Finds a node by its id; empty while no node is known to have it. */
        public Optional<Node> find(NodeId id) {
            return nodes.stream().filter(node -> node.id().equals(Optional.of(id))).findFirst();
        }
    }

    /**
     * One node.
     *
     * @param id absent until the node has reported it
     * @param grpcPort as reported by the node, or else derived from the defaults, like the other
     *     ports
     * @param since how long {@code liveness} has not changed
     * @param problem why the node cannot be reached, or else the trouble that it reports; empty if
     *     neither
     * @param status its last reported Raft status; absent before the first report
     */
    record Node(
            NodeAddress address,
            Optional<NodeId> id,
            int grpcPort,
            int peerPort,
            PeerLiveness liveness,
            Duration since,
            String problem,
            Optional<RaftStatus> status) {
        /** Returns the same node with another Raft status. */
        public Node withStatus(RaftStatus now) {
            return new Node(
                    address, id, grpcPort, peerPort, liveness, since, problem, Optional.of(now));
        }
    }

    /**
     * Raft status of a node, as reported by itself.
     *
     * @param votedFor in this term
     * @param leader the leader that it follows, or itself
     * @param applied index of the last log entry that its state includes
     * @param electionDue time until it starts an election, unless it hears from a leader
     * @param heartbeatDue time until the leader's next heartbeat; zero on other nodes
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
         * Returns the same status with an unknown role, for a node that has not confirmed it
         * lately.
         */
        public RaftStatus withUnknownRole() {
            return new RaftStatus(
                    RaftRole.UNKNOWN,
                    term,
                    votedFor,
                    leader,
                    applied,
                    Duration.ZERO,
                    Duration.ZERO);
        }
    }

    Cluster now();

    /** Returns the refusal of a node without a leader in both languages; absent if it has one. */
    default Optional<Phrase> whyNoLeader() {
        return Optional.empty();
    }
}
