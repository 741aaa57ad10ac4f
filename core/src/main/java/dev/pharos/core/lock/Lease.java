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
         * The server and the client agree on the hold count, and the last request was a release. If
         * the next release arrives in a new session, it may be a retry of that last request, and
         * the client may still be using the lock. So such a release does not free the lock.
         */
        RELEASED,
        /**
         * The client's hold count for this reentrant lock may be higher than the server's. When
         * releases bring the server's count to 0, the client may therefore still be using the lock.
         * So a release never frees the lock, and the lock becomes free only when the lease expires.
         */
        AT_LEAST
    }
}
