package dev.pharos.server.metrics;

import java.time.Duration;
import java.util.Optional;

/** Duration of the current or latest write of the log. Thread: one writes, any reads. */
public final class WriteTimer {
    private volatile long count;
    private volatile long beganNanos;
    private volatile long tookNanos;
    private volatile boolean isWriting;
    private volatile Optional<String> failure = Optional.empty();

    /**
     * The latest write.
     *
     * @param number changes with each write
     * @param duration so far, if it has not ended
     */
    public record Write(long number, Duration duration, boolean hasEnded) {}

    /** Records that a write begins. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // one thread writes
    public void begin() {
        beganNanos = System.nanoTime();
        isWriting = true;
        count++;
    }

    /** Records that the write has ended. */
    public void end() {
        tookNanos = System.nanoTime() - beganNanos;
        isWriting = false;
    }

    /** Returns the write in progress, or else the last one. */
    public Write latest() {
        long number = count;
        return isWriting
                ? new Write(number, Duration.ofNanos(System.nanoTime() - beganNanos), false)
                : new Write(number, Duration.ofNanos(tookNanos), true);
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
