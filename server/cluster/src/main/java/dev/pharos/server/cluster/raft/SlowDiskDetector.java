package dev.pharos.server.cluster.raft;

import dev.pharos.server.metrics.WriteTimer;
import java.time.Duration;
import java.util.Optional;

/**
 * Detects a very slow or hanging disk by sampling the writes of the log and of votes. It counts
 * samples instead of measuring time, so that a pause of the whole process is not mistaken for a
 * slow disk.
 *
 * <p>Only one thread may add samples. Any thread may read the result.
 */
public final class SlowDiskDetector {
    private static final Duration SLOW = Duration.ofMillis(400);

    /**
     * The disk counts as slow when this many samples show a slow write. A fast write resets the
     * count.
     */
    static final int SLOW_SAMPLES = 6;

    /** After this many samples without any write, the disk no longer counts as slow. */
    static final int IDLE_SAMPLES = 240;

    private WriteTimer.Write last = new WriteTimer.Write(0, Duration.ZERO, true);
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

    /**
     * Returns whether the latest samples show slow writes, even if they are too few for {@link
     * #slowWrite}. Call this on the sampling thread.
     */
    public boolean hasSeenSlowWrites() {
        return slowSamples > 0;
    }

    /** If the disk is slow, returns the duration of the slow write that triggered the detection. */
    public Optional<Duration> slowWrite() {
        return slowWrite;
    }
}
