package dev.pharos.server.settings;

/** Says whether a setting must have the same value on all members of a cluster. */
public enum Agreement {
    /** Each member may have its own value. */
    FREE,
    /**
     * All members must have the same value. With different values, the behaviour of the cluster
     * would depend on which member a client uses, or on which member is the leader.
     */
    EQUAL,
    /**
     * All members must have the same value, for security. With different values, one member might
     * allow access that the other members refuse.
     */
    GUARD,
    /**
     * All members must have the same value. No explicit comparison is needed, because members with
     * different values cannot connect to each other.
     */
    HANDSHAKE
}
