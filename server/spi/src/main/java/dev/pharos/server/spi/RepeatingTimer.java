package dev.pharos.server.spi;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * Runs a task repeatedly until the timer is closed. The interval is the approximate pause between
 * two runs, so runs never overlap. Thread-safe.
 */
public final class RepeatingTimer implements AutoCloseable {
    private volatile boolean closed;

    /** Starts the timer. The first run happens after one interval. */
    public void start(NodeRuntime runtime, Duration interval, Executor executor, Runnable task) {
        start(runtime, interval, executor, () -> true, task);
    }

    /**
     * Starts a timer that skips a run if {@code isDue} returns false. A skipped run does not wake
     * the executor. On an idle node, that wake-up costs more than most tasks.
     *
     * @param isDue never runs at the same time as the task.
     */
    public void start(
            NodeRuntime runtime,
            Duration interval,
            Executor executor,
            BooleanSupplier isDue,
            Runnable task) {
        new Schedule(this, runtime, interval, executor, isDue, task).await();
    }

    /**
     * Starts the timer, with the first run happening immediately. The task runs on a virtual
     * thread, and may block.
     */
    public void startNow(NodeRuntime runtime, Duration interval, Runnable task) {
        startNow(runtime, interval, () -> true, task);
    }

    /** Like the other {@code startNow}, but skips a later run if {@code isDue} returns false. */
    public void startNow(
            NodeRuntime runtime, Duration interval, BooleanSupplier isDue, Runnable task) {
        runtime.tasks()
                .execute(new Schedule(this, runtime, interval, runtime.tasks(), isDue, task)::run);
    }

    public boolean isClosed() {
        return closed;
    }

    /** Prevents further runs. A run that has begun is not interrupted. */
    @Override
    public void close() {
        closed = true;
    }

    private record Schedule(
            RepeatingTimer timer,
            NodeRuntime runtime,
            Duration interval,
            Executor executor,
            BooleanSupplier isDue,
            Runnable task) {
        void await() {
            runtime.afterAbout(interval, runtime.tasks(), this::runIfDue);
        }

        private void runIfDue() {
            if (timer.closed) {
                return;
            }
            if (!isDue.getAsBoolean()) {
                await();
            } else if (executor.equals(runtime.tasks())) {
                run();
            } else {
                executor.execute(this::run);
            }
        }

        void run() {
            if (!timer.closed) {
                task.run();
                await();
            }
        }
    }
}
