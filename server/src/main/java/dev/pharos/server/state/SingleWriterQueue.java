package dev.pharos.server.state;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Invariant;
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
 * Bounded queue of tasks for a state with a single writer. The thread that adds a task to an idle
 * queue runs it, and with it, batch by batch, all tasks that other threads add meanwhile. So there
 * is one writer at a time, without a switch between threads, which would cost more than most tasks.
 * After each batch the state is published, and then the tasks are completed.
 *
 * <p>Limit: {@code capacity} for tasks that may be refused, and {@link CommitHandler#APPLYING_MAX}
 * more for committed commands, which may not.
 *
 * <p>Thread: any. After {@value #SHARE_MAX} tasks the writer's own loop takes over. Failures of a
 * task are thrown there too, and end all further work.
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
     * Adds a task. Fails: {@code FaultException} with {@code Busy} if the queue is full (nothing
     * was started).
     */
    <T> CompletionStage<T> post(Supplier<T> work) {
        Task<T> task = new Task<>(work);
        if (!queue.offerIfBelowThreshold(task, capacity)) {
            return CompletableFuture.failedStage(
                    new FaultException(new Fault.Busy(name, capacity)));
        }
        return runIfIdle(task);
    }

    /** Adds a task for a committed command. It is never refused, because every node applies it. */
    <T> CompletionStage<T> deliver(Supplier<T> work) {
        Task<T> task = new Task<>(work);
        Invariant.check(queue.offer(task), "space for committed commands in " + name);
        return runIfIdle(task);
    }

    /**
     * Runs all tasks that {@code posting} adds as one batch, after it returns; so it must not wait
     * for their results.
     */
    void batch(Runnable posting) {
        boolean idle = busy.compareAndSet(false, true);
        try {
            posting.run();
        } finally {
            if (idle) {
                runQueued();
            }
        }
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
                    | Error failure) { // a defect of the state machine, not of the calling thread
                loop.execute(
                        () -> {
                            throw failure;
                        });
                return;
            }
            busy.set(false);
            if (queue.isEmpty() || !busy.compareAndSet(false, true)) {
                return;
            }
        } while (share > 0);
        loop.execute(this::runQueued);
    }

    /** Like {@link #post}, for work without a result. */
    CompletionStage<Void> postVoid(Runnable work) {
        return post(() -> {
                    work.run();
                    return true;
                })
                .thenApply(_ -> null);
    }

    /**
     * Continues on the state machine's own thread, because the calling thread serves other clients
     * too.
     */
    <T> CompletionStage<T> onLoop(Supplier<CompletionStage<T>> next) {
        return CompletableFuture.supplyAsync(next, loop).thenCompose(stage -> stage);
    }

    Executor loop() {
        return loop;
    }
}
