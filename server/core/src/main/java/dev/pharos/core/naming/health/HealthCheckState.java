package dev.pharos.core.naming.health;

import java.util.Optional;

/**
 * The state of the active health checks of a persistent instance. The health changes after several
 * equal results in a row, or immediately if the connection is refused.
 *
 * <p>Nacos 1.1–2.5 do the same with their default parameters.
 *
 * @param intervalMillis the pause before the next check, which is a moving average of the response
 *     time
 * @param alive whether the latest check succeeded
 * @param repeats the number of equal results in a row. A refused connection sets it to the maximum.
 */
public record HealthCheckState(double intervalMillis, boolean alive, int repeats) {
    /**
     * The upper limit for the count of equal check results in a row. The configured threshold
     * cannot be higher.
     */
    private static final int REPEATS_MAX = 1000;

    /** Result of one check. */
    public enum Result {
        /** The instance responded correctly. */
        ALIVE,
        /** The check timed out, or the response was inconclusive. */
        NO_RESPONSE,
        /** The instance is certainly down, for example because it refused the connection. */
        REFUSED,
        /** The address is outside the allowed networks, so nothing was sent. */
        NOT_ALLOWED
    }

    /**
     * The bounds of the check interval, and how fast the interval adapts to the response time.
     *
     * @param smoothing the weight of the previous interval in the moving average, from 0 to 1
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
     * The settings of all health checks. Operators can change them while the node runs.
     *
     * @param enabled whether checks run. If false, instances keep their last known health.
     * @param threshold the number of equal results in a row that changes the health, from 1 to 1000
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

        /** Returns the interval bounds for a type of check, such as {@code HTTP}. */
        public IntervalBounds intervals(String type) {
            return switch (type) {
                case "HTTP" -> http;
                case "MYSQL" -> mysql;
                default -> tcp;
            };
        }
    }

    /**
     * Returns the state before the first check.
     *
     * @param firstMillis the delay before the first check
     */
    public static HealthCheckState initial(double firstMillis) {
        return new HealthCheckState(firstMillis, false, 0);
    }

    /** Returns the new state after a health check with the given result. */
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

    /**
     * Returns whether the instance is healthy, or empty if there are fewer than {@code threshold}
     * equal results in a row.
     */
    public Optional<Boolean> health(int threshold) {
        return repeats >= threshold ? Optional.of(alive) : Optional.empty();
    }
}
