package dev.pharos.server.cluster.raft.proposal;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.log.PendingBarriers;
import dev.pharos.server.spi.log.WaitTimer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * A barrier for linearizable reads, using Raft's ReadIndex method. The leader confirms with a
 * majority that it is still the leader. This node then waits until it has applied all entries that
 * were committed at that moment. The method does not depend on clocks.
 */
public final class ReadIndexBarrier {
    private final NodeRuntime runtime;
    private final WriteAvailability availability;
    private final LogProgress progress;
    private final Supplier<CompletionStage<Boolean>> readIndex;
    private final PendingBarriers waiting = new PendingBarriers();
    private final WaitTimer timer;
    private final AtomicBoolean hasFailed = new AtomicBoolean();

    /**
     * Creates the barrier.
     *
     * @param readIndex makes one attempt, and tells whether it has succeeded. The stage may never
     *     complete.
     */
    public ReadIndexBarrier(
            NodeRuntime runtime,
            WriteAvailability availability,
            LogProgress progress,
            Supplier<CompletionStage<Boolean>> readIndex) {
        this.runtime = runtime;
        this.availability = availability;
        this.progress = progress;
        this.readIndex = readIndex;
        this.timer = new WaitTimer(runtime, this::check);
    }

    /**
     * Returns a stage that completes when this node has applied all entries that were committed
     * before this call.
     */
    public CompletionStage<Void> await(Deadline deadline) {
        Fault refusal = availability.refusal();
        if (refusal != null) {
            return CompletableFuture.failedFuture(new FaultException(refusal));
        }
        CompletableFuture<Void> reply = waiting.add(progress.rule().begin(deadline));
        attempt(() -> reply.complete(null));
        timer.schedule();
        return reply;
    }

    /**
     * Makes one new attempt for all waiting callers. Call this when the leader changes, because the
     * old leader may never answer.
     */
    public void retry() {
        if (!waiting.isEmpty()) {
            attempt(waiting.begin());
        }
    }

    private void attempt(Runnable onSuccess) {
        long startMillis = runtime.steadyMillis();
        var _ =
                readIndex
                        .get()
                        .thenAccept(
                                hasSucceeded -> {
                                    if (hasSucceeded) {
                                        progress.majority().confirm(startMillis);
                                        progress.applied().confirm(startMillis);
                                        onSuccess.run();
                                    } else {
                                        hasFailed.set(true);
                                    }
                                });
    }

    /**
     * Fails the callers that cannot wait any longer, and repeats a failed attempt for the other
     * callers.
     */
    public void check() {
        Fault refusal = availability.refusal();
        waiting.expire(wait -> refusal != null ? Optional.of(refusal) : progress.refusal(wait));
        if (hasFailed.getAndSet(false)) {
            retry();
        }
        if (!waiting.isEmpty()) {
            timer.schedule();
        }
    }
}
