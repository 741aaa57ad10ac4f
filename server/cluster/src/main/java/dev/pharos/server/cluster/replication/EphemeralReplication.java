package dev.pharos.server.cluster.replication;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.EphemeralCommand.Renew;
import dev.pharos.core.naming.SilentClient;
import dev.pharos.core.replication.Delta;
import dev.pharos.core.replication.Digest;
import dev.pharos.core.replication.LiveNodes;
import dev.pharos.core.replication.RendezvousHash;
import dev.pharos.core.replication.ReplicatedNamingState.AppliedCommand;
import dev.pharos.core.replication.VersionVector;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.replication.ReplicationMessages.HeardNode;
import dev.pharos.server.cluster.replication.ReplicationMessages.Kind;
import dev.pharos.server.cluster.replication.ReplicationMessages.Report;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.RepeatingTimer;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.ClusterView.Node;
import dev.pharos.server.spi.cluster.PeerLiveness;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.cluster.PeerNetwork.Topic;
import dev.pharos.server.spi.naming.EphemeralCommandLog;
import dev.pharos.server.spi.naming.EphemeralReplica;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replicates ephemeral instances between this node and its peers. It sends this node's writes to
 * the peers, and regularly compares this node's instances with the instances of each peer. If a
 * peer has newer data, this node fetches and merges that peer's instances.
 *
 * <p>The information about peers is accessed only on this component's own event loop. Requests from
 * peers are handled in order on a second event loop.
 */
public final class EphemeralReplication implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EphemeralReplication.class);
    private static final Duration ROUND_INTERVAL = Duration.ofMillis(500);
    private static final Duration START_INTERVAL = Duration.ofMillis(20);

    /** The interval at which each pair of nodes compares its data. */
    private static final Duration COMPARE_INTERVAL = Duration.ofSeconds(2);

    private final NodeRuntime runtime;
    private final ReplicationSettings settings;
    private final EphemeralCommandLog local;
    private final EphemeralReplica state;
    private final PeerNetwork network;
    private final ClusterView view;
    private final ToIntFunction<NodeId> levels;
    private final Executor loop;

    /**
     * Handles the messages and answers of peers, so that the network thread stays free. A thread
     * that adds a task to the state machine may have to run the tasks of many clients too. On the
     * network thread, that work would delay Raft's heartbeats and cause an election.
     */
    private final Executor receiving;

    private final StateTransfer transfer;
    private final ForwardedHeartbeats heartbeats;
    private final WriteBroadcaster broadcaster;
    private final ReplicationPeers peers;
    private final RollCalls rollCalls;
    private final long startMillis;
    private final NodeId self;
    private LiveNodes liveNodes;

    /**
     * Whether the {@link EphemeralReplica} still needs the current set of live nodes, because the
     * last update failed.
     */
    private boolean isLivenessPending;

    private long comparedMillis;
    private volatile RendezvousHash living;

    /** Completes when this node has the instances of its peers, or has stopped waiting for them. */
    private final CompletableFuture<Void> filled = new CompletableFuture<>();

    private final RepeatingTimer rounds = new RepeatingTimer();

    /**
     * The components that replication uses.
     *
     * @param local the log that applies commands on this node
     * @param levels returns the feature level of a peer, or 0 if the level is unknown
     */
    public record Dependencies(
            EphemeralCommandLog local,
            EphemeralReplica state,
            PeerNetwork network,
            ClusterView view,
            ToIntFunction<NodeId> levels) {}

    private EphemeralReplication(
            NodeRuntime runtime,
            ReplicationSettings settings,
            Dependencies dependencies,
            NodeId self) {
        this.runtime = runtime;
        this.settings = settings;
        this.local = dependencies.local();
        this.state = dependencies.state();
        this.network = dependencies.network();
        this.view = dependencies.view();
        this.levels = dependencies.levels();
        this.self = self;
        this.loop = runtime.loop("replication");
        this.receiving = runtime.loop("replica");
        this.liveNodes = LiveNodes.alone(self);
        this.living = new RendezvousHash(liveNodes.living());
        this.transfer = new StateTransfer(network, state, receiving);
        this.broadcaster = new WriteBroadcaster(network, state::refMillis, levels, loop);
        this.heartbeats =
                new ForwardedHeartbeats(runtime, network, loop, key -> living.of(key.client()));
        this.rollCalls = new RollCalls(runtime, dependencies, loop);
        this.startMillis = runtime.steadyMillis();
        this.peers = new ReplicationPeers(runtime, settings, network, self);
    }

    /**
     * Starts the replication. The stage completes when this node has merged the instances of all
     * reachable nodes, or when {@link ReplicationSettings#initialStateTimeout} has passed.
     *
     * <p>Call this after the durable state and the snapshot of ephemeral instances are restored,
     * and before any client request is accepted.
     */
    public static CompletionStage<EphemeralReplication> start(
            NodeRuntime runtime, ReplicationSettings settings, Dependencies dependencies) {
        return dependencies
                .state()
                .incarnation()
                .thenApply(
                        own ->
                                new EphemeralReplication(
                                        runtime, settings, dependencies, own.node()))
                .thenCompose(replication -> replication.begin().thenApply(_ -> replication));
    }

    /**
     * Returns the entry point for client commands about ephemeral instances. It routes each command
     * to the node that must apply it.
     */
    public EphemeralCommandLog log() {
        return new EphemeralCommandRouter(
                this::otherOwner, state, heartbeats, local, network, receiving);
    }

    @Override
    public void close() {
        rounds.close();
    }

    /**
     * Returns the node that is responsible for the heartbeats of a client address, or empty if this
     * node is responsible.
     */
    private Optional<NodeId> otherOwner(ClientId client) {
        RendezvousHash nodes = living;
        return nodes.nodes().size() == 1 && nodes.nodes().getFirst().equals(self)
                ? Optional.empty()
                : Optional.of(nodes.of(client)).filter(node -> !node.equals(self));
    }

    private CompletionStage<Void> begin() {
        state.onWrites(broadcaster::add);
        state.onSilence(clients -> loop.execute(() -> reportSilence(clients)));
        state.onRollCall(call -> loop.execute(() -> rollCalls.ask(peers.ids(), call)));
        network.handle(Topic.REPLICATION, this::receive);
        network.addListener((node, reached) -> loop.execute(() -> reach(node, reached)));
        loop.execute(
                () -> {
                    runRound();
                    rounds.start(runtime, ROUND_INTERVAL, loop, this::isRoundDue, this::runRound);
                    awaitInitialState();
                });
        return filled;
    }

    private void reportSilence(List<SilentClient> clients) {
        List<byte[]> messages = SilenceReports.messages(clients, runtime.steadyMillis());
        for (NodeId peer : peers.ids()) {
            messages.forEach(message -> network.send(peer, Topic.REPLICATION, message));
        }
    }

    /**
     * Completes {@code filled} when this node is {@linkplain ReplicationPeer#isSynced in sync} with
     * all reachable nodes, or when the timeout has passed.
     */
    private void awaitInitialState() {
        long waited = runtime.steadyMillis() - startMillis;
        List<Node> others =
                view.now().nodes().stream()
                        .filter(node -> !node.id().equals(Optional.of(self)))
                        .toList();
        List<Node> lacking = others.stream().filter(node -> !isSyncedOrDown(node)).toList();
        boolean isOver = waited >= settings.initialStateTimeout().toMillis();
        if (isOver || lacking.isEmpty()) {
            long taken = peers.all().stream().filter(ReplicationPeer::isMerged).count();
            LOG.info(
                    "ephemeral instances loaded from other nodes: caught up from={} of={}"
                            + " millis={}",
                    taken,
                    others.size(),
                    waited);
            filled.complete(null);
        } else {
            lacking.forEach(this::compareAgain);
            runtime.after(START_INTERVAL, loop, this::awaitInitialState);
        }
    }

    /**
     * Compares instances with a node again, unless a comparison is in progress. A node that is
     * still starting may not answer the first request.
     */
    private void compareAgain(Node node) {
        node.id()
                .filter(network::reaches)
                .map(peers::get)
                .filter(peer -> peer.comparing == 0)
                .ifPresent(this::compare);
    }

    private boolean isSyncedOrDown(Node node) {
        boolean reached = node.id().filter(network::reaches).isPresent();
        return reached
                ? peers.get(node.id().orElseThrow()).isSynced()
                : node.liveness() != PeerLiveness.UP && !node.problem().isEmpty();
    }

    /**
     * Updates which peers are alive, and compares instances with the peers if a comparison is due.
     */
    private void runRound() {
        updateLiveNodes();
        if (isComparisonDue()) {
            comparedMillis = runtime.steadyMillis();
            compactVersions();
            for (ReplicationPeer peer : peers.all()) {
                // While two nodes agree, only the node with the lower id asks.
                if (!peer.takeConfirmation() || self.compareTo(peer.id) < 0) {
                    compare(peer);
                }
            }
        }
    }

    /**
     * In a steady cluster, a round runs only when a comparison is due. A lost connection or a
     * missing report ends the steady state.
     */
    private boolean isRoundDue() {
        return !view.isSteady() || isComparisonDue();
    }

    private boolean isComparisonDue() {
        // A round may be slightly early, which must not delay the comparison by a whole round.
        long pauseMillis = COMPARE_INTERVAL.toMillis() - ROUND_INTERVAL.toMillis() / 2;
        return runtime.steadyMillis() >= comparedMillis + pauseMillis;
    }

    /**
     * Shrinks the version vector, which has one write counter for each start of each node. Drops
     * the counters of removed nodes, and of nodes' previous starts.
     *
     * <p>Does nothing while a member is temporarily unreachable, which means for less than {@link
     * ReplicationPeer#LOST_AFTER_MILLIS}.
     */
    private void compactVersions() {
        List<Node> nodes = view.recent().nodes();
        if (liveNodes.complete() && nodes.stream().allMatch(node -> node.id().isPresent())) {
            Set<NodeId> known = new TreeSet<>(peers.ids());
            nodes.forEach(node -> node.id().ifPresent(known::add));
            List<VersionVector> seen =
                    liveNodes.living().stream()
                            .filter(node -> !node.equals(self))
                            .map(node -> peers.get(node).seen())
                            .toList();
            state.compactVersions(known, seen);
        }
    }

    private void reach(NodeId node, boolean reached) {
        if (rounds.isClosed() || node.equals(self)) {
            return;
        }
        if (reached) {
            compare(peers.get(node));
        } else {
            peers.get(node).setUnreachable();
            transfer.drop(node);
        }
        updateLiveNodes();
    }

    /**
     * Recomputes which nodes are alive, and passes the result to the {@link EphemeralReplica} if it
     * has changed.
     */
    private void updateLiveNodes() {
        LiveNodes now = peers.liveNodes(view.recent());
        broadcaster.to(peers.ids());
        if (now.equals(liveNodes) && !isLivenessPending) {
            return;
        }
        if (!now.living().equals(liveNodes.living())) {
            LOG.info(
                    "the set of live nodes has changed: living={} complete={}",
                    now.living(),
                    now.complete());
        }
        liveNodes = now;
        isLivenessPending = false;
        living = new RendezvousHash(now.living());
        var _ =
                state.updateLiveNodes(now)
                        .whenComplete(
                                (known, failure) -> loop.execute(() -> updated(known, failure)));
    }

    private void updated(Set<NodeId> connectionNodes, @Nullable Throwable failure) {
        if (failure == null) {
            peers.setConnectionNodes(connectionNodes);
        } else {
            isLivenessPending = true;
        }
    }

    /**
     * Compares this node's instances with a peer's instances, by exchanging reports that contain a
     * digest of the data.
     */
    private void compare(ReplicationPeer peer) {
        if (network.reaches(peer.id)) {
            peer.comparing++;
            var _ =
                    exchangeReports(peer.id)
                            .thenCompose(theirs -> compareWith(peer, theirs))
                            .whenComplete((_, failure) -> comparisonEnded(peer, failure));
        }
    }

    /** Sends this node's report to a peer, and returns the peer's report. */
    private CompletionStage<Report> exchangeReports(NodeId peer) {
        // Send the report on the event loop that also sends this node's writes, so that the report
        // cannot overtake them. If the report arrived first, the peer would think that the writes
        // were lost.
        return report(peer)
                .thenComposeAsync(mine -> send(peer, mine), loop)
                .thenApplyAsync(
                        answer -> ReplicationMessages.REPORT.decode(ByteBuffer.wrap(answer)),
                        receiving);
    }

    private CompletionStage<byte[]> send(NodeId peer, Report mine) {
        byte[] message = Kind.REPORT.message(ReplicationMessages.REPORT, mine);
        return network.request(peer, Topic.REPLICATION, message, COMPARE_INTERVAL);
    }

    private CompletionStage<Void> compareWith(ReplicationPeer peer, Report theirs) {
        return state.digest().thenAccept(mine -> compared(peer, mine, theirs));
    }

    private void comparisonEnded(ReplicationPeer peer, @Nullable Throwable failure) {
        if (failure != null) {
            LOG.debug("could not compare instances with node {}: {}", peer.id, failure);
        }
        loop.execute(() -> peer.comparing--);
    }

    private CompletionStage<Report> report(NodeId to) {
        return state.incarnation()
                .thenCombine(
                        state.digest(),
                        (incarnation, digest) ->
                                new Report(
                                        incarnation,
                                        network.reaches(to),
                                        digest,
                                        state.refMillis(),
                                        peers.heardNodesExcept(to)));
    }

    private void compared(ReplicationPeer peer, Digest mine, Report theirs) {
        state.raiseRefMillis(theirs.refMillis());
        loop.execute(
                () -> {
                    applyReport(peer, theirs);
                    peer.recordStreaming(mine, theirs);
                    if (peer.isAhead(mine, theirs.digest())) {
                        fetch(peer);
                    }
                    updateLiveNodes();
                });
    }

    /**
     * Applies a peer's report about itself and about the nodes that it can reach.
     *
     * <p>Example: this node cannot reach node C, and has hidden C's instances. If the peer reports
     * that C is alive, this node fetches the latest instances from the peer, and then shows C's
     * instances again.
     */
    private void applyReport(ReplicationPeer peer, Report report) {
        long now = runtime.steadyMillis();
        peer.recordContact(report, now);
        List<HeardNode> hidden = peers.applyReport(report.heardNodes(), now);
        if (!hidden.isEmpty()) {
            fetch(peer, () -> peers.setShown(hidden, now));
        }
    }

    private void fetch(ReplicationPeer peer) {
        fetch(peer, () -> {});
    }

    private void fetch(ReplicationPeer peer, Runnable then) {
        if (rounds.isClosed() || peer.requestingState) {
            return;
        }
        peer.requestingState = true;
        var _ =
                transfer.fetch(peer.id)
                        .whenComplete(
                                (_, failure) -> loop.execute(() -> fetched(peer, failure, then)));
    }

    private void fetched(ReplicationPeer peer, Throwable failure, Runnable then) {
        peer.requestingState = false;
        if (failure == null) {
            peer.setMerged();
            then.run();
            updateLiveNodes();
        } else {
            LOG.info("could not fetch the instances of node {}: {}", peer.id, failure.toString());
        }
    }

    private CompletionStage<byte[]> receive(NodeId from, byte[] message) {
        return CompletableFuture.supplyAsync(() -> answer(from, message), receiving)
                .thenCompose(answer -> answer);
    }

    private CompletionStage<byte[]> answer(NodeId from, byte[] message) {
        ByteReader in = new ByteReader(message);
        return switch (ReplicationMessages.kind(in)) {
            case WRITES -> {
                state.raiseRefMillis(in.int64());
                yield state.applyInOrder(ReplicationFields.WRITES.read(in))
                        .thenApply(all -> received(from, all));
            }
            case RENEWALS -> {
                for (Renew renew : ReplicationMessages.renewals(in, runtime.steadyMillis())) {
                    var _ = local.append(renew);
                }
                yield CompletableFuture.completedStage(new byte[0]);
            }
            case SILENT_CLIENTS -> {
                state.acceptSilence(SilenceReports.format(runtime.steadyMillis()).read(in));
                yield CompletableFuture.completedStage(new byte[0]);
            }
            case ROLL_CALL -> rollCalls.answer(in);
            case REPORT -> answerReport(from, ReplicationMessages.REPORT.read(in));
            case STATE_PIECE ->
                    transfer.serve(from, ReplicationMessages.PIECE_REQUEST.read(in))
                            .thenApply(
                                    piece ->
                                            ReplicationMessages.PIECE.encode(
                                                    piece.forLevel(levels.applyAsInt(from))));
            case COMMAND ->
                    answerCommand(from, ReplicationMessages.command(in, runtime.steadyMillis()));
        };
    }

    /**
     * Applies a forwarded command, unless this node is still starting. In that case, the sender
     * applies the command itself. A starting node may not know of an earlier deregistration, which
     * would then win over the new registration.
     */
    private CompletionStage<byte[]> answerCommand(NodeId from, EphemeralCommand command) {
        return filled.isDone()
                ? state.applyForwarded(command)
                        .thenApply(applied -> performed(applied, levels.applyAsInt(from)))
                : CompletableFuture.completedStage(
                        ReplicationMessages.APPLIED.encode(Optional.empty()));
    }

    private CompletionStage<byte[]> answerReport(NodeId from, Report theirs) {
        state.raiseRefMillis(theirs.refMillis());
        return report(from)
                .thenApply(
                        mine -> {
                            loop.execute(() -> compareDigests(from, mine.digest(), theirs));
                            return ReplicationMessages.REPORT.encode(mine);
                        });
    }

    /**
     * Applies a peer's report. If the report counts writes that this node has not received, fetches
     * all instances of the peer. Those writes must have been lost, because a peer sends its writes
     * before the report.
     */
    private void compareDigests(NodeId from, Digest mine, Report theirs) {
        ReplicationPeer peer = peers.get(from);
        applyReport(peer, theirs);
        peer.recordComparison(mine, theirs.digest());
        if (!theirs.isCoveredBy(mine)) {
            fetch(peer);
        }
        updateLiveNodes();
    }

    private byte[] received(NodeId from, boolean all) {
        if (!all) {
            loop.execute(() -> fetch(peers.get(from)));
        }
        return new byte[0];
    }

    /**
     * Encodes the answer to a command that another node has forwarded to this node. The answer is
     * empty if the command was refused. The sender then runs the command locally, to get the error
     * message for its client.
     */
    private static byte[] performed(AppliedCommand appliedCommand, int level) {
        Optional<List<Delta>> writes =
                Optional.of(
                                appliedCommand.writes().stream()
                                        .map(one -> ReplicationFields.forLevel(one, level))
                                        .toList())
                        .filter(_ -> appliedCommand.outcome().equals(Outcome.DONE));
        return ReplicationMessages.APPLIED.encode(writes);
    }
}
