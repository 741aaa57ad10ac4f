package dev.pharos.server.spi.cluster;

/** The liveness of another node, as seen by this node. */
public enum PeerLiveness {
    /** The node has never responded, not even before this node's last restart. */
    UNKNOWN,
    UP,
    /** The node has responded before, but is unreachable now. */
    SUSPECT,
    /** The node has been unreachable for so long that its clients are considered dead. */
    DOWN
}
