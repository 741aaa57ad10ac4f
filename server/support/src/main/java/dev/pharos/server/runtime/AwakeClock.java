package dev.pharos.server.runtime;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * A monotonic clock that stands still while the process is paused, for example by a garbage
 * collection or a CPU limit. Between two ticks, the clock advances by at most one interval. So a
 * pause is left out even before the timer thread resumes.
 *
 * <p>Only one thread may call {@link #tick}. Any thread may read the clock.
 */
final class AwakeClock {
    /** The time between two ticks. Up to this much of each pause goes unnoticed. */
    static final Duration TICK = Duration.ofMillis(250);

    /** A tick may be this late without counting as a pause. */
    private static final Duration JITTER = Duration.ofMillis(20);

    private final LongSupplier nanos;
    private volatile Tick last;

    private record Tick(long atNanos, long awakeNanos) {
        long awakeAt(long nowNanos) {
            return awakeNanos + Math.min(nowNanos - atNanos, TICK.toNanos() + JITTER.toNanos());
        }
    }

    AwakeClock(LongSupplier nanos) {
        this.nanos = nanos;
        long now = nanos.getAsLong();
        this.last = new Tick(now, now);
    }

    long nanos() {
        return last.awakeAt(nanos.getAsLong());
    }

    void tick() {
        long now = nanos.getAsLong();
        Tick before = last;
        last = new Tick(now, before.awakeAt(now));
    }
}
