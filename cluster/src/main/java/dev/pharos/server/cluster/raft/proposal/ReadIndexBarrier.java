package dev.pharos.server.cluster.raft.proposal;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.cluster.raft.member.LeaderTracker;
import dev.pharos.server.cluster.raft.member.RaftMember;
import dev.pharos.server.spi.NodeRuntime;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A barrier for linearizable reads, using Raft's ReadIndex method. The leader confirms with a
 * majority that it is still the leader. This node then waits until it has received all entries that
 * were committed at that moment. The method does not depend on clocks.
 */
public final class ReadIndexBarrier {
    private final NodeRuntime runtime;
    private final Duration timeout;
    private final WriteAvailability availability;
    private final LeaderTracker leaderTracker;
    private final Supplier<Optional<RaftMember>> member;
    private final AtomicLong awaitedTerm = new AtomicLong();

    public ReadIndexBarrier(
            NodeRuntime runtime,
            Duration timeout,
            WriteAvailability availability,
            LeaderTracker leaderTracker,
            Supplier<Optional<RaftMember>> member) {
        this.runtime = runtime;
        this.timeout = timeout;
        this.availability = availability;
        this.leaderTracker = leaderTracker;
        this.member = member;
    }

    /**
     * Returns a stage that completes when all entries committed before this call have been passed
     * to the state machine.
     */
    public CompletionStage<Void> await() {
        CompletableFuture<Void> reply = new CompletableFuture<>();
        await(reply, runtime.steadyMillis() + ProposalQueue.HOLD_MILLIS);
        return reply;
    }

    /** Requests a read index. While there is no leader, it retries until {@code untilMillis}. */
    private void await(CompletableFuture<Void> reply, long untilMillis) {
        Fault now = availability.refusal();
        if (now != null) {
            reply.completeExceptionally(new FaultException(now));
            return;
        }
        long timeoutMillis = runtime.steadyMillis() + timeout.toMillis();
        requestReadIndex(
                ok -> {
                    if (ok) {
                        reply.complete(null);
                    } else if (runtime.steadyMillis() >= timeoutMillis
                            && leaderTracker.reachableLeader().isPresent()) {
                        // The log is slow, for example because this node has many entries to apply.
                        reply.completeExceptionally(new FaultException(ProposalQueue.UNANSWERED));
                    } else if (runtime.steadyMillis() < untilMillis) {
                        retryLater(() -> await(reply, untilMillis));
                    } else {
                        reply.completeExceptionally(
                                new FaultException(leaderTracker.noLeader().fault()));
                    }
                });
    }

    /**
     * Runs {@code task} once the state machine has received all log entries that are older than the
     * Raft term {@code term}. The task is dropped if that term ends first.
     */
    void runAfterEarlierTerms(long term, Runnable task) {
        if (awaitedTerm.getAndSet(term) != term) {
            tryAfterEarlierTerms(term, task);
        }
    }

    private void tryAfterEarlierTerms(long term, Runnable task) {
        if (leaderTracker.leader().filter(now -> now.term() == term).isEmpty()) {
            return;
        }
        requestReadIndex(
                ok -> {
                    if (ok) {
                        task.run();
                    } else {
                        retryLater(() -> tryAfterEarlierTerms(term, task));
                    }
                });
    }

    private void retryLater(Runnable task) {
        runtime.after(ProposalQueue.RETRY, runtime.tasks(), task);
    }

    private void requestReadIndex(Consumer<Boolean> done) {
        Optional<RaftMember> now = member.get();
        if (now.isEmpty()) {
            done.accept(false);
            return;
        }
        CompletableFuture<Boolean> reply = new CompletableFuture<>();
        NodeRuntime.Timer late =
                runtime.after(timeout, runtime.tasks(), () -> reply.complete(false));
        var _ =
                reply.thenAccept(
                        ok -> {
                            late.cancel();
                            done.accept(ok);
                        });
        now.get().readIndex(status -> reply.complete(status.isOk()));
    }
}
