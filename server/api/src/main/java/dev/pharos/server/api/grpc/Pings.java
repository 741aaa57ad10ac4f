package dev.pharos.server.api.grpc;

import java.time.Duration;
import java.util.Optional;

/**
 * The HTTP/2 pings that this node sends on one connection. An answer proves that the connection
 * worked after the ping was sent. A request proves less, because it may have waited in a buffer.
 *
 * <p>Thread-safe. Times are in nanoseconds on the monotonic clock.
 */
final class Pings {
    /** The content of these pings, which tells them from the ping of a shutdown. */
    static final long CONTENT = 1;

    private static final long INTERVAL_MIN = Duration.ofMillis(300).toNanos();

    private long sentNanos;
    private long answeredSentNanos;
    private boolean isWaiting;
    private boolean hasAnswer;

    /** Returns whether a ping may be sent now. If so, the caller must send it. */
    synchronized boolean start(long nowNanos) {
        if (isWaiting || (hasAnswer && nowNanos - sentNanos < INTERVAL_MIN)) {
            return false;
        }
        isWaiting = true;
        sentNanos = nowNanos;
        return true;
    }

    synchronized void recordAnswer() {
        hasAnswer |= isWaiting;
        answeredSentNanos = sentNanos;
        isWaiting = false;
    }

    /** Returns how long ago the last answered ping was sent. */
    synchronized Optional<Duration> age(long nowNanos) {
        return Optional.of(Duration.ofNanos(nowNanos - answeredSentNanos)).filter(_ -> hasAnswer);
    }
}
