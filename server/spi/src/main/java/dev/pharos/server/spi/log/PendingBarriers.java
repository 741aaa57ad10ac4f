package dev.pharos.server.spi.log;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Holds the callers that wait until this node has applied all committed changes. Thread-safe. */
public final class PendingBarriers {
    private record Waiter(CompletableFuture<Void> reply, WaitRule.Wait waiting) {}

    private final Set<Waiter> waiting = ConcurrentHashMap.newKeySet();

    private volatile boolean hasNew;

    /** Adds a caller. The caller is removed when the returned future completes. */
    public CompletableFuture<Void> add(WaitRule.Wait wait) {
        CompletableFuture<Void> reply = new CompletableFuture<>();
        Waiter waiter = new Waiter(reply, wait);
        waiting.add(waiter);
        hasNew = true;
        var _ = reply.whenComplete((_, _) -> waiting.remove(waiter));
        return reply;
    }

    public boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Returns whether a caller has arrived since the last call of {@link #begin}. */
    public boolean hasNew() {
        return hasNew;
    }

    /**
     * Returns a task that wakes the callers that are waiting now. Call this method before a barrier
     * starts, and run the task after the barrier has succeeded.
     */
    public Runnable begin() {
        hasNew = false;
        List<Waiter> callers = List.copyOf(waiting);
        return () -> callers.forEach(one -> one.reply.complete(null));
    }

    /** Fails the callers for which {@code refusal} returns a fault. */
    public void expire(Function<WaitRule.Wait, Optional<Fault>> refusal) {
        waiting.forEach(
                one ->
                        refusal.apply(one.waiting)
                                .map(FaultException::new)
                                .ifPresent(one.reply::completeExceptionally));
    }
}
