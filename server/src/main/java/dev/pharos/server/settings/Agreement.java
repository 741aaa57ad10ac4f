package dev.pharos.server.settings;

/** Whether a setting must have the same value on all members of a cluster. */
public enum Agreement {
    /** Each member may have its own value. */
    FREE,
    /** Clients would see a difference between members, or the leader's value would decide. */
    EQUAL,
    /** A difference may let somebody in at one member whom the other members refuse. */
    GUARD,
    /** Members with different values do not connect, so they need not compare the setting. */
    HANDSHAKE
}
