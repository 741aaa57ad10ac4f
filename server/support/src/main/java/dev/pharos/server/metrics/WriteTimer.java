package dev.pharos.server.metrics;

import java.time.Duration;
import java.util.Optional;

/**
 * Measures how long the current or latest disk write takes. The measured writes are those of log
 * entries and Raft votes. Overlapping writes count as one write. The class is thread-safe.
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
     * @param number a counter that increases with each write
     * @param duration the duration of the write, or its duration so far if it has not ended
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

    /** Records that the durable log accepts no more writes, because its disk has failed. */
    public void fail(String cause) {
        failure = Optional.of(cause);
    }

    /**
     * Returns the reason why the durable log accepts no more writes, or empty if its disk has not
     * failed.
     */
    public Optional<String> failure() {
        return failure;
    }
}
