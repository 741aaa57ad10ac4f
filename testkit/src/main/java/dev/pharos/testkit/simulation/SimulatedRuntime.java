package dev.pharos.testkit.simulation;

import dev.pharos.server.spi.NodeRuntime;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/**
 * Runtime of one node in a simulation. Its clock may be wrong, and after the node is killed none of
 * its tasks runs. Its loops and executors all use the one thread.
 */
public final class SimulatedRuntime implements NodeRuntime {
    private final VirtualTime time;
    private final Duration clockAhead;
    private final long bornNanos;
    private boolean ended;
    private long resumesNanos;

    /** Creates a runtime that begins now, with a clock that is ahead by {@code clockAhead}. */
    public SimulatedRuntime(VirtualTime time, Duration clockAhead) {
        this.time = time;
        this.clockAhead = clockAhead;
        this.bornNanos = time.nanos();
    }

    /** Cancels everything that was scheduled here. */
    public void end() {
        ended = true;
    }

    public boolean isEnded() {
        return ended;
    }

    /** Delays all tasks, as {@code SIGSTOP} does. The clock keeps running. */
    public void pause(Duration length) {
        resumesNanos = time.nanos() + length.toNanos();
    }

    public boolean isPaused() {
        return time.nanos() < resumesNanos;
    }

    @Override
    public long millis() {
        return time.millis() + clockAhead.toMillis();
    }

    @Override
    public long nanos() {
        return time.nanos() - bornNanos;
    }

    @Override
    public RandomGenerator random() {
        return time.random();
    }

    @Override
    public Executor loop(String name) {
        return this::soon;
    }

    @Override
    public Executor tasks() {
        return this::soon;
    }

    @Override
    public Timer after(Duration delay, Executor executor, Runnable task) {
        boolean[] over = {false};
        time.after(
                delay,
                () -> {
                    if (!ended && !over[0]) {
                        over[0] = true;
                        executor.execute(task);
                    }
                });
        return () -> over[0] = true;
    }

    private void soon(Runnable task) {
        time.after(
                Duration.ofNanos(Math.max(0, resumesNanos - time.nanos())),
                () -> {
                    if (!ended) {
                        task.run();
                    }
                });
    }
}
