package dev.pharos.server.state;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Detects that the process has been paused, for example by {@code SIGSTOP} or a frozen machine. It
 * does so by noticing that a periodic task runs late.
 *
 * <p>Call {@link #tick} from one thread only. Any thread may call the other methods.
 */
final class SuspensionDetector {
    /**
     * If the periodic task is late by more than this time, the process is assumed to have been
     * paused. An extreme overload also counts as a pause.
     */
    private static final long LATE_MAX_MILLIS = 4_000;

    /** The time that a node needs to read the data that arrived in its sockets during a pause. */
    private static final long RESUMING_MILLIS = 3_000;

    private final long intervalMillis;
    private volatile long dueMillis = Long.MAX_VALUE;
    private volatile long resumedMillis = Long.MIN_VALUE;

    /** When the periodic task last ran before the most recent pause. */
    private volatile long pausedMillis;

    SuspensionDetector(Duration interval) {
        this.intervalMillis = interval.toMillis();
    }

    /**
     * Records a run of the periodic task. Returns how long the process was paused before this run,
     * or empty if it was not paused.
     */
    OptionalLong tick(long nowMillis) {
        OptionalLong stoodStill = OptionalLong.empty();
        if (isOverdue(nowMillis)) {
            stoodStill = OptionalLong.of(nowMillis - dueMillis);
            pausedMillis = dueMillis - intervalMillis;
            resumedMillis = nowMillis + RESUMING_MILLIS;
        }
        dueMillis = nowMillis + intervalMillis;
        return stoodStill;
    }

    /**
     * Returns whether the process has just resumed after a pause, so that its sockets may contain
     * old messages. Also returns true while {@link #tick} is overdue, because the pause may not
     * have been detected yet.
     */
    boolean isResuming(long nowMillis) {
        return isOverdue(nowMillis) || nowMillis < resumedMillis;
    }

    /**
     * Returns how long a message that is read now may have waited because of the most recent pause.
     * Returns 0 if the process is not resuming. Earlier pauses do not count. Otherwise a node that
     * stalls repeatedly would drop all heartbeats.
     */
    long maxDelayMillis(long nowMillis) {
        long lastRunMillis = dueMillis - intervalMillis;
        if (isOverdue(nowMillis)) {
            return nowMillis - lastRunMillis;
        }
        return nowMillis < resumedMillis ? nowMillis - pausedMillis : 0;
    }

    private boolean isOverdue(long nowMillis) {
        return nowMillis - LATE_MAX_MILLIS > dueMillis;
    }
}
