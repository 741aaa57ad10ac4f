package dev.pharos.server.storage.commandlog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.log.Freshness;
import dev.pharos.server.storage.DatabasePeers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One node of three, which loses its database after revision 5. */
final class DatabaseFreshnessTest {
    private static final NodeId B = new NodeId("b");
    private static final NodeId C = new NodeId("c");

    private final ManualRuntime time = new ManualRuntime();
    private final DatabaseFreshness freshness = new DatabaseFreshness(time, () -> 5);
    private final Map<NodeId, Long> revisions = new HashMap<>(Map.of(B, 5L, C, 4L));
    private Set<NodeId> stopped = Set.of();
    private final Map<PeerNetwork.Topic, PeerNetwork.MessageHandler> handlers = new HashMap<>();
    private Duration delay = Duration.ZERO;

    @BeforeEach
    void readOnce() {
        freshness.join(
                new DatabasePeers(
                        new Network(),
                        () -> List.of(B, C),
                        () -> 3,
                        _ -> FeatureLevel.CURRENT.number()),
                () -> {},
                _ -> {
                    throw new AssertionError("no node asks");
                });
        freshness.endRead(freshness.beginRead(), true, CompletableFuture.completedStage(null));
        assertThat(freshness.isCurrent()).isTrue();
    }

    @Test
    void ignoresALateHintAboutAChangeThatItHas() {
        PeerNetwork.MessageHandler hints = handlers.get(PeerNetwork.Topic.DATABASE_CHANGE);
        var _ = hints.answer(B, ByteBuffer.allocate(Long.BYTES).putLong(5).array());
        assertThat(isCurrentLater()).isTrue();

        var _ = hints.answer(B, ByteBuffer.allocate(Long.BYTES).putLong(6).array());
        assertThat(isCurrentLater()).as("after a hint about a newer change").isFalse();
    }

    @Test
    void staysCurrentUntilAnotherNodeHasANewerChange() {
        assertThat(isCurrentLater()).isTrue();
        revisions.put(C, 6L);
        assertThat(isCurrentLater()).isFalse();
        stopped = Set.of(C);
        assertThat(isCurrentLater()).as("after that node has stopped").isFalse();
    }

    @Test
    void needsTheAnswerOfEachNodeThatMayBeRunning() {
        revisions.remove(C);
        assertThat(isCurrentLater()).isFalse();
        stopped = Set.of(C);
        assertThat(isCurrentLater()).isTrue();
    }

    @Test
    void isNotCurrentBehindAFirewallThatRefusesAllConnections() {
        revisions.clear();
        stopped = Set.of(B, C);
        assertThat(isCurrentLater()).isFalse();
    }

    @Test
    void lateAnswersConfirmNothing() {
        delay = Freshness.LAG_MAX;
        assertThat(isCurrentLater()).isFalse();

        var read = freshness.beginRead();
        time.pause(delay);
        freshness.endRead(read, true, CompletableFuture.completedStage(null));
        assertThat(freshness.isCurrent()).isFalse();
    }

    private boolean isCurrentLater() {
        time.pass(Freshness.LAG_MAX);
        freshness.askPeers();
        time.pass(delay);
        return freshness.isCurrent();
    }

    private final class Network implements PeerNetwork {
        @Override
        public boolean reaches(NodeId peer) {
            return revisions.containsKey(peer);
        }

        @Override
        public boolean isStopped(NodeId peer) {
            return stopped.contains(peer);
        }

        @Override
        public CompletionStage<byte[]> request(
                NodeId peer, Topic topic, byte[] message, Duration timeout) {
            CompletableFuture<byte[]> answer = new CompletableFuture<>();
            byte[] revision = ByteBuffer.allocate(Long.BYTES).putLong(revisions.get(peer)).array();
            time.after(delay, time.tasks(), () -> answer.complete(revision));
            return answer;
        }

        @Override
        public void handle(Topic topic, MessageHandler handler) {
            handlers.put(topic, handler);
        }

        @Override
        public void send(NodeId peer, Topic topic, byte[] message) {}

        @Override
        public void addListener(ReachabilityListener listener) {}
    }
}
