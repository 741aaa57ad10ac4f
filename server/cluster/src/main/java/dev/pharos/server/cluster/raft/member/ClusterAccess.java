package dev.pharos.server.cluster.raft.member;

import dev.pharos.core.model.Fault;
import dev.pharos.server.spi.cluster.PeerNetwork;
import java.util.function.Supplier;

/**
 * Gives the Raft log access to the other nodes of the cluster.
 *
 * @param noLeader supplies the explanation why there is currently no leader
 */
public record ClusterAccess(PeerNetwork network, Supplier<Fault> noLeader) {}
