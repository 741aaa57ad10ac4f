package dev.pharos.server.state;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Invariant;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.log.CommitHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jctools.queues.MpscArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * A bounded task queue that ensures that only one thread at a time changes a state. Thread-safe.
 *
 * <p>Tasks usually run on the calling thread, because a thread switch would cost more than most
 * tasks. A thread that adds a task to an idle queue runs that task, and then also runs the tasks
 * that other threads add meanwhile. After {@value #SHARE_MAX} tasks, it leaves the rest to {@code
 * loop}, the state machine's own thread.
 *
 * <p>Tasks run in batches. After each batch, the new state becomes visible to readers, and only
 * then do the tasks' stages complete.
 *
 * <p>Ordinary tasks are refused when {@code capacity} tasks are waiting. Committed commands must
 * never be refused, so they have {@link CommitHandler#APPLYING_MAX} extra slots. If a task throws
 * an exception, the exception is rethrown on {@code loop}, and no further tasks run.
 */
final class SingleWriterQueue {
    private static final int SHARE_MAX = 1024;

    private final String name;
    private final int capacity;
    private final MpscArrayQueue<Task<?>> queue;
    private final Executor loop;
    private final Runnable publish;
    private final AtomicBoolean busy = new AtomicBoolean();

    /** A task and its pending result. */
    private static final class Task<T> {
        private final Supplier<T> work;
        private final CompletableFuture<T> reply = new CompletableFuture<>();
        private @Nullable T outcome;

        Task(Supplier<T> work) {
            this.work = work;
        }

        void run() {
            outcome = work.get();
        }

        void complete() {
            reply.complete(outcome);
        }
    }

    SingleWriterQueue(String name, int capacity, Executor loop, Runnable publish) {
        this.name = name;
        this.capacity = capacity;
        this.queue = new MpscArrayQueue<>(capacity + CommitHandler.APPLYING_MAX);
        this.loop = loop;
        this.publish = publish;
    }

    /**
     * Adds a task. If the queue is full, the task is not started, and the stage fails with a {@code
     * Busy} fault.
     */
    <T> CompletionStage<T> post(Supplier<T> work) {
        Task<T> task = new Task<>(work);
        if (!queue.offerIfBelowThreshold(task, capacity)) {
            return CompletableFuture.failedStage(
                    new FaultException(
                            new Fault.Busy(
                                    new Phrase("the {name} queue").with("name", name), capacity)));
        }
        return runIfIdle(task);
    }

    /**
     * Adds a task for a committed command. Such a task is never refused, because every node must
     * apply the command.
     */
    <T> CompletionStage<T> deliver(Supplier<T> work) {
        Task<T> task = new Task<>(work);
        Invariant.check(
                queue.offer(task), "committed commands must always fit into the queue " + name);
        return runIfIdle(task);
    }

    /**
     * Runs several tasks as one batch.
     *
     * @param posting adds the tasks. It must not wait for their results, because they run only
     *     after it has returned.
     */
    void batch(Runnable posting) {
        boolean idle = busy.compareAndSet(false, true);
        try {
            posting.run();
        } finally {
            if (idle && (!queue.isEmpty() || releaseOrRetake())) {
                runQueued();
            }
        }
    }

    /**
     * Marks the queue as idle. Returns true if a task has arrived meanwhile, and this thread must
     * run it.
     */
    private boolean releaseOrRetake() {
        busy.set(false);
        return !queue.isEmpty() && busy.compareAndSet(false, true);
    }

    private <T> CompletionStage<T> runIfIdle(Task<T> task) {
        if (busy.compareAndSet(false, true)) {
            runQueued();
        }
        return task.reply;
    }

    private void runQueued() {
        int share = SHARE_MAX;
        do {
            List<Task<?>> batch = new ArrayList<>();
            queue.drain(batch::add, share);
            share -= batch.size();
            try {
                batch.forEach(Task::run);
                publish.run();
                batch.forEach(Task::complete);
            } catch (RuntimeException
                    // Rethrow on the state machine's own thread, because this is a bug in the state
                    // machine and not in the caller.
                    | Error failure) {
                loop.execute(
                        () -> {
                            throw failure;
                        });
                return;
            }
            if (!releaseOrRetake()) {
                return;
            }
        } while (share > 0);
        loop.execute(this::runQueued);
    }

    /** Like {@link #post}, for work without a result. */
    CompletionStage<Void> postVoid(Runnable work) {
        return post(withoutResult(work));
    }

    /** Like {@link #deliver}, for work without a result. */
    CompletionStage<Void> deliverVoid(Runnable work) {
        return deliver(withoutResult(work));
    }

    private static Supplier<Void> withoutResult(Runnable work) {
        return () -> {
            work.run();
            return null;
        };
    }

    /**
     * Runs {@code next} on the state machine's own thread, to free the calling thread for other
     * clients.
     */
    <T> CompletionStage<T> onLoop(Supplier<CompletionStage<T>> next) {
        return CompletableFuture.supplyAsync(next, loop).thenCompose(stage -> stage);
    }

    Executor loop() {
        return loop;
    }
}
