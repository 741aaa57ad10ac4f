package dev.pharos.server.cluster.raft;

/**
 * Detects from regular samples whether this member keeps up with the log. It remembers the current
 * commit index as a target, and counts the samples until the member has applied that index. The
 * target stays fixed in the meantime, so a member that is always slightly behind a busy leader does
 * not count as lagging.
 *
 * <p>Only one thread may add samples. Any thread may read the result.
 */
final class LagDetector {
    /**
     * A member counts as lagging if it has still not applied a committed entry after this many
     * samples.
     */
    static final int SAMPLES_MAX = 6;

    private long target;
    private int samples;
    private volatile long applied;
    private volatile boolean isLagging;

    void sample(long appliedIndex, long commitIndex) {
        applied = appliedIndex;
        if (appliedIndex >= target) {
            // The member has reached the target index. If that took too many samples, the member
            // counts as lagging until it has also applied the newer committed entries.
            isLagging = samples >= SAMPLES_MAX && appliedIndex < commitIndex;
            target = commitIndex;
            samples = 0;
        } else if (++samples >= SAMPLES_MAX) {
            isLagging = true;
        }
    }

    boolean isLagging() {
        return isLagging;
    }

    /** Returns the applied index from the latest sample. */
    long applied() {
        return applied;
    }
}
