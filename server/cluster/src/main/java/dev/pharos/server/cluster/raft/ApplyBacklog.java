package dev.pharos.server.cluster.raft;

import dev.pharos.server.spi.log.CommitHandler;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the commands that were passed to the state machine but are not applied yet. The Raft apply
 * thread waits when there are too many such commands.
 */
final class ApplyBacklog {
    private final Deque<CompletableFuture<?>> applying = new ArrayDeque<>();

    /**
     * Blocks until the backlog has room for the number of commands in {@code more}. The limit is
     * {@link CommitHandler#APPLYING_MAX}. Only the Raft apply thread may call this.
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
     * Returns a future that completes when all commands added so far are applied. It fails if any
     * of these commands fails.
     */
    synchronized CompletableFuture<Void> allApplied() {
        removeApplied();
        return CompletableFuture.allOf(applying.toArray(CompletableFuture<?>[]::new));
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
