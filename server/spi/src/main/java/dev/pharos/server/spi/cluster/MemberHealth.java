package dev.pharos.server.spi.cluster;

import dev.pharos.core.model.Fault;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.log.Freshness;
import java.time.Duration;
import java.util.Optional;

/**
 * The health of this node as a member of a Raft group with several nodes. Thread-safe and
 * non-blocking.
 */
public interface MemberHealth {
    /** The time that a member gets to catch up after its start. */
    Duration STARTING = Deadline.CLIENT.time();

    /**
     * Returns a fault if the disk is full, has failed or is very slow. Such a node should not be
     * the leader.
     */
    Optional<Fault> diskTrouble();

    /** If the disk is very slow, returns how long a write to the Raft log took. */
    Optional<Duration> slowWrite();

    Freshness freshness();

    /**
     * Returns why this member is not current, according to {@link #freshness}. The result is empty
     * during {@link #STARTING}.
     */
    Optional<Fault> whyLagging();
}
