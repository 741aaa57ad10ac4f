package dev.pharos.server.cluster.raft.rpc;

import java.time.Duration;

/**
 * The limits for the silence of other members. JRaft calls these methods while it holds its locks,
 * so they must not block.
 */
public interface SilenceLimits {
    /**
     * Returns how long the leader may be silent before this member asks for votes. {@code term} is
     * this member's term.
     */
    Duration ofLeader(long term);

    /** Returns how long a majority may be silent before this leader steps down. */
    Duration ofMajority();
}
