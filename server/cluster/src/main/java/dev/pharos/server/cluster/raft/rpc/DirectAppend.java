package dev.pharos.server.cluster.raft.rpc;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Chooses the thread that handles an append request from the leader. Normally this is the network
 * thread that has received the request, which saves a thread switch.
 *
 * <p>The network thread must not be delayed, because it also receives votes and other messages. So
 * a request that may be slow goes to a worker thread. While the worker is busy, all later requests
 * go to the worker too, so that they stay in order.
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
