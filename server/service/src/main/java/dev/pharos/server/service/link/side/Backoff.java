package dev.pharos.server.service.link.side;

/**
 * The time of the next attempt after failures. The delay doubles from one second up to half a
 * minute. Thread-safe.
 */
public final class Backoff {
    private static final long FIRST_MILLIS = 1_000;
    private static final long MAX_MILLIS = 30_000;

    private long delayMillis = FIRST_MILLIS;
    private long dueMillis = Long.MIN_VALUE;

    public synchronized boolean isDue(long nowMillis) {
        return nowMillis >= dueMillis;
    }

    /** Postpones the next attempt. Failures before that attempt do not postpone it further. */
    public synchronized void failed(long nowMillis) {
        if (isDue(nowMillis)) {
            dueMillis = nowMillis + delayMillis;
            delayMillis = Math.min(MAX_MILLIS, 2 * delayMillis);
        }
    }

    public synchronized void reset() {
        delayMillis = FIRST_MILLIS;
        dueMillis = Long.MIN_VALUE;
    }
}
