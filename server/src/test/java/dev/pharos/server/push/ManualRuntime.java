package dev.pharos.server.push;

import dev.pharos.server.spi.NodeRuntime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/** Runtime with virtual time, which runs all tasks on the test's thread. */
public final class ManualRuntime implements NodeRuntime {
    private final List<Due> timers = new ArrayList<>();
    private final Random random = new Random(1);
    private Executor loops = Runnable::run;
    private long nanos;
    private long clockAheadMillis;

    private record Due(long atNanos, Executor executor, Runnable task) {}

    @Override
    public long millis() {
        return nanos / 1_000_000 + clockAheadMillis;
    }

    @Override
    public long nanos() {
        return nanos;
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public Executor loop(String name) {
        return task -> loops.execute(task);
    }

    /** Runs some work while all loops are busy, and afterwards the tasks that it has given them. */
    void whileLoopsAreBusy(Runnable work) {
        List<Runnable> queued = new ArrayList<>();
        loops = queued::add;
        work.run();
        loops = Runnable::run;
        queued.forEach(Runnable::run);
    }

    @Override
    public Executor tasks() {
        return Runnable::run;
    }

    @Override
    public Timer after(Duration delay, Executor executor, Runnable task) {
        Due due = new Due(nanos + delay.toNanos(), executor, task);
        timers.add(due);
        return () -> timers.remove(due);
    }

    /** Changes the wall clock; no time passes. */
    public void setClock(Duration ahead) {
        clockAheadMillis = ahead.toMillis();
    }

    /** Advances the time, and runs the tasks that become due, in order. */
    public void pass(Duration time) {
        long until = nanos + time.toNanos();
        while (true) {
            var next =
                    timers.stream()
                            .filter(due -> due.atNanos <= until)
                            .min(Comparator.comparingLong(Due::atNanos));
            if (next.isEmpty()) {
                break;
            }
            timers.remove(next.get());
            nanos = next.get().atNanos;
            next.get().executor().execute(next.get().task());
        }
        nanos = until;
    }
}
