package dev.pharos.server.state;

import dev.pharos.server.spi.NodeRuntime;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * The most recent long pause of this process, for example by {@code SIGSTOP} or a frozen machine.
 * The pause is the time that {@link NodeRuntime#awakeNanos} has left out.
 *
 * <p>Call {@link #update} from one thread only. Any thread may call the other methods.
 */
final class LastPause {
    /** A shorter pause makes no client give up its connection, and no heartbeat time out. */
    private static final long LONG_MILLIS = 4_000;

    /** The time that a node needs to read the data that arrived in its sockets during a pause. */
    private static final long RESUMING_MILLIS = 3_000;

    private final NodeRuntime runtime;

    /** The length of all pauses up to the last update. */
    private volatile long knownMillis;

    private volatile long startMillis;
    private volatile long resumedMillis = Long.MIN_VALUE;

    LastPause(NodeRuntime runtime) {
        this.runtime = runtime;
        this.knownMillis = totalMillis();
    }

    /** Returns the length of the pause since the last call, or empty if there was no long pause. */
    OptionalLong update(long nowMillis) {
        long totalMillis = totalMillis();
        long lengthMillis = totalMillis - knownMillis;
        boolean isLong = lengthMillis > LONG_MILLIS;
        if (isLong) {
            startMillis = nowMillis - lengthMillis;
            resumedMillis = nowMillis + RESUMING_MILLIS;
        }
        knownMillis = totalMillis;
        return isLong ? OptionalLong.of(lengthMillis) : OptionalLong.empty();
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
        long newMillis = totalMillis() - knownMillis;
        if (newMillis > LONG_MILLIS) {
            return newMillis;
        }
        return nowMillis < resumedMillis ? nowMillis - startMillis : 0;
    }

    private long totalMillis() {
        return TimeUnit.NANOSECONDS.toMillis(runtime.nanos() - runtime.awakeNanos());
    }
}
