package dev.pharos.server.cluster.raft.rpc;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Chooses where the append requests of a leader are handled: on the thread that receives them,
 * which saves a change of thread for each heartbeat and each entry. The same thread also receives
 * all other messages of the leader's node, votes too. So a request that may take longer goes to a
 * thread of its own, and so do the following ones until that thread has caught up.
 *
 * <p>Order: kept among the requests that one thread receives.
 */
final class DirectAppend {
    private final Executor own;
    private final AtomicInteger queued = new AtomicInteger();

    DirectAppend(Executor own) {
        this.own = own;
    }

    /**
     * Returns the executor for the next request. {@code brief} says that handling it waits for
     * nothing and takes little time.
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
