package dev.pharos.server.spi.cluster;

import dev.pharos.core.model.Fault;
import java.time.Duration;
import java.util.Optional;

/**
 * The health of this node as a member of a Raft group with several nodes. Thread-safe and
 * non-blocking.
 */
public interface MemberHealth {
    /**
     * Returns a fault if the disk is full, has failed or is very slow. Such a node should not be
     * the leader.
     */
    Optional<Fault> diskTrouble();

    /** If the disk is very slow, returns how long a write to the Raft log took. */
    Optional<Duration> slowWrite();

    /** Returns a fault if this member knows of committed changes that it has not applied yet. */
    Optional<Fault> lag();

    /**
     * Returns a fault if this member has lost contact with the leader, or lags behind it. Its data
     * may then be out of date. Unlike {@link #lag}, this also reports lag while the leader is
     * silent.
     */
    Optional<Fault> isolation();
}
