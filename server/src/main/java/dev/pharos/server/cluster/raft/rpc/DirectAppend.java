package dev.pharos.server.cluster.raft.rpc;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Chooses the thread that handles an append request from the leader. Normally this is the receiving
 * thread, which saves a thread switch for each heartbeat and each entry.
 *
 * <p>The receiving thread also receives all other messages from the leader's node, including votes,
 * so it must not be delayed. A request that may be slow therefore goes to a separate thread. Later
 * requests also go to the separate thread until its queue is empty, so that the requests stay in
 * order.
 */
final class DirectAppend {
    private final Executor own;
    private final AtomicInteger queued = new AtomicInteger();

    DirectAppend(Executor own) {
        this.own = own;
    }

    /**
     * Returns the executor for the next request. {@code brief} means that the request can be
     * handled quickly and without blocking.
     */
    Executor forOne(boolean brief) {
        return brief && queued.get() == 0 ? Runnable::run : this::enqueue;
    }

    private void enqueue(Runnable task) {
        queued.incrementAndGet();
        own.execute(
                () -> {
                    task.run();
                    queued.decrementAndGet();
                });
    }
}
