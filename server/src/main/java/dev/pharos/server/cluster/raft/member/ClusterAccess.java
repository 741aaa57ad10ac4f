package dev.pharos.server.cluster.raft.member;

import dev.pharos.server.cluster.membership.NoLeaderReason;
import dev.pharos.server.spi.cluster.PeerLink;
import java.util.function.Supplier;

/**
 * Access to the other nodes.
 *
 * @param noLeader returns the reason why there is no leader, while there is none
 */
public record ClusterAccess(PeerLink link, Supplier<NoLeaderReason> noLeader) {}
