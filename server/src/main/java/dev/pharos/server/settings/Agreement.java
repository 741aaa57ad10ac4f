package dev.pharos.server.settings;

/** Says whether a setting must have the same value on all members of a cluster. */
public enum Agreement {
    /** Each member may have its own value. */
    FREE,
    /**
     * The values must be equal. Otherwise clients would notice a difference between members, or the
     * behaviour would depend on which member is the leader.
     */
    EQUAL,
    /**
     * The values must be equal for security. Otherwise one member might allow access that the other
     * members refuse.
     */
    GUARD,
    /**
     * The values must be equal, but are not compared, because members with different values cannot
     * connect to each other.
     */
    HANDSHAKE
}
