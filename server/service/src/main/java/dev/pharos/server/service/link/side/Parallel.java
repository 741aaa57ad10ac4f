package dev.pharos.server.service.link.side;

import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.StageFailures;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/** Runs a blocking action for each item of a list, on a few virtual threads. */
public final class Parallel {
    private static final int THREADS = 8;

    /** The work for one item. */
    public interface Action<T> {
        void run(T item) throws IOException;
    }

    private Parallel() {}

    /**
     * Returns when all items are done. After a failure, skips the remaining items and throws that
     * failure.
     */
    public static <T> void each(NodeRuntime runtime, Collection<T> items, Action<T> action)
            throws IOException {
        each(runtime.tasks(), THREADS, items, action);
    }

    public static <T> void each(Executor tasks, int threads, Collection<T> items, Action<T> action)
            throws IOException {
        Queue<T> open = new ConcurrentLinkedQueue<>(items);
        CompletableFuture<?>[] workers = new CompletableFuture<?>[Math.min(threads, items.size())];
        Arrays.setAll(workers, _ -> CompletableFuture.runAsync(() -> work(open, action), tasks));
        try {
            StageFailures.await(CompletableFuture.allOf(workers));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static <T> void work(Queue<T> open, Action<T> action) {
        try {
            for (T item = open.poll(); item != null; item = open.poll()) {
                action.run(item);
            }
        } catch (IOException e) {
            open.clear();
            throw new UncheckedIOException(e);
        }
    }
}
