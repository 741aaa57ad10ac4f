package dev.pharos.server.runtime;

import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Runs periodic tasks one after another on one thread. On an idle node, waking a thread for each
 * task would cost more than the tasks.
 *
 * <p>A task may block that thread. Another thread must therefore call {@link #startOverdue} shortly
 * after each start time. Thread-safe.
 */
final class PeriodicTasks implements AutoCloseable {
    private final DelayQueue<Entry> waiting = new DelayQueue<>();
    private final Thread thread =
            Thread.ofPlatform().daemon().name("pharos-periodic").unstarted(this::run);
    private volatile boolean isClosed;

    private record Entry(long dueNanos, Runnable task) implements Delayed {
        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(dueNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.signum(dueNanos - ((Entry) other).dueNanos);
        }
    }

    void start() {
        thread.start();
    }

    /**
     * Schedules a task, which must not throw. The time is on the clock of {@link System#nanoTime}.
     */
    void add(long dueNanos, Runnable task) {
        if (!isClosed) {
            waiting.add(new Entry(dueNanos, task));
        }
    }

    /** Hands the tasks that are due, but have not started, to another executor. */
    void startOverdue(Executor spare) {
        for (Entry due = waiting.poll(); due != null; due = waiting.poll()) {
            spare.execute(due.task);
        }
    }

    private void run() {
        while (!isClosed) {
            try {
                waiting.take().task.run();
            } catch (InterruptedException _) {
                // Only the flag ends this thread, because a task may leave an interrupt behind.
            }
        }
    }

    /** Drops the waiting tasks, and interrupts the running task. */
    @Override
    public void close() {
        isClosed = true;
        waiting.clear();
        thread.interrupt();
    }
}
