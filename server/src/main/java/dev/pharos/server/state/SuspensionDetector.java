package dev.pharos.server.state;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Notices that the process has stood still ({@code SIGSTOP}, a frozen machine), by a periodic task
 * that runs late. Thread: {@link #tick} from one, {@link #isResuming} from any.
 */
final class SuspensionDetector {
    /** Longer than any delay that mere load causes. */
    private static final long LATE_MAX_MILLIS = 4_000;

    /** Time in which a node reads what has arrived in its sockets meanwhile. */
    private static final long RESUMING_MILLIS = 3_000;

    private final long intervalMillis;
    private volatile long dueMillis = Long.MAX_VALUE;
    private volatile long resumedMillis = Long.MIN_VALUE;

    SuspensionDetector(Duration interval) {
        this.intervalMillis = interval.toMillis();
    }

    /**
     * Records a run of the task. Returns for how long the process stood still before it, if it did.
     */
    OptionalLong tick(long nowMillis) {
        OptionalLong stoodStill = OptionalLong.empty();
        if (isOverdue(nowMillis)) {
            stoodStill = OptionalLong.of(nowMillis - dueMillis);
            resumedMillis = nowMillis + RESUMING_MILLIS;
        }
        dueMillis = nowMillis + intervalMillis;
        return stoodStill;
    }

    /**
     * Returns whether a message that is read now may have waited through a suspension. Sockets may
     * be read before the task runs.
     */
    boolean isResuming(long nowMillis) {
        return isOverdue(nowMillis) || nowMillis < resumedMillis;
    }

    private boolean isOverdue(long nowMillis) {
        return nowMillis - LATE_MAX_MILLIS > dueMillis;
    }
}
