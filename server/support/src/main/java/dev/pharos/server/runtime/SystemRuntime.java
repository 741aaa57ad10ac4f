package dev.pharos.server.runtime;

import dev.pharos.server.spi.NodeRuntime;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * The {@link NodeRuntime} that uses the system clock and real threads.
 *
 * <p>An uncaught exception in an event loop or in a task counts as an internal error, and is
 * reported to the callback {@code broken}. An event loop that has failed runs no further tasks.
 */
public final class SystemRuntime implements NodeRuntime, AutoCloseable {
    private static final Duration DELAY_MAX = Duration.ofDays(36_500);

    private static final long GRID_NANOS = AwakeClock.TICK.toNanos();

    /** A slow periodic task delays the other periodic tasks by at most this time. */
    private static final long OVERDUE_NANOS = 20_000_000;

    /**
     * The JVM's scheduler gets one carrier thread for each core, plus this many. A virtual thread
     * keeps its carrier while it waits for a file. Without spare carriers, a few writes to a
     * hanging disk would stop all tasks, including the checks that report the disk.
     */
    private static final int SPARE_CARRIERS = 8;

    private final BiConsumer<String, Throwable> broken;
    private final ScheduledThreadPoolExecutor timers;
    private final ExecutorService virtualThreads =
            Executors.newThreadPerTaskExecutor(
                    Thread.ofVirtual().name("pharos-task-", 0).factory());
    private final AwakeClock awake = new AwakeClock(System::nanoTime);
    private final PeriodicTasks periodic = new PeriodicTasks();
    private final Executor tasks = this::startTask;
    private final List<Loop> loops = new CopyOnWriteArrayList<>();

    /**
     * Creates a runtime, and starts its two timer threads. Each other thread starts when it gets
     * its first task.
     *
     * @param broken the callback for a failure. It runs on the failed thread, and gets the loop's
     *     name (or {@code tasks}) and the exception.
     */
    public SystemRuntime(BiConsumer<String, Throwable> broken) {
        this.broken = broken;
        this.timers =
                new ScheduledThreadPoolExecutor(
                        1, Thread.ofPlatform().daemon().name("pharos-timer").factory());
        this.timers.setRemoveOnCancelPolicy(true);
        this.timers.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
        int carriers = Runtime.getRuntime().availableProcessors() + SPARE_CARRIERS;
        scheduler.setParallelism(Math.max(carriers, scheduler.getParallelism()));
        periodic.start();
        tick();
    }

    /**
     * Advances the clock of {@link #awakeNanos}, and starts the periodic tasks that wait behind a
     * slow task.
     */
    private void tick() {
        awake.tick();
        periodic.startOverdue(tasks);
        long delay = GRID_NANOS - Math.floorMod(nanos() - OVERDUE_NANOS, GRID_NANOS);
        after(Duration.ofNanos(delay), Runnable::run, this::tick);
    }

    @Override
    public long millis() {
        return System.currentTimeMillis();
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public long awakeNanos() {
        return awake.nanos();
    }

    @Override
    public RandomGenerator random() {
        return ThreadLocalRandom.current();
    }

    @Override
    public Executor loop(String name) {
        Loop loop = new Loop(name);
        loops.add(loop);
        return loop;
    }

    @Override
    public Executor tasks() {
        return tasks;
    }

    @Override
    public Timer after(Duration delay, Executor executor, Runnable task) {
        AtomicBoolean over = new AtomicBoolean();
        Runnable once =
                () -> {
                    if (over.compareAndSet(false, true)) {
                        task.run();
                    }
                };
        try {
            Future<?> future =
                    timers.schedule(
                            () -> executor.execute(once), nanos(delay), TimeUnit.NANOSECONDS);
            return () -> {
                // Cancelling the timer is not enough, because the task may already be queued in its
                // executor.
                over.set(true);
                future.cancel(false);
            };
        } catch (RejectedExecutionException _) {
            return () -> {}; // The runtime is closed, so the task will never run.
        }
    }

    /**
     * Rounds the time to a quarter of a second. A delay such as 370 ms is not changed, because each
     * repetition would be rounded down again.
     */
    @Override
    public void afterAbout(Duration delay, Executor executor, Runnable task) {
        if (delay.isZero() || nanos(delay) % GRID_NANOS != 0) {
            after(delay, executor, task);
            return;
        }
        Runnable start = executor.equals(tasks) ? task : () -> executor.execute(task);
        periodic.add(rounded(nanos() + nanos(delay)), () -> runTask(start));
    }

    /** Returns the nearest multiple of {@link #GRID_NANOS}. */
    static long rounded(long nanos) {
        return Math.floorDiv(nanos + GRID_NANOS / 2, GRID_NANOS) * GRID_NANOS;
    }

    /**
     * Converts a delay to nanoseconds. Long delays are capped, because {@link Duration#toNanos}
     * overflows above 292 years.
     */
    private static long nanos(Duration delay) {
        return delay.compareTo(DELAY_MAX) < 0 ? delay.toNanos() : DELAY_MAX.toNanos();
    }

    /**
     * Cancels timers, lets the event loops finish their queued tasks, and interrupts blocking
     * tasks.
     */
    @Override
    public void close() {
        timers.shutdownNow();
        loops.forEach(Loop::close);
        virtualThreads.shutdownNow();
        periodic.close();
    }

    /**
     * Runs a task. After shutdown, tasks are silently dropped, because their callers are also
     * stopping.
     */
    private void startTask(Runnable task) {
        try {
            virtualThreads.execute(() -> runTask(task));
        } catch (RejectedExecutionException _) {
            // The runtime is closed.
        }
    }

    private void runTask(Runnable task) {
        try {
            task.run();
        } catch (Throwable failure) {
            // Catch everything, because no caller on this thread could handle the failure.
            // The shutdown interrupts running tasks, so failures after it are expected.
            if (!virtualThreads.isShutdown()) {
                broken.accept("tasks", failure);
            }
        }
    }

    private final class Loop implements Executor {
        private static final int CLOSE_SECONDS = 2;

        private final String name;
        private final ExecutorService thread;
        private volatile boolean stopped;

        Loop(String name) {
            this.name = name;
            this.thread =
                    Executors.newSingleThreadExecutor(
                            Thread.ofPlatform().daemon().name("pharos-" + name).factory());
        }

        /**
         * Runs a task. After shutdown, tasks are silently dropped, because their callers are also
         * stopping.
         */
        @Override
        public void execute(Runnable task) {
            try {
                thread.execute(() -> run(task));
            } catch (RejectedExecutionException _) {
                stopped = true;
            }
        }

        private void run(Runnable task) {
            if (stopped) {
                return;
            }
            try {
                task.run();
            } catch (Throwable failure) {
                // Catch everything, because no caller on this thread could handle the failure.
                stopped = true;
                broken.accept(name, failure);
            }
        }

        void close() {
            thread.shutdown();
            try {
                if (!thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                    stopped = true;
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
