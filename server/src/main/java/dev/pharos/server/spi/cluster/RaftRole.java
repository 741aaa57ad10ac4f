package dev.pharos.server.spi.cluster;

/** Raft role of a node. */
public enum RaftRole {
    LEADER,
    FOLLOWER,
    /** Has not heard from a leader for longer than the election timeout. */
    CANDIDATE,
    /** Is catching up and has no vote yet. */
    LEARNER,
    /** Is not a member of a Raft group yet. */
    NONE,
    /** Has not reported its role lately, or its report is out of date. */
    UNKNOWN
}
