package dev.pharos.server.cluster.raft;

import dev.pharos.server.spi.log.CommitHandler;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Commands that were handed to the state machine and are not applied yet. Their number is bounded,
 * so the log can wait for them.
 */
final class ApplyBacklog {
    private final Deque<CompletableFuture<?>> applying = new ArrayDeque<>();

    /**
     * Blocks until {@code more} commands can be handed over without exceeding {@link
     * CommitHandler#APPLYING_MAX}. Thread: the log's apply thread only.
     */
    void awaitRoom(int more) {
        CompletableFuture<?> oldest = oldestAboveLimit(more);
        while (oldest != null) {
            await(oldest);
            oldest = oldestAboveLimit(more);
        }
    }

    synchronized void add(CompletableFuture<?> application) {
        applying.add(application);
    }

    /**
     * Returns a future that completes when all commands handed over until now are applied, and
     * fails if one of them failed.
     */
    synchronized CompletableFuture<Void> allApplied() {
        removeApplied();
        return CompletableFuture.allOf(applying.toArray(CompletableFuture<?>[]::new));
    }

    /** Completes the reply when all commands handed over until now are applied. */
    void completeWhenApplied(CompletableFuture<Void> reply) {
        var _ =
                allApplied()
                        .whenComplete(
                                (_, failure) -> {
                                    if (failure == null) {
                                        reply.complete(null);
                                    } else {
                                        reply.completeExceptionally(failure);
                                    }
                                });
    }

    private synchronized @Nullable CompletableFuture<?> oldestAboveLimit(int more) {
        removeApplied();
        return applying.size() + more <= CommitHandler.APPLYING_MAX ? null : applying.element();
    }

    private void removeApplied() {
        while (!applying.isEmpty() && applying.element().isDone()) {
            applying.remove();
        }
    }

    private static void await(CompletableFuture<?> application) {
        application.handle((_, _) -> null).join();
    }
}
