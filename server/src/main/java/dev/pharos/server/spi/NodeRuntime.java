package dev.pharos.server.spi;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/**
 * Source of time, timers, threads and random numbers. All other code takes them only from here, so
 * that a simulation can replace them.
 */
public interface NodeRuntime {
    /**
     * Returns the wall clock time, which operators may set back; no decision may depend on it.
     * Unit: milliseconds since 1970.
     */
    long millis();

    /** Returns a monotonic time. Unit: nanoseconds from an arbitrary origin. */
    long nanos();

    /**
     * Returns a monotonic time to measure durations, independent of the wall clock. Unit:
     * milliseconds from the same arbitrary origin; not comparable between nodes.
     */
    default long steadyMillis() {
        return nanos() / 1_000_000;
    }

    RandomGenerator random();

    /**
     * Returns an executor with a single thread of its own. Tasks run in order, and must not block.
     */
    Executor loop(String name);

    /**
     * Returns an executor that runs each task on a virtual thread, where it may block. A task that
     * throws ends the node.
     */
    Executor tasks();

    /** Runs a task on {@code executor} after {@code delay}. Thread: never blocks. */
    Timer after(Duration delay, Executor executor, Runnable task);

    /**
     * Runs a task on {@code executor} for as long as the node runs, with this pause before each
     * run.
     */
    default void every(Duration interval, Executor executor, Runnable task) {
        new RepeatingTimer().start(this, interval, executor, task);
    }

    /** Scheduled task. */
    interface Timer {
        /** Cancels the task; no effect once it has started. */
        void cancel();
    }
}
