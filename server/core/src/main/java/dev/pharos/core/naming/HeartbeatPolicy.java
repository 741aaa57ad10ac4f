package dev.pharos.core.naming;

import java.util.Map;

/**
 * The heartbeat interval of an instance, and the timeouts after which the instance becomes
 * unhealthy or is removed.
 *
 * <p>An instance sets these values with the reserved metadata keys of Nacos 1.x–3.x. If a value
 * contains anything but digits, the default is used.
 */
public record HeartbeatPolicy(long intervalMillis, long timeoutMillis, long removalMillis) {
    public static final String INTERVAL_KEY = "preserved.heart.beat.interval";
    public static final String TIMEOUT_KEY = "preserved.heart.beat.timeout";
    public static final String REMOVAL_KEY = "preserved.ip.delete.timeout";
    public static final HeartbeatPolicy DEFAULT = new HeartbeatPolicy(5_000, 15_000, 30_000);

    private static final int DIGITS_MAX = 12;

    /** State of an instance, judged by the time since its last heartbeat. */
    public enum Status {
        HEALTHY,
        UNHEALTHY,
        EXPIRED
    }

    /** Returns the heartbeat interval and timeouts that an instance requests in its metadata. */
    public static HeartbeatPolicy of(Map<String, String> metadata) {
        if (!isSetIn(metadata)) {
            return DEFAULT;
        }
        return new HeartbeatPolicy(
                millis(metadata, INTERVAL_KEY, DEFAULT.intervalMillis),
                millis(metadata, TIMEOUT_KEY, DEFAULT.timeoutMillis),
                millis(metadata, REMOVAL_KEY, DEFAULT.removalMillis));
    }

    /** Returns whether the metadata sets the heartbeat interval or one of the timeouts. */
    public static boolean isSetIn(Map<String, String> metadata) {
        return metadata.containsKey(INTERVAL_KEY)
                || metadata.containsKey(TIMEOUT_KEY)
                || metadata.containsKey(REMOVAL_KEY);
    }

    /** Returns the status at {@code nowMillis}. Both times must come from the same clock. */
    public Status status(long lastHeardMillis, long nowMillis) {
        long silent = nowMillis - lastHeardMillis;
        if (silent > removalMillis) {
            return Status.EXPIRED;
        }
        return silent > timeoutMillis ? Status.UNHEALTHY : Status.HEALTHY;
    }

    /**
     * Returns whether a heartbeat still counts after it was delayed for this time. After a longer
     * delay, the instance may have timed out, and the heartbeat could bring a dead instance back.
     */
    public boolean toleratesDelay(long delayMillis) {
        return delayMillis < healthyMillis() - intervalMillis;
    }

    /** Returns how long an instance stays healthy without a heartbeat. */
    public long healthyMillis() {
        return Math.min(timeoutMillis, removalMillis);
    }

    /**
     * Returns whether heartbeats at this interval arrive before the instance would be marked as
     * unhealthy or removed.
     */
    public boolean isConsistent() {
        return intervalMillis <= timeoutMillis && intervalMillis <= removalMillis;
    }

    private static long millis(Map<String, String> metadata, String key, long fallback) {
        String text = metadata.getOrDefault(key, "");
        boolean digits =
                !text.isEmpty()
                        && text.length() <= DIGITS_MAX
                        && text.chars().allMatch(c -> c >= '0' && c <= '9');
        return digits ? Long.parseLong(text) : fallback;
    }
}
