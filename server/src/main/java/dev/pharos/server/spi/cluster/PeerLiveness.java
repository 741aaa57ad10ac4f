package dev.pharos.server.spi.cluster;

/** Liveness of another node, as seen by this one. */
public enum PeerLiveness {
    /** Has never responded, also not before this node started. */
    UNKNOWN,
    UP,
    /** Was in contact before, and is unreachable now. */
    SUSPECT,
    /** Unreachable for so long that clients connected to it count as gone. */
    DOWN
}
