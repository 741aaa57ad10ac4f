package dev.pharos.server.cluster.raft;

/**
 * Tells from samples whether this member keeps up with the log. It takes the commit index as a
 * target, and counts the samples until that is applied; so a member that is always a moment behind
 * a busy leader does not lag.
 *
 * <p>Thread: one samples, any reads.
 */
final class LagDetector {
    /** Samples in which a member that keeps up reaches its target. */
    static final int SAMPLES_MAX = 6;

    private long target;
    private int samples;
    private volatile long applied;
    private volatile boolean isLagging;

    void sample(long appliedIndex, long commitIndex) {
        applied = appliedIndex;
        if (appliedIndex >= target) {
            // After a long wait the next target shows how much was committed meanwhile.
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

    /** Returns the index of the last applied entry in the last sample. */
    long applied() {
        return applied;
    }
}
