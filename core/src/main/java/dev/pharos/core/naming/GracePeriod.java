package dev.pharos.core.naming;

/**
 * The period during which the instances of ended connections stay visible, so that their clients
 * can reconnect. The period is extended while clients keep reconnecting, because thousands of
 * clients need more time than a few.
 *
 * <p>All times are in milliseconds on the same clock.
 */
public record GracePeriod(long startMillis, long lengthMillis) {
    /** A time that is earlier than any time of the clock. */
    public static final long NEVER = Long.MIN_VALUE / 2;

    /**
     * An extended period ends when no client has reconnected for {@code lengthMillis /
     * QUIET_DIVISOR}.
     */
    private static final int QUIET_DIVISOR = 3;

    private static final int LENGTHS_MAX = 10;

    /**
     * Returns the time when the period ends.
     *
     * @param lastReturnMillis the last time when a client reconnected during the period
     */
    public long endMillis(long lastReturnMillis) {
        return Math.clamp(
                lastReturnMillis + lengthMillis / QUIET_DIVISOR,
                startMillis + lengthMillis,
                startMillis + LENGTHS_MAX * lengthMillis);
    }
}
