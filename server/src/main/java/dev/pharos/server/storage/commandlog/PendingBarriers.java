package dev.pharos.server.storage.commandlog;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Holds the callers that wait until this node has applied all committed changes. Thread-safe,
 * except for {@link #begin} and {@link #complete}.
 */
final class PendingBarriers {
    private final ConcurrentLinkedQueue<CompletableFuture<Void>> waiting =
            new ConcurrentLinkedQueue<>();

    /** The barriers that will complete after the current read of the change log. */
    private volatile List<CompletableFuture<Void>> begun = List.of();

    CompletionStage<Void> add() {
        CompletableFuture<Void> one = new CompletableFuture<>();
        waiting.add(one);
        return one;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /**
     * Assigns all waiting barriers to the next read of the change log. The log's thread calls this
     * before that read.
     */
    void begin() {
        // Keeps the barriers of an earlier read that has failed.
        List<CompletableFuture<Void>> all = new ArrayList<>(begun);
        for (CompletableFuture<Void> one = waiting.poll(); one != null; one = waiting.poll()) {
            all.add(one);
        }
        begun = all;
    }

    /**
     * Completes the assigned barriers once the changes that were read have been applied. The log's
     * thread calls this after it has read the change log.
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
