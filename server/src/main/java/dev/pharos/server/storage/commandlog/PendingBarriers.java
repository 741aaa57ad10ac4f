package dev.pharos.server.storage.commandlog;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Callers that wait until this node has applied all committed changes. Thread: any, except where
 * noted.
 */
final class PendingBarriers {
    private final ConcurrentLinkedQueue<CompletableFuture<Void>> waiting =
            new ConcurrentLinkedQueue<>();

    /** Barriers that the current read of the change log completes. */
    private volatile List<CompletableFuture<Void>> begun = List.of();

    CompletionStage<Void> add() {
        CompletableFuture<Void> one = new CompletableFuture<>();
        waiting.add(one);
        return one;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Before a look at the change log. Thread: the log's. */
    void begin() {
        List<CompletableFuture<Void>> all = new ArrayList<>(begun); // after a failure
        for (CompletableFuture<Void> one = waiting.poll(); one != null; one = waiting.poll()) {
            all.add(one);
        }
        begun = all;
    }

    /**
     * After a look at the change log: completes the callers as soon as its changes are applied.
     * Thread: the log's.
     */
    void complete(CompletionStage<?> applied) {
        List<CompletableFuture<Void>> all = begun;
        begun = List.of();
        var _ = applied.whenComplete((_, _) -> all.forEach(one -> one.complete(null)));
    }

    void fail(Fault why) {
        FaultException failure = new FaultException(why);
        begun.forEach(one -> one.completeExceptionally(failure));
        for (CompletableFuture<Void> one = waiting.poll(); one != null; one = waiting.poll()) {
            one.completeExceptionally(failure);
        }
    }
}
