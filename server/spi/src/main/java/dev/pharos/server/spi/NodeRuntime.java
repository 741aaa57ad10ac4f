package dev.pharos.server.spi;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/**
 * Provides clocks, timers, threads and random numbers. All other code gets them from this
 * interface, so that a simulation can replace them.
 */
public interface NodeRuntime {
    /**
     * Returns the wall clock time in milliseconds since 1970. Operators may set this clock back, so
     * no decision may depend on it.
     */
    long millis();

    /** Returns the time of a monotonic clock, in nanoseconds from an arbitrary origin. */
    long nanos();

    /**
     * Returns {@link #nanos} in milliseconds. Use it to measure durations. Values from different
     * nodes cannot be compared.
     */
    default long steadyMillis() {
        return nanos() / 1_000_000;
    }

    /**
     * Returns the time of a monotonic clock that stands still while this process is paused, in
     * nanoseconds. Use it to measure how long another process has been silent. This node's own
     * pause then never counts against that process.
     */
    default long awakeNanos() {
        return nanos();
    }

    RandomGenerator random();

    /**
     * Returns an executor with a single thread of its own. Tasks run in order, and must not block.
     */
    Executor loop(String name);

    /**
     * Returns an executor that runs each task on a virtual thread, where it may block. If a task
     * throws an exception, the node stops.
     */
    Executor tasks();

    /** Schedules a task to run on {@code executor} after {@code delay}. Never blocks. */
    Timer after(Duration delay, Executor executor, Runnable task);

    /**
     * Works like {@link #after}, but may move the time by up to 125 ms, so that several tasks share
     * one wake-up. This applies only if the delay is a multiple of 250 ms. If the executor is
     * {@link #tasks}, the task may run on a shared thread. The task is still allowed to block.
     */
    default void afterAbout(Duration delay, Executor executor, Runnable task) {
        after(delay, executor, task);
    }

    /**
     * Runs a task on {@code executor} repeatedly until the node stops. Waits for {@code interval}
     * before each run.
     */
    default void every(Duration interval, Executor executor, Runnable task) {
        new RepeatingTimer().start(this, interval, executor, task);
    }

    /** Scheduled task. */
    interface Timer {
        /** Cancels the task. Does nothing if the task has already started. */
        void cancel();
    }
}
