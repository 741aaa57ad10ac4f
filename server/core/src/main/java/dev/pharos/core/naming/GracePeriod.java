package dev.pharos.core.naming;

/**
 * The period after a client's connection has ended, during which its instances stay visible so that
 * the client can reconnect. The period is extended while other clients are still reconnecting,
 * because thousands of reconnects take time.
 *
 * <p>All times are in milliseconds on the same clock.
 */
public record GracePeriod(long startMillis, long lengthMillis) {
    /** A time that is earlier than any time of the clock. */
    public static final long NEVER = Long.MIN_VALUE / 2;

    /**
     * An extended period ends when no client has reconnected for a third of {@code lengthMillis}.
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
