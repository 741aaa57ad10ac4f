package dev.pharos.server.cluster.raft;

import dev.pharos.server.metrics.WriteTimer;
import java.time.Duration;
import java.util.Optional;

/**
 * Tells from samples of the writes of log and votes whether the disk is very slow or hangs. It
 * counts samples instead of time, so that a pause of the whole process does not count as a slow
 * disk.
 *
 * <p>Thread: one samples, any reads.
 */
public final class SlowDiskDetector {
    private static final Duration SLOW = Duration.ofMillis(400);

    /** Slow samples, without a quick write between them, after which the disk counts as slow. */
    static final int SLOW_SAMPLES = 6;

    /** Samples without a write after which nothing is known about the disk any more. */
    static final int IDLE_SAMPLES = 240;

    private volatile WriteTimer.Write last = new WriteTimer.Write(0, Duration.ZERO, true);
    private int slowSamples;
    private int idleSamples;
    private volatile Optional<Duration> slowWrite = Optional.empty();

    public void sample(WriteTimer.Write write) {
        boolean isNew = !write.equals(last);
        last = write;
        idleSamples = isNew ? 0 : idleSamples + 1;
        if (isNew && write.duration().compareTo(SLOW) >= 0) {
            if (++slowSamples >= SLOW_SAMPLES && slowWrite.isEmpty()) {
                slowWrite = Optional.of(write.duration());
            }
        } else if ((isNew && write.hasEnded()) || idleSamples >= IDLE_SAMPLES) {
            slowSamples = 0;
            slowWrite = Optional.empty();
        }
    }

    /** Returns the duration of the write that showed the disk to be slow; empty if it is not. */
    public Optional<Duration> slowWrite() {
        return slowWrite;
    }

    /** Returns whether the disk is slow, and its latest write had not ended at the last sample. */
    boolean isHanging() {
        return slowWrite.isPresent() && !last.hasEnded();
    }
}
