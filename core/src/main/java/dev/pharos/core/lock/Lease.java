package dev.pharos.core.lock;

/**
 * The right of one owner to hold a lock for a limited time.
 *
 * @param holder the owner, with the session of its last request
 * @param millis the longest duration that the holder has asked for
 * @param acquired the lease number of the holder's last acquisition
 * @param count the number of acquisitions that the holder has not released yet
 */
public record Lease(Claimant holder, long millis, long acquired, int count, Certainty certainty) {
    /** How the server's count of acquisitions compares with the count that the client keeps. */
    public enum Certainty {
        /** The counts are equal. */
        EXACT,
        /** The counts are equal, but the last request was a release, which the client may retry. */
        RELEASED,
        /**
         * The client's count may be higher. So a release never frees the lock, and the lease has to
         * expire.
         */
        AT_LEAST
    }
}
