package dev.pharos.server.api.grpc;

import dev.pharos.core.contact.ConnectionEnd;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Follows the messages of one client, to tell when the client is unusually silent, and why it has
 * closed its connection.
 *
 * <p>Times are in nanoseconds on the monotonic clock. Any thread may ask about silence, and may
 * call {@link #recordRedirect} and {@link #sinceRedirect}. Only the event loop of the connection
 * may call the other methods.
 */
final class ClientActivity {
    /**
     * The SDKs check every 5 s whether they have been idle for 5 s, and then send a health check.
     */
    private static final long CHECK_INTERVAL_MIN = Duration.ofSeconds(5).toNanos();

    private static final long CHECK_INTERVAL_MAX = 2 * CHECK_INTERVAL_MIN;

    /** How late a message may be before the silence is unusual. */
    private static final long TOLERANCE = Duration.ofSeconds(2).toNanos();

    /** A close within this time is attributed to the preceding interruption or goodbye. */
    private static final long CONSEQUENCE = Duration.ofSeconds(10).toNanos();

    /** How long a client may take to react to a redirect. */
    private static final long MOVE_START_MAX = Duration.ofSeconds(10).toNanos();

    /** How long a redirected client may take to connect to another node. */
    private static final long MOVE_MAX = Duration.ofMinutes(1).toNanos();

    /**
     * If a client sends no request for this long after the set-up, its connection counts as
     * abandoned. The Python SDK can stop its health checks after a reconnect, but it still repeats
     * its registrations and subscriptions within 30 s.
     */
    private static final long FIRST_REQUEST_MAX = Duration.ofSeconds(35).toNanos();

    private final long idleCheckNanos;
    private volatile long redirectedNanos;
    private volatile long heardNanos;
    private volatile long patienceNanos;
    private long checkIntervalNanos = CHECK_INTERVAL_MAX;
    private boolean sendsHealthChecks;

    /** The end of the last silence that was too long for a client with health checks. */
    private OptionalLong longGapEndNanos = OptionalLong.empty();

    private boolean wasHealthCheck;
    private long interruptedNanos;
    private long goodbyeNanos;
    private long healthCheckNanos;
    private long setUpNanos;
    private boolean awaitsFirstRequest;

    /**
     * Starts to follow a new connection.
     *
     * @param idleCheck the silence after which the node asks the client for a sign of life
     */
    ClientActivity(Duration idleCheck, long nowNanos) {
        this.idleCheckNanos = idleCheck.toNanos();
        this.heardNanos = nowNanos;
        this.healthCheckNanos = nowNanos;
        this.redirectedNanos = nowNanos - MOVE_MAX;
        this.patienceNanos = patience();
        this.interruptedNanos = nowNanos - CONSEQUENCE;
        this.goodbyeNanos = nowNanos - CONSEQUENCE;
    }

    void recordSetUp(long nowNanos) {
        setUpNanos = nowNanos;
        awaitsFirstRequest = true;
    }

    void recordRequest(boolean isHealthCheck, long nowNanos) {
        awaitsFirstRequest = false;
        record(isHealthCheck, nowNanos);
    }

    /** Records a message on the client's stream, or the opening of the connection. */
    void recordMessage(long nowNanos) {
        record(false, nowNanos);
    }

    private void record(boolean isHealthCheck, long nowNanos) {
        if (isHealthCheck) {
            sendsHealthChecks = true;
            healthCheckNanos = nowNanos;
            // The health check proves that an earlier long silence was an interruption.
            interruptedNanos = longGapEndNanos.orElse(interruptedNanos);
        }
        long gap = nowNanos - heardNanos;
        if (isInterrupted(nowNanos)) {
            interruptedNanos = nowNanos;
        }
        if (gap > usualGap(true) + TOLERANCE) {
            longGapEndNanos = OptionalLong.of(nowNanos);
        }
        if (isHealthCheck && wasHealthCheck) {
            checkIntervalNanos = Math.clamp(gap, CHECK_INTERVAL_MIN, CHECK_INTERVAL_MAX);
        }
        wasHealthCheck = isHealthCheck;
        heardNanos = nowNanos;
        patienceNanos = patience();
    }

    /**
     * Returns the time after which silence is unusual. Expects health checks from a new client too,
     * so that the node notices a fault that begins before the first health check.
     */
    private long patience() {
        return usualGap(sendsHealthChecks || longGapEndNanos.isEmpty()) + TOLERANCE;
    }

    /**
     * Returns whether a message is certainly missing. A client without health checks gets a longer
     * limit, so that its shutdown is not mistaken for a reconnect.
     */
    private boolean isInterrupted(long nowNanos) {
        return nowNanos - heardNanos > usualGap(sendsHealthChecks) + TOLERANCE;
    }

    private long usualGap(boolean expectsHealthChecks) {
        long untilCheck = wasHealthCheck ? checkIntervalNanos : CHECK_INTERVAL_MAX;
        return expectsHealthChecks ? Math.min(untilCheck, idleCheckNanos) : idleCheckNanos;
    }

    /** Records that the client has ended its push stream, or has sent a GOAWAY frame. */
    void recordGoodbye(long nowNanos) {
        goodbyeNanos = nowNanos;
    }

    boolean hasSaidGoodbye(long nowNanos) {
        return nowNanos - goodbyeNanos < CONSEQUENCE;
    }

    /** Records that this node has asked the client to reconnect. */
    void recordRedirect(long nowNanos) {
        redirectedNanos = nowNanos;
    }

    Duration sinceRedirect(long nowNanos) {
        return Duration.ofNanos(nowNanos - redirectedNanos);
    }

    /**
     * Returns whether the client may be following a redirect. The Java client keeps its old
     * connection until it has a new connection, and sends no health checks during that time. If a
     * health check arrives more than {@link #MOVE_START_MAX} after the redirect, the client has
     * ignored the redirect.
     */
    boolean isMoving(long nowNanos) {
        return nowNanos - redirectedNanos < MOVE_MAX
                && healthCheckNanos - redirectedNanos < MOVE_START_MAX;
    }

    /** Returns whether the first request or health check after the set-up is overdue. */
    boolean isAbandoned(long nowNanos) {
        return awaitsFirstRequest && nowNanos - setUpNanos > FIRST_REQUEST_MAX;
    }

    long heardNanos() {
        return heardNanos;
    }

    boolean isUnusuallySilent(long nowNanos) {
        return nowNanos - heardNanos > patienceNanos;
    }

    /**
     * Returns whether the client is interrupted, or has not returned to its usual messages since an
     * interruption. The first messages after an interruption prove nothing. They may have waited in
     * a buffer, and a client answers a liveness check even while it looks for another node.
     */
    private boolean mayBeReconnecting(long nowNanos) {
        return isInterrupted(nowNanos) || heardNanos - interruptedNanos < CONSEQUENCE;
    }

    /** Classifies a close that the client or a proxy has made. */
    ConnectionEnd classifyClose(long nowNanos) {
        boolean isOrderly = hasSaidGoodbye(nowNanos);
        if (nowNanos - interruptedNanos < CONSEQUENCE
                || (isOrderly && mayBeReconnecting(nowNanos))) {
            return ConnectionEnd.REPLACED;
        }
        return isOrderly ? ConnectionEnd.ORDERLY : ConnectionEnd.BROKEN;
    }
}
