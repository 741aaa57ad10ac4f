package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.NodeReport;
import dev.pharos.server.cluster.report.NodeTrouble;
import dev.pharos.server.cluster.report.SeedStatus;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.cluster.ClusterView.Cluster;
import dev.pharos.server.spi.cluster.ClusterView.Node;
import dev.pharos.server.spi.cluster.ListPreview;
import dev.pharos.server.spi.cluster.Maintenance;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.cluster.RaftControl;
import dev.pharos.server.spi.cluster.RaftRole;
import dev.pharos.server.spi.cluster.RecoveryPlan;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Executes the maintenance commands that operators send to this node, such as a leader transfer or
 * a drain.
 */
public record ClusterMaintenance(
        NodeRuntime runtime, ClusterMembership membership, TroubleHandler trouble, RaftControl raft)
        implements Maintenance {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(50);

    /** How many times this node checks for the new leader after a transfer, before it gives up. */
    private static final int POLLS_MAX = 100;

    private static final Phrase CHECK_STATUS = new Phrase("check the nodes with pharos status");

    /** Creates the instance, and starts to handle leader transfer requests from other nodes. */
    public static ClusterMaintenance open(
            NodeRuntime runtime,
            ClusterMembership membership,
            TroubleHandler trouble,
            RaftControl raft) {
        membership.network().handle(PeerNetwork.Topic.LEADER_TRANSFER, (_, to) -> answer(to, raft));
        return new ClusterMaintenance(runtime, membership, trouble, raft);
    }

    /**
     * Handles a leader transfer request from another node. The message is the id of the new leader.
     */
    private static CompletionStage<byte[]> answer(byte[] message, RaftControl raft) {
        return CompletableFuture.completedStage(new String(message, StandardCharsets.UTF_8))
                .thenCompose(id -> raft.transferLeadership(new NodeId(id)))
                .thenApply(_ -> new byte[0]);
    }

    @Override
    public ListPreview preview(Optional<String> list) {
        return membership.preview(list);
    }

    @Override
    public RecoveryPlan recover(boolean isConfirmed, List<String> stopped) {
        FaultException.throwIfPresent(membership.removedReason());
        return membership.recovery().run(isConfirmed, stopped);
    }

    @Override
    public CompletionStage<NodeAddress> transferLeader(Optional<NodeAddress> to) {
        Cluster cluster = membership.view().now();
        Node leader = cluster.leader().orElseThrow(() -> new FaultException(membership.noLeader()));
        Node target = to.map(address -> find(cluster, address)).orElseGet(() -> successor(cluster));
        if (target.equals(leader)) {
            return CompletableFuture.completedStage(leader.address());
        }
        if (!target.isFit(RaftRole.FOLLOWER)) {
            Phrase problem =
                    target.problem().isEmpty()
                            ? new Phrase("it is not a follower")
                            : target.problem();
            throw FaultException.unavailable(
                    new Phrase("node {address} cannot lead: {problem}")
                            .with("address", target.address())
                            .with("problem", problem),
                    new Phrase("choose another node"));
        }
        NodeId id = target.id().orElseThrow();
        CompletionStage<?> asked =
                cluster.isLeading() ? raft.transferLeadership(id) : ask(leader, id);
        CompletableFuture<NodeAddress> done = new CompletableFuture<>();
        return asked.thenCompose(_ -> awaitLeader(target, POLLS_MAX, done));
    }

    private CompletionStage<byte[]> ask(Node leader, NodeId to) {
        byte[] message = to.value().getBytes(StandardCharsets.UTF_8);
        return membership
                .network()
                .request(
                        leader.id().orElseThrow(),
                        PeerNetwork.Topic.LEADER_TRANSFER,
                        message,
                        TIMEOUT)
                .exceptionallyCompose(
                        failure -> CompletableFuture.failedStage(notTransferred(leader, failure)));
    }

    private static FaultException notTransferred(Node leader, Throwable failure) {
        return FaultException.unavailable(
                new Phrase("the leader {address} did not transfer the leadership: {reason}")
                        .with("address", leader.address())
                        .with("reason", Phrase.messageOf(StageFailures.cause(failure))),
                new Phrase("try again, or run pharos cluster transfer-leader on the leader"));
    }

    private CompletionStage<NodeAddress> awaitLeader(
            Node target, int polls, CompletableFuture<NodeAddress> done) {
        if (membership.view().now().leader().flatMap(Node::id).equals(target.id())) {
            done.complete(target.address());
        } else if (polls == 0) {
            Phrase late = new Phrase("node {address} did not become the leader in time");
            done.completeExceptionally(
                    FaultException.unavailable(
                            late.with("address", target.address()), CHECK_STATUS));
        } else {
            runtime.after(POLL, runtime.tasks(), () -> awaitLeader(target, polls - 1, done));
        }
        return done;
    }

    private static Node find(Cluster cluster, NodeAddress address) {
        List<NodeAddress> all = cluster.nodes().stream().map(Node::address).toList();
        if (!all.contains(address)) {
            throw new FaultException(
                    new Fault.Invalid(
                            Fault.Topic.UNKNOWN_NODE,
                            "to",
                            address.toString(),
                            new Phrase("one of {all}").with("all", all)));
        }
        return cluster.nodes().get(all.indexOf(address));
    }

    private static Node successor(Cluster cluster) {
        Node own = cluster.ownNode();
        Phrase none = new Phrase("no healthy follower is available to become the leader");
        return cluster.findSuccessor()
                .or(() -> Optional.of(own).filter(node -> node.isFit(RaftRole.FOLLOWER)))
                .orElseThrow(() -> FaultException.unavailable(none, CHECK_STATUS));
    }

    @Override
    public void drain() {
        trouble.drain();
    }

    @Override
    public void undoDrain() {
        trouble.undoDrain();
    }

    @Override
    public Optional<Phrase> majorityWarning() {
        ClusterObservation observation = membership.currentStatus().observation();
        List<NodeId> voters = observation.own().voters();
        long others = troubles(observation).filter(NodeTrouble.NONE::equals).count();
        if (membership.removedReason().isPresent()
                || !voters.contains(observation.self().id())
                || others > voters.size() / 2) {
            return Optional.empty();
        }
        return Optional.of(
                new Phrase(
                                "without this node, only {healthy} of {members} members are"
                                        + " healthy, which is not a majority; durable writes will"
                                        + " fail when this node stops")
                        .with("healthy", others)
                        .with("members", voters.size()));
    }

    @Override
    public boolean holdsMajority() {
        ClusterObservation observation = membership.currentStatus().observation();
        List<NodeId> voters = observation.own().voters();
        List<NodeTrouble> running =
                troubles(observation)
                        .filter(other -> other.kind() != NodeTrouble.Kind.LOG)
                        .toList();
        return voters.contains(observation.self().id())
                && observation.own().trouble().kind() != NodeTrouble.Kind.LOG
                && isNeededForMajority(voters.size(), running);
    }

    /**
     * Returns whether this node should keep running, because a member is down and the cluster would
     * lose its majority without this node.
     *
     * <p>Returns false if none of the other running members is healthy. They may all be shutting
     * down, and must not wait for each other. Every kind of problem is treated as a possible
     * shutdown, because a member reports only one problem at a time.
     *
     * @param running the problem that each other running voter reports, or {@code NONE} for a
     *     healthy voter
     */
    static boolean isNeededForMajority(int voters, List<NodeTrouble> running) {
        boolean isMemberDown = 1 + running.size() < voters;
        return isMemberDown && running.size() == voters / 2 && running.contains(NodeTrouble.NONE);
    }

    /**
     * Returns the problem that each other voter reports about itself, or {@code NONE} for a healthy
     * voter. Voters without a valid status report are skipped.
     */
    private static Stream<NodeTrouble> troubles(ClusterObservation observation) {
        return observation.own().voters().stream()
                .flatMap(voter -> observation.findNode(voter).flatMap(SeedStatus::report).stream())
                .map(NodeReport::trouble);
    }
}
