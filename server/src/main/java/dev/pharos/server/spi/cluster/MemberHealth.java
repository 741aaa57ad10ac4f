package dev.pharos.server.spi.cluster;

import dev.pharos.core.model.Fault;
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

    /** Returns a fault if this member knows of committed changes that it has not applied yet. */
    Optional<Fault> lag();

    /**
     * Returns a fault if no leader has confirmed this member's state recently. The member then
     * cannot know whether it is up to date.
     */
    Optional<Fault> isolation();
}
