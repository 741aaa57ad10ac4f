package dev.pharos.core.lock;

/**
 * The right of one owner to hold a lock for a limited time.
 *
 * @param holder the owner, with the session of its last request
 * @param millis the longest duration that the holder has asked for
 * @param acquired the {@link Lock#number} that was assigned when the holder last acquired the lock
 * @param count the number of acquisitions that the holder has not released yet
 */
public record Lease(Claimant holder, long millis, long acquired, int count, Certainty certainty) {
    /** Whether the server and the client agree on how many times the client holds the lock. */
    public enum Certainty {
        /** The server and the client agree on how many times the client holds the lock. */
        EXACT,
        /**
         * Like {@link #EXACT}, but the last request was a release. The client may retry that
         * release after reconnecting, while it still uses the lock. So a release from a new session
         * does not free the lock.
         */
        RELEASED,
        /**
         * The client may hold this reentrant lock more often than the server has counted. So no
         * release frees the lock. It becomes free only when the lease expires.
         */
        AT_LEAST
    }
}
