package dev.pharos.server.spi;

import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * Runs a task repeatedly until the timer is closed. The interval is the approximate pause between
 * two runs, so runs never overlap. Thread-safe.
 */
public final class RepeatingTimer implements AutoCloseable {
    private volatile boolean closed;

    /** Starts the timer. The first run happens after one interval. */
    public void start(NodeRuntime runtime, Duration interval, Executor executor, Runnable task) {
        runtime.afterAbout(interval, executor, () -> run(runtime, interval, executor, task));
    }

    /**
     * Starts the timer, with the first run happening immediately. The task runs on a virtual
     * thread, and may block.
     */
    public void startNow(NodeRuntime runtime, Duration interval, Runnable task) {
        runtime.tasks().execute(() -> run(runtime, interval, runtime.tasks(), task));
    }

    private void run(NodeRuntime runtime, Duration interval, Executor executor, Runnable task) {
        if (!closed) {
            task.run();
            start(runtime, interval, executor, task);
        }
    }

    public boolean isClosed() {
        return closed;
    }

    /** Prevents further runs. A run that has begun is not interrupted. */
    @Override
    public void close() {
        closed = true;
    }
}
