package dev.pharos.server.spi.cluster;

import dev.pharos.core.model.Fault;
import java.util.Optional;

/** Health of this node's member of a Raft group of several. Thread: any; never blocks. */
public interface MemberHealth {
    /** Returns why the disk is not fit for a leader: it is full, has failed or is very slow. */
    Optional<Fault> diskTrouble();

    /** Returns why this member lacks changes that it knows to be committed. */
    Optional<Fault> lag();

    /**
     * Returns why this member cannot know whether it lacks changes: no leader has confirmed its
     * state lately.
     */
    Optional<Fault> isolation();
}
