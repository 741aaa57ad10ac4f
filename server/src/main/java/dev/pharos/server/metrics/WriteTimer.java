package dev.pharos.server.metrics;

import java.time.Duration;
import java.util.Optional;

/**
 * Duration of the current or latest write of the log or of a vote. Writes that overlap count as
 * one. Thread: any.
 */
public final class WriteTimer {
    private long count;
    private long beganNanos;
    private long tookNanos;
    private int writers;
    private volatile Optional<String> failure = Optional.empty();

    /**
     * The latest write.
     *
     * @param number changes with each write
     * @param duration so far, if it has not ended
     */
    public record Write(long number, Duration duration, boolean hasEnded) {}

    /** Records that a write begins. */
    public synchronized void begin() {
        if (writers++ == 0) {
            beganNanos = System.nanoTime();
            count++;
        }
    }

    /** Records that the write has ended. */
    public synchronized void end() {
        writers--;
        tookNanos = System.nanoTime() - beganNanos;
    }

    /** Returns the write in progress, or else the last one. */
    public synchronized Write latest() {
        return writers > 0
                ? new Write(count, Duration.ofNanos(System.nanoTime() - beganNanos), false)
                : new Write(count, Duration.ofNanos(tookNanos), true);
    }

    /** Records that the log takes no more writes, because its disk has failed. Thread: any. */
    public void fail(String cause) {
        failure = Optional.of(cause);
    }

    /** Returns why the log has failed; empty if it has not. */
    public Optional<String> failure() {
        return failure;
    }
}
