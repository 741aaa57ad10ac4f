package dev.pharos.server.cluster.replication;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.contact.RollCall;
import dev.pharos.core.contact.Witness;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.EphemeralCommand.Deregister;
import dev.pharos.core.naming.SilentClient;
import dev.pharos.core.replication.Delta;
import dev.pharos.core.replication.Digest;
import dev.pharos.core.replication.LiveNodes;
import dev.pharos.core.replication.LiveNodes.Presence;
import dev.pharos.core.replication.NodeIncarnation;
import dev.pharos.core.replication.RegistrationKey;
import dev.pharos.core.replication.ReplicaState;
import dev.pharos.core.replication.ReplicatedNamingState.AppliedCommand;
import dev.pharos.core.replication.VersionVector;
import dev.pharos.core.replication.WriteId;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.ClusterView.Cluster;
import dev.pharos.server.spi.cluster.ClusterView.Node;
import dev.pharos.server.spi.cluster.PeerLiveness;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.naming.EphemeralReplica;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Liveness of other nodes, as the replication passes it on. */
final class EphemeralReplicationTest {
    private static final NodeId SELF = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId C = new NodeId("c");
    private static final Digest SAME = new Digest(new VersionVector(), 7);
    private static final ReplicationMessages.Piece NOTHING =
            new ReplicationMessages.Piece(
                    1, Optional.empty(), new VersionVector(), List.of(), List.of(), 0);

    private final ManualRuntime runtime = new ManualRuntime();
    private final Map<NodeId, Integer> levels = new TreeMap<>();
    private final Half half = new Half();
    private final Link network = new Link();

    /** This node itself may be cut off while the others go on. */
    @Test
    void losesNoNodeWithoutAMajority() {
        start();
        network.reached.addAll(Set.of(B, C));
        runtime.pass(Duration.ofMinutes(1));
        assertThat(presence(B)).isEqualTo(Presence.PRESENT);
        assertThat(presence(C)).isEqualTo(Presence.PRESENT);

        network.reached.clear();
        runtime.pass(Duration.ofHours(3));

        assertThat(presence(B)).isEqualTo(Presence.HIDDEN);
        assertThat(presence(C)).isEqualTo(Presence.HIDDEN);
        assertThat(half.now().complete()).isFalse();
    }

    @Test
    void losesANodeAfterAnHourOutOfReachOfAMajority() {
        start();
        network.reached.addAll(Set.of(B, C));
        runtime.pass(Duration.ofMinutes(1));

        network.reached.remove(C);
        runtime.pass(Duration.ofMinutes(59));
        assertThat(presence(C)).isEqualTo(Presence.HIDDEN);
        runtime.pass(Duration.ofMinutes(2));

        assertThat(presence(B)).isEqualTo(Presence.PRESENT);
        assertThat(presence(C)).isEqualTo(Presence.LOST);
    }

    /** The connection between two nodes may be broken while a third one reaches both. */
    @Test
    void keepsNodesVisibleThatAPeerStillReaches() {
        start();
        network.reached.addAll(Set.of(B, C));
        runtime.pass(Duration.ofMinutes(1));

        network.reached.remove(C);
        network.heardNodes =
                List.of(new ReplicationMessages.HeardNode(new NodeIncarnation(C, 1), 1_000));
        runtime.pass(Duration.ofHours(3));
        assertThat(presence(C)).isEqualTo(Presence.AWAY);
        assertThat(half.now().living()).containsExactly(SELF, B);

        network.heardNodes = List.of();
        runtime.pass(Duration.ofSeconds(25));
        assertThat(presence(C)).isEqualTo(Presence.AWAY);
        runtime.pass(Duration.ofSeconds(10));
        assertThat(presence(C)).isEqualTo(Presence.HIDDEN);
    }

    /** A node that joins in place of another hears of that one before it knows it as a member. */
    @Test
    void keepsClientsOfAnUnlistedNodeWhileAPeerHearsIt() {
        NodeId replaced = new NodeId("d");
        half.connectionNodes = Set.of(replaced);
        network.heardNodes =
                List.of(new ReplicationMessages.HeardNode(new NodeIncarnation(replaced, 1), 2_000));
        start();
        network.reached.addAll(Set.of(B, C));
        runtime.pass(Duration.ofMinutes(1));
        assertThat(
                        half.accepted.stream()
                                .map(nodes -> nodes.peers().get(replaced))
                                .filter(Objects::nonNull))
                .extracting(LiveNodes.Peer::presence)
                .containsOnly(Presence.AWAY);

        network.heardNodes = List.of();
        runtime.pass(Duration.ofSeconds(15));
        assertThat(presence(replaced)).as("while its clients move").isEqualTo(Presence.AWAY);
        runtime.pass(Duration.ofSeconds(6));
        assertThat(presence(replaced)).isEqualTo(Presence.LOST);
    }

    /** It would get no heartbeats, and report every address as silent. */
    @Test
    void leavesTheHeartbeatChecksToNodesThatDoNotReachThisOne() {
        start();
        network.reached.addAll(Set.of(B, C));
        network.reachesBack = false;
        runtime.pass(Duration.ofMinutes(1));
        assertThat(half.now().living()).containsExactly(B, C);

        network.reached.clear();
        runtime.pass(Duration.ofMinutes(1));
        assertThat(half.now().living()).containsExactly(SELF);
    }

    /** The state of a node that hears the hidden one includes its changes since then. */
    @Test
    void showsAHiddenNodeAgainAfterMergingAPeersState() {
        start();
        network.reached.addAll(Set.of(B, C));
        runtime.pass(Duration.ofMinutes(1));
        network.reached.remove(C);
        runtime.pass(Duration.ofMinutes(1));
        assertThat(presence(C)).isEqualTo(Presence.HIDDEN);

        network.heardNodes =
                List.of(new ReplicationMessages.HeardNode(new NodeIncarnation(C, 2), 1_000));
        runtime.pass(Duration.ofMinutes(1));
        assertThat(presence(C)).isEqualTo(Presence.HIDDEN);

        network.givesState = true;
        runtime.pass(Duration.ofSeconds(10));
        assertThat(half.now().peers()).containsEntry(C, new LiveNodes.Peer(2, Presence.AWAY));
        assertThat(half.merged).isEqualTo(1);
    }

    /** The queue of the state machine may be full at that moment. */
    @Test
    void repeatsLivenessChangesThatWereRefused() {
        start();
        network.reached.addAll(Set.of(B, C));
        half.busy = true;
        runtime.pass(Duration.ofMinutes(1));
        assertThat(half.refused.getLast().living()).containsExactly(SELF, B, C);
        assertThat(half.accepted).doesNotContain(half.refused.getLast());

        half.busy = false;
        runtime.pass(Duration.ofSeconds(1));

        assertThat(half.now().living()).containsExactly(SELF, B, C);
        int once = half.accepted.size();
        runtime.pass(Duration.ofMinutes(1));
        assertThat(half.accepted).as("no repetition after success").hasSize(once);
    }

    @Test
    void compactsVersionsWhenAllNodesArePresent() {
        start();
        network.reached.add(B);
        runtime.pass(Duration.ofMinutes(1));
        assertThat(half.settled).isEmpty();

        network.reached.add(C);
        runtime.pass(Duration.ofMinutes(1));
        assertThat(half.settled).isNotEmpty().containsOnly(Set.of(SELF, B, C));
    }

    @Test
    void leavesTheComparisonToALowerNodeOnlyWhileThatNodeReportsEqualData() {
        NodeId lower = new NodeId("0");
        start(lower, C);
        network.reached.addAll(Set.of(lower, C));
        receiveReports(SAME);

        network.asked.clear();
        receiveReports(SAME);
        assertThat(network.asked).containsExactly(C);

        receiveReports(new Digest(new VersionVector(), 8));
        assertThat(network.asked).as("with different data").contains(lower);

        receiveReports(SAME);
        network.asked.clear();
        runtime.pass(Duration.ofMinutes(1));
        assertThat(network.asked).as("without reports").contains(lower);
    }

    /** Lets all reachable peers report a digest twice a second, for a minute. */
    private void receiveReports(Digest digest) {
        for (int i = 0; i < 120; i++) {
            for (NodeId peer : network.reached) {
                var report =
                        new ReplicationMessages.Report(
                                new NodeIncarnation(peer, 1), true, digest, 2, List.of());
                byte[] message =
                        ReplicationMessages.Kind.REPORT.message(ReplicationMessages.REPORT, report);
                var _ = network.handler.answer(peer, message);
            }
            runtime.pass(Duration.ofMillis(500));
        }
    }

    @Test
    void sendsNoFurtherRollCallToAPeerThatHasNotAnswered() {
        callRoll();
        half.rollCalls.accept(RollCall.NONE);

        assertThat(network.rollCalls).containsExactly(B, C);
    }

    private void callRoll() {
        start();
        network.reached.addAll(Set.of(B, C));
        runtime.pass(Duration.ofMinutes(1));
        half.rollCalls.accept(RollCall.NONE);
    }

    private Presence presence(NodeId node) {
        return requireNonNull(half.now().peers().get(node)).presence();
    }

    private void start() {
        start(B, C);
    }

    private void start(NodeId peer, NodeId other) {
        List<Node> nodes =
                Stream.of(SELF, peer, other).map(EphemeralReplicationTest::node).toList();
        Cluster cluster = new Cluster(SELF, false, Optional.of("red"), nodes, Optional.empty());
        var _ =
                EphemeralReplication.start(
                        runtime,
                        ReplicationSettings.STANDARD,
                        new EphemeralReplication.Dependencies(
                                _ -> CompletableFuture.failedStage(new AssertionError("asked")),
                                half,
                                network,
                                () -> cluster,
                                peerId ->
                                        levels.getOrDefault(
                                                peerId, FeatureLevel.CURRENT.number())));
    }

    private static Node node(NodeId id) {
        return new Node(
                new NodeAddress("127.0.0.1", 8848),
                Optional.of(id),
                9848,
                7848,
                PeerLiveness.UP,
                Duration.ZERO,
                Phrase.EMPTY,
                Optional.empty());
    }

    /** Peers that hold the same as this node, as long as they are reachable. */
    private static final class Link implements PeerNetwork {
        final Set<NodeId> reached = new TreeSet<>();
        final Set<NodeId> asked = new TreeSet<>();
        List<ReplicationMessages.HeardNode> heardNodes = List.of();
        MessageHandler handler;
        boolean givesState;
        final List<NodeId> rollCalls = new ArrayList<>();
        boolean reachesBack = true;

        @Override
        public void handle(Topic topic, MessageHandler added) {
            handler = added;
        }

        @Override
        public boolean reaches(NodeId peer) {
            return reached.contains(peer);
        }

        @Override
        public void send(NodeId peer, Topic topic, byte[] message) {}

        @Override
        public CompletionStage<byte[]> request(
                NodeId peer, Topic topic, byte[] message, Duration patience) {
            ReplicationMessages.Kind kind =
                    ReplicationMessages.kind(new ByteReader(ByteBuffer.wrap(message)));
            if (kind == ReplicationMessages.Kind.STATE_PIECE) {
                return givesState
                        ? CompletableFuture.completedStage(
                                ReplicationMessages.PIECE.encode(NOTHING))
                        : CompletableFuture.failedStage(new IllegalStateException("away"));
            }
            if (kind == ReplicationMessages.Kind.ROLL_CALL) {
                rollCalls.add(peer);
                return new CompletableFuture<>();
            }
            asked.add(peer);
            ReplicationMessages.Report report =
                    new ReplicationMessages.Report(
                            new NodeIncarnation(peer, 1), reachesBack, SAME, 2, heardNodes);
            return CompletableFuture.completedStage(ReplicationMessages.REPORT.encode(report));
        }

        @Override
        public void addListener(ReachabilityListener listener) {}
    }

    /** State without content, which refuses liveness changes as busy when the test says so. */
    private static final class Half implements EphemeralReplica {
        final List<LiveNodes> accepted = new ArrayList<>();
        final List<LiveNodes> refused = new ArrayList<>();
        final List<Set<NodeId>> settled = new ArrayList<>();
        Set<NodeId> connectionNodes = Set.of();
        Consumer<RollCall> rollCalls;
        boolean busy;
        int merged;

        LiveNodes now() {
            return accepted.getLast();
        }

        @Override
        public CompletionStage<Set<NodeId>> updateLiveNodes(LiveNodes liveNodes) {
            if (busy) {
                refused.add(liveNodes);
                return CompletableFuture.failedStage(
                        new FaultException(new Fault.Busy(Phrase.of("half"), 1)));
            }
            accepted.add(liveNodes);
            return CompletableFuture.completedStage(connectionNodes);
        }

        @Override
        public CompletionStage<NodeIncarnation> incarnation() {
            return CompletableFuture.completedStage(new NodeIncarnation(SELF, 1));
        }

        @Override
        public CompletionStage<Digest> digest() {
            return CompletableFuture.completedStage(SAME);
        }

        @Override
        public long refMillis() {
            return 1;
        }

        @Override
        public void raiseRefMillis(long refMillis) {
            assertThat(refMillis).isEqualTo(2);
        }

        @Override
        public void onWrites(Consumer<List<Delta>> hearing) {}

        @Override
        public void onSilence(Consumer<List<SilentClient>> listener) {}

        @Override
        public void onRollCall(Consumer<RollCall> listener) {
            rollCalls = listener;
        }

        @Override
        public CompletionStage<List<Witness>> answer(RollCall call) {
            throw new AssertionError("not asked here");
        }

        @Override
        public void acceptWitnesses(NodeId peer, List<Witness> witnesses) {
            throw new AssertionError("not answered here");
        }

        @Override
        public void acceptSilence(List<SilentClient> clients) {}

        @Override
        public CompletionStage<AppliedCommand> applyForwarded(EphemeralCommand command) {
            throw new AssertionError("not asked here");
        }

        @Override
        public CompletionStage<Optional<WriteId>> findRegistration(RegistrationKey key) {
            throw new AssertionError("not asked here");
        }

        @Override
        public CompletionStage<Outcome> deregister(
                Deregister command, Optional<WriteId> registered) {
            throw new AssertionError("not asked here");
        }

        @Override
        public CompletionStage<Boolean> applyInOrder(List<Delta> writes) {
            throw new AssertionError("not asked here");
        }

        @Override
        public CompletionStage<Void> applyOutOfOrder(List<Delta> writes) {
            throw new AssertionError("not asked here");
        }

        @Override
        public void compactVersions(Set<NodeId> known, List<VersionVector> others) {
            assertThat(others).isNotEmpty().containsOnly(SAME.versions());
            settled.add(known);
        }

        @Override
        public CompletionStage<Void> merge(NodeId other, ReplicaState theirs) {
            merged++;
            return CompletableFuture.completedStage(null);
        }

        @Override
        public CompletionStage<ReplicaState> stateFor(VersionVector seen) {
            throw new AssertionError("not asked here");
        }
    }
}
