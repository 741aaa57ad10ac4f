package dev.pharos.server.state;

import dev.pharos.server.spi.NodeRuntime;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * The most recent long pause of this process, for example by {@code SIGSTOP} or a frozen machine.
 * The pause is the time that {@link NodeRuntime#awakeNanos} has left out.
 *
 * <p>Thread-safe.
 */
final class LastPause {
    /** A shorter pause makes no client give up its connection, and no heartbeat time out. */
    private static final long LONG_MILLIS = 4_000;

    /** The time that a node needs to read the data that arrived in its sockets during a pause. */
    private static final long RESUMING_MILLIS = 3_000;

    private final NodeRuntime runtime;

    /** The length of all pauses up to the last check. */
    private volatile long knownMillis;

    /** The length of a long pause that {@link #take} has not returned yet. */
    private long untakenMillis;

    private volatile long startMillis;
    private volatile long resumedMillis = Long.MIN_VALUE;

    LastPause(NodeRuntime runtime) {
        this.runtime = runtime;
        this.knownMillis = totalMillis();
    }

    /** Returns the length of the long pause since the last call, or empty if there was none. */
    synchronized OptionalLong take(long nowMillis) {
        check(nowMillis);
        long lengthMillis = untakenMillis;
        untakenMillis = 0;
        return lengthMillis > 0 ? OptionalLong.of(lengthMillis) : OptionalLong.empty();
    }

    private synchronized void check(long nowMillis) {
        long totalMillis = totalMillis();
        long lengthMillis = totalMillis - knownMillis;
        if (lengthMillis > LONG_MILLIS) {
            untakenMillis = lengthMillis;
            startMillis = nowMillis - lengthMillis;
            resumedMillis = nowMillis + RESUMING_MILLIS;
        }
        knownMillis = totalMillis;
    }

    /**
     * Returns whether the process has just resumed, so that its sockets may contain old messages.
     */
    boolean isResuming(long nowMillis) {
        return maxDelayMillis(nowMillis) > 0;
    }

    /**
     * Returns how long a message that is read now may have waited because of the most recent pause.
     * Returns 0 if the process is not resuming. Earlier pauses do not count. Otherwise a node that
     * stalls repeatedly would drop all heartbeats.
     */
    long maxDelayMillis(long nowMillis) {
        if (totalMillis() - knownMillis > LONG_MILLIS) {
            check(nowMillis);
        }
        return nowMillis < resumedMillis ? nowMillis - startMillis : 0;
    }

    private long totalMillis() {
        return TimeUnit.NANOSECONDS.toMillis(runtime.nanos() - runtime.awakeNanos());
    }
}
