package dev.pharos.server.spi.cluster;

/** Raft role of a node. */
public enum RaftRole {
    LEADER,
    FOLLOWER,
    /** The node has received no message from a leader within the election timeout. */
    CANDIDATE,
    /** The node is catching up and cannot vote yet. */
    LEARNER,
    /** The node is not a member of a Raft group yet. */
    NONE,
    /** The node has not reported its role recently, or its report is out of date. */
    UNKNOWN
}
