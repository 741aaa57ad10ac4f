package dev.pharos.testkit.model;

import dev.pharos.server.fixtures.ForwardingRuntime;
import dev.pharos.server.spi.NodeRuntime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runtime whose periodic work, such as the scan for changes in the tables, runs when the test says
 * so.
 */
final class HurriedRuntime extends ForwardingRuntime {
    private static final Duration PERIOD_MIN = Duration.ofSeconds(1);
    private static final Duration PERIOD_MAX = Duration.ofSeconds(30);

    /** Periodic tasks, with the seconds that each has to wait. */
    private final Map<Timed, Long> waiting = new ConcurrentHashMap<>();

    private final AtomicLong count = new AtomicLong();
    private final Executor tasks = this::execute;

    /**
     * True while a repeating timer checks on this thread whether its task is due. If the task is
     * due, the timer passes it to {@link #execute}, which clears this flag.
     */
    private final ThreadLocal<Boolean> isChecking = ThreadLocal.withInitial(() -> false);

    /** A task; the number tells several timers for one task apart. */
    private record Timed(Runnable task, long number) {}

    HurriedRuntime(NodeRuntime system) {
        super(system);
    }

    /** Runs the periodic tasks of the next seconds at once, on this thread. */
    void hurry(int seconds) {
        for (int second = 0; second < seconds; second++) {
            for (Timed timed : List.copyOf(waiting.keySet())) {
                waiting.computeIfPresent(timed, (_, left) -> left - 1);
                if (waiting.remove(timed, 0L)) {
                    timed.task().run();
                }
            }
        }
    }

    @Override
    public Timer after(Duration delay, Executor executor, Runnable task) {
        return executor.equals(tasks) && isPeriod(delay)
                ? hold(delay, task)
                : super.after(delay, executor, task);
    }

    /**
     * Also holds back the check of a {@code RepeatingTimer}. That check has its own executor, and
     * passes the real task on if it is due.
     */
    @Override
    public void afterAbout(Duration delay, Executor executor, Runnable task) {
        if (executor.equals(tasks) || !isPeriod(delay)) {
            after(delay, executor, task);
        } else {
            hold(delay, () -> check(executor, task));
        }
    }

    private void check(Executor executor, Runnable check) {
        isChecking.set(true);
        try {
            executor.execute(check);
        } finally {
            isChecking.set(false);
        }
    }

    /**
     * Runs the task of a repeating timer on this thread. On another thread, {@link #hurry} could
     * fire the timeouts of that task's writes.
     */
    private void execute(Runnable task) {
        if (isChecking.get()) {
            isChecking.set(false);
            task.run();
        } else {
            super.tasks().execute(task);
        }
    }

    private static boolean isPeriod(Duration delay) {
        return delay.compareTo(PERIOD_MIN) >= 0 && delay.compareTo(PERIOD_MAX) <= 0;
    }

    private Timer hold(Duration delay, Runnable task) {
        Timed timed = new Timed(task, count.incrementAndGet());
        waiting.put(timed, delay.toSeconds());
        return () -> waiting.remove(timed);
    }

    @Override
    public Executor tasks() {
        return tasks;
    }
}
