package dev.pharos.server.cluster.raft.proposal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.codec.CommandBatchCodec;
import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.cluster.raft.InProcessNetworks;
import dev.pharos.server.cluster.raft.member.ClusterAccess;
import dev.pharos.server.cluster.raft.member.LeaderTerm;
import dev.pharos.server.cluster.raft.member.LeaderTracker;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.metrics.LogMeter;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.log.Freshness;
import dev.pharos.server.spi.log.WaitRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Entries in flight, with a leader whose answers a test decides. */
final class ProposalQueueTest {
    private static final Fault NOBODY = new Fault.NoLeader(Phrase.of("nobody"), Phrase.of("wait"));

    private static final Fault BEHIND =
            new Fault.Unavailable(Phrase.of("behind"), Phrase.of("wait"));
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration DEADLINE = Deadline.CLIENT.time();

    private final ManualRuntime time = new ManualRuntime();
    private final InProcessNetworks links = new InProcessNetworks();
    private final RecordingSender sender = new RecordingSender();
    private final CompletableFuture<Boolean> readIndex = new CompletableFuture<>();
    private final LeaderTracker leaderTracker = leaderTracker();
    private Optional<Fault> catchUp = Optional.empty();
    private final LogProgress progress =
            new LogProgress(time, TIMEOUT, leaderTracker, _ -> BEHIND, () -> catchUp);
    private final ReadIndexBarrier barrier =
            new ReadIndexBarrier(time, new WriteAvailability(), progress, () -> readIndex);
    private final ProposalQueue proposals =
            new ProposalQueue(
                    time,
                    new ProposalQueue.Limits(1024, 1 << 20, 1 << 20),
                    new WriteAvailability(),
                    progress,
                    barrier,
                    sender,
                    LogMeter.fresh().batches());
    private boolean hasHeartbeats = true;

    @BeforeEach
    void startHeartbeats() {
        heartbeat();
        time.every(Duration.ofMillis(200), time.tasks(), this::heartbeat);
    }

    private void heartbeat() {
        if (hasHeartbeats) {
            progress.majority().confirm(time.steadyMillis());
            progress.applied().confirm(time.steadyMillis());
        }
        proposals.check();
    }

    /** Returns the view of a node that reaches the nodes a and b, of which a leads. */
    private LeaderTracker leaderTracker() {
        PeerNetwork network = links.network(new NodeId("self"));
        var _ = links.network(new NodeId("a"));
        var _ = links.network(new NodeId("b"));
        LeaderTracker tracker =
                new LeaderTracker(
                        time,
                        new NodeId("self"),
                        Optional.of(new ClusterAccess(network, () -> NOBODY)));
        tracker.follows(new NodeId("a"), 1);
        return tracker;
    }

    /** Records the entries that are sent; a test decides their outcome. */
    private static final class RecordingSender implements ProposalQueue.Sender {
        private final List<ProposalBatch> sent = new ArrayList<>();
        private @Nullable Executor applies;

        @Override
        public synchronized void send(
                ProposalBatch batch, LeaderTerm leader, Consumer<ProposalResult> done) {
            sent.add(batch);
            if (applies != null) {
                applies.execute(() -> apply(batch));
            }
        }

        synchronized List<ProposalBatch> sent() {
            return List.copyOf(sent);
        }

        static void apply(ProposalBatch batch) {
            batch.proposalAt(0).follow(CompletableFuture.completedStage(new ConfigOutcome.Done(1)));
            batch.applied();
        }
    }

    @AfterEach
    void close() {
        links.close();
    }

    @Test
    void removesEntriesThatEndAtAnyMoment() throws Exception {
        sender.applies = Thread::startVirtualThread;
        for (int i = 0; i < 5_000; i++) {
            CompletableFuture<ConfigOutcome> reply = add();
            while (!reply.isDone()) {
                proposals.run(); // concurrent with the thread that applies the entry
            }
        }
        await().untilAsserted(
                        () -> {
                            proposals.run();
                            assertThat(proposals.isIdle()).isTrue();
                        });
    }

    @Test
    void neverDelaysOneOrTwoWriters() {
        var _ = add();
        for (int entry = 0; entry < 3; entry++) {
            var _ = add();
            assertThat(sender.sent()).hasSize(entry + 2);
            apply(entry);
        }
    }

    @Test
    void sendsTheNextCommandsOfConcurrentWritersInOneEntry() {
        withAnEntryOfThreeCommands();
        var _ = add();
        apply(2);
        var _ = List.of(add(), add());
        assertThat(entrySizes()).as("one caller is still missing").containsExactly(1, 1, 3);
        var _ = add();
        assertThat(entrySizes()).containsExactly(1, 1, 3, 4);
    }

    @Test
    void waitsOnlyBrieflyForWritersThatDoNotReturn() {
        withAnEntryOfThreeCommands();
        apply(2);
        var _ = add();
        assertThat(entrySizes()).containsExactly(1, 1, 3);
        time.pass(BatchDelay.CALLERS_MAX);
        assertThat(entrySizes()).containsExactly(1, 1, 3, 1);
    }

    @Test
    void sendsCommandsPastAnEntryThatHangs() {
        withAnEntryOfThreeCommands();
        var _ = List.of(add(), add());
        assertThat(entrySizes()).containsExactly(1, 1, 3);
        time.pass(BatchDelay.ENTRY_MAX);
        assertThat(entrySizes()).containsExactly(1, 1, 3, 2);
    }

    @Test
    void sendsAFullEntryAtOnce() {
        withAnEntryOfThreeCommands();
        for (int i = 0; i < 1024; i++) {
            var _ = add();
        }
        assertThat(entrySizes()).containsExactly(1, 1, 3, 1024);
    }

    @Test
    void sendsADelayedCommandToTheNextLeader() {
        withAnEntryOfThreeCommands();
        var _ = add();
        leaderTracker.clearLeader("it ended");
        time.pass(Duration.ofMillis(100));
        assertThat(entrySizes()).containsExactly(1, 1, 3);
        leaderTracker.follows(new NodeId("b"), 2);
        time.pass(WaitRule.CHECK);
        assertThat(entrySizes()).containsExactly(1, 1, 3, 1);
    }

    /** Applies two entries with one command each, and leaves a third entry in flight. */
    private void withAnEntryOfThreeCommands() {
        var _ = List.of(add(), add(), add(), add(), add());
        apply(0);
        apply(1);
    }

    private void apply(int entry) {
        RecordingSender.apply(sender.sent().get(entry));
        proposals.run();
    }

    private List<Integer> entrySizes() {
        return sender.sent().stream().map(ProposalBatch::size).toList();
    }

    @Test
    void sendsARejectedEntryToTheNextLeader() {
        var reply = add();
        leaderTracker.clearLeader("it ended");
        answer(ProposalResult.Kind.NOT_LEADER, "");
        time.pass(Duration.ofSeconds(2));
        assertThat(sender.sent()).hasSize(1);

        leaderTracker.follows(new NodeId("b"), 2);
        time.pass(WaitRule.CHECK);
        apply(1);
        assertThat(reply).isCompletedWithValue(new ConfigOutcome.Done(1));
    }

    @Test
    void resendsAnUnansweredEntryOnlyWhenItIsLost() {
        var reply = add();
        answer(ProposalResult.Kind.UNKNOWN, "");
        leaderTracker.follows(new NodeId("b"), 2);
        time.pass(Duration.ofSeconds(1));
        assertThat(sender.sent()).hasSize(1);

        readIndex.complete(true);
        assertThat(sender.sent()).hasSize(2);
        assertThat(reply).isNotDone();
    }

    @Test
    void reportsUnknownOutcomeAfterASnapshotIsInstalled() {
        var reply = add();
        proposals.snapshotInstalled();
        proposals.retrySentBefore(9);
        assertThat(sender.sent()).as("not again: the snapshot may have it").hasSize(1);
        assertThat(fault(reply)).isInstanceOf(Fault.OutcomeUnknown.class);
    }

    @Test
    void waitsForABusyLogUntilTheWriteTimeout() {
        assertThat(faultAfter(TIMEOUT, add())).isInstanceOf(Fault.OutcomeUnknown.class);
        assertThat(faultAfter(DEADLINE, add()))
                .as("behind an entry that hangs")
                .isEqualTo(ProposalQueue.UNANSWERED);
    }

    @Test
    void namesTheMemberThatAHangingEntryWaitsFor() {
        var hanging = add();
        Fault cause = new Fault.Unavailable(Phrase.of("b is catching up"), Phrase.of("wait"));
        catchUp = Optional.of(cause);
        assertThat(faultAfter(TIMEOUT, hanging).phrase().english()).contains("b is catching up");
        assertThat(faultAfter(DEADLINE, add())).isEqualTo(cause);
    }

    @Test
    void sendsNewCommandsPastEntriesWhoseAnswersWereLost() {
        var lost = add();
        answer(ProposalResult.Kind.UNKNOWN, "");
        var _ = add();
        answer(ProposalResult.Kind.UNKNOWN, "");

        var next = add();
        apply(2);
        assertThat(next).isCompletedWithValue(new ConfigOutcome.Done(1));
        assertThat(faultAfter(DEADLINE, lost)).isInstanceOf(Fault.OutcomeUnknown.class);
    }

    @Test
    void holdsEachCommandUntilItsOwnDeadline() {
        leaderTracker.clearLeader("it ended");
        var ofOperator = add(Deadline.OPERATOR);
        assertThat(faultAfter(DEADLINE, add())).isEqualTo(NOBODY);
        assertThat(faultAfter(DEADLINE, barrier.await(Deadline.CLIENT).toCompletableFuture()))
                .isEqualTo(NOBODY);

        leaderTracker.follows(new NodeId("b"), 2);
        time.pass(WaitRule.CHECK);
        assertThat(entrySizes()).as("without the refused command").containsExactly(1);
        apply(0);
        assertThat(ofOperator).isCompletedWithValue(new ConfigOutcome.Done(1));
    }

    @Test
    void removesARefusedCommandFromARejectedEntry() {
        leaderTracker.clearLeader("it ended");
        var first = add();
        time.pass(Duration.ofSeconds(2));
        var second = add();
        leaderTracker.follows(new NodeId("a"), 1);
        while (!first.isDone()) {
            time.pass(WaitRule.CHECK);
            answer(ProposalResult.Kind.NOT_LEADER, "node b is catching up");
        }
        assertThat(fault(first)).isInstanceOf(Fault.Unavailable.class);
        assertThat(fault(first).message()).startsWith("node b is catching up");

        time.pass(WaitRule.CHECK);
        assertThat(
                        CommandBatchCodec.batch(
                                        sender.sent().getLast().bytes(), null, Subjects.STANDARD)
                                .commands())
                .hasSize(1);
        apply(0);
        assertThat(second).isCompletedWithValue(new ConfigOutcome.Done(1));
    }

    @Test
    void refusesAtOnceOnlyDuringALastingOutage() {
        leaderTracker.clearLeader("it ended");
        time.pass(WaitRule.LASTING_OUTAGE.plusSeconds(1));
        assertThat(fault(add())).isEqualTo(NOBODY);

        leaderTracker.follows(new NodeId("b"), 2);
        assertThat(add()).isNotDone();
        assertThat(sender.sent()).hasSize(1);
    }

    @Test
    void doesNotCountItsOwnPause() {
        leaderTracker.clearLeader("it ended");
        var reply = add();
        time.pause(Duration.ofMinutes(1));
        assertThat(faultAfter(DEADLINE, reply)).isEqualTo(NOBODY);
    }

    @Test
    void namesASilentMajorityAtTheDeadline() {
        hasHeartbeats = false;
        assertThat(faultAfter(DEADLINE, add()).message())
                .contains("the request may still have succeeded", BEHIND.message());
    }

    @Test
    void sendsNothingWhileItIsNotCurrent() {
        hasHeartbeats = false;
        time.pass(Freshness.LAG_MAX);
        assertThat(faultAfter(DEADLINE, add())).isEqualTo(BEHIND);
        assertThat(sender.sent()).isEmpty();
    }

    private void answer(ProposalResult.Kind kind, String text) {
        sender.sent().getLast().handleResult(new ProposalResult(kind, text), 1);
    }

    private CompletableFuture<ConfigOutcome> add() {
        return add(Deadline.CLIENT);
    }

    private CompletableFuture<ConfigOutcome> add(Deadline deadline) {
        Proposal<ConfigOutcome> proposal =
                new Proposal<>(
                        new ConfigCommand.RemoveNamespace(new Namespace("n"), 0),
                        Subjects.STANDARD,
                        progress.rule().begin(deadline));
        proposals.add(proposal);
        return proposal.reply().toCompletableFuture();
    }

    /** Requires that a request fails after this time, and not sooner. */
    private Fault faultAfter(Duration wait, CompletableFuture<?> reply) {
        time.pass(wait.minusMillis(1));
        assertThat(reply).isNotDone();
        time.pass(WaitRule.CHECK);
        return fault(reply);
    }

    private static Fault fault(CompletableFuture<?> reply) {
        return StageFailures.fault(reply.exceptionNow()).orElseThrow();
    }
}
