package dev.pharos.core.naming;

import java.util.Optional;

/**
 * State of the active health checks of a persistent instance, and the time until the next one.
 * Health changes after several equal results in a row, or at once when the connection is refused.
 *
 * <p>Source: the active checks of Nacos 1.1–2.5 with their standard parameters (golden
 * 13-naming-v1-persistent/list-after-check).
 *
 * @param intervalMillis the pause before the next check; a moving average that approaches the
 *     response time. Unit: milliseconds
 * @param alive whether the latest results were successful
 * @param repeats number of equal results in a row; a refused connection counts as enough
 */
public record HealthCheckState(double intervalMillis, boolean alive, int repeats) {
    /** Above every threshold that settings allow. */
    private static final int REPEATS_MAX = 1000;

    /** Result of one check. */
    public enum Result {
        /** The instance responded correctly. */
        ALIVE,
        /** No response in time, or a response that proves nothing. */
        NO_RESPONSE,
        /** The instance certainly does not serve. */
        REFUSED,
        /** The address is outside the allowed networks, so nothing was sent. */
        NOT_ALLOWED
    }

    /**
     * Bounds of the check interval, and how fast it follows the response time.
     *
     * @param smoothing weight of the previous interval in the moving average; 0 to 1
     */
    public record IntervalBounds(int minMillis, int maxMillis, double smoothing) {
        private static final int INTERVAL_MIN_MILLIS = 500;
        private static final int INTERVAL_MAX_MILLIS = 3_600_000;
        public static final IntervalBounds TCP = new IntervalBounds(1000, 5000, 0.75);
        public static final IntervalBounds HTTP = new IntervalBounds(500, 5000, 0.85);
        public static final IntervalBounds MYSQL = new IntervalBounds(2000, 3000, 0.65);

        /** Clamps all values, so that no setting floods instances with checks. */
        public IntervalBounds {
            minMillis = Math.clamp(minMillis, INTERVAL_MIN_MILLIS, INTERVAL_MAX_MILLIS);
            maxMillis = Math.clamp(maxMillis, minMillis, INTERVAL_MAX_MILLIS);
            smoothing = smoothing >= 0 && smoothing < 1 ? smoothing : 0.75;
        }
    }

    /**
     * Settings of all health checks; operators may change them while the node runs.
     *
     * @param enabled if false, no checks are made and instances keep their last known health
     * @param threshold number of equal results in a row that change the health; 1 to 1000
     */
    public record Settings(
            boolean enabled,
            int threshold,
            IntervalBounds tcp,
            IntervalBounds http,
            IntervalBounds mysql) {
        public static final Settings STANDARD =
                new Settings(
                        true, 3, IntervalBounds.TCP, IntervalBounds.HTTP, IntervalBounds.MYSQL);

        public Settings {
            threshold = Math.clamp(threshold, 1, REPEATS_MAX);
        }

        /** Returns the interval bounds for a type of check, by its name in the API. */
        public IntervalBounds intervals(String type) {
            return switch (type) {
                case "HTTP" -> http;
                case "MYSQL" -> mysql;
                default -> tcp;
            };
        }
    }

    /** Returns the state before the first check. Unit: milliseconds until that check. */
    public static HealthCheckState initial(double firstMillis) {
        return new HealthCheckState(firstMillis, false, 0);
    }

    /** Returns the state after one more result. */
    public HealthCheckState next(Result result, long tookMillis, IntervalBounds bounds) {
        if (result == Result.NOT_ALLOWED) {
            return initial(bounds.maxMillis());
        }
        double pace = bounds.smoothing() * intervalMillis + (1 - bounds.smoothing()) * tookMillis;
        double bounded = Math.clamp(pace, bounds.minMillis(), bounds.maxMillis());
        boolean succeeded = result == Result.ALIVE;
        int before = succeeded == alive ? repeats : 0;
        int now = result == Result.REFUSED ? REPEATS_MAX : Math.min(before + 1, REPEATS_MAX);
        return new HealthCheckState(bounded, succeeded, now);
    }

    /** Returns the health, or empty before {@code threshold} equal results in a row. */
    public Optional<Boolean> health(int threshold) {
        return repeats >= threshold ? Optional.of(alive) : Optional.empty();
    }
}
