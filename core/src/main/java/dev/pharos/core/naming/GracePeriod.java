package dev.pharos.core.naming;

/**
 * Time for which the instances of ended connections stay visible, because their clients are
 * expected back. Thousands of clients take longer to return than a few, so it goes on while they
 * keep returning.
 *
 * <p>Unit: milliseconds of one clock.
 */
public record GracePeriod(long startMillis, long lengthMillis) {
    /** Earlier than any time of the clock. */
    public static final long NEVER = Long.MIN_VALUE / 2;

    /** It ends when no client has returned for this part of its length. */
    private static final int QUIET_DIVISOR = 3;

    private static final int LENGTHS_MAX = 10;

    /** Returns its end, given when a client has last returned before it was over. */
    public long endMillis(long lastReturnMillis) {
        return Math.clamp(
                lastReturnMillis + lengthMillis / QUIET_DIVISOR,
                startMillis + lengthMillis,
                startMillis + LENGTHS_MAX * lengthMillis);
    }
}
