package dev.pharos.server.spi.cluster;

import dev.pharos.core.model.NodeId;
import java.util.concurrent.CompletionStage;

/**
 * Lets an operator control the Raft member that runs on this node. Thread-safe and non-blocking.
 */
public interface RaftControl {
    /** Takes a snapshot of the state, so that older log entries can be deleted. */
    CompletionStage<Void> takeSnapshot();

    /**
     * Transfers leadership from this node to another voting member. The stage completes when that
     * member is the leader. Fails with a {@code FaultException} if this node is not the leader, or
     * if the transfer times out.
     */
    CompletionStage<Void> transferLeadership(NodeId to);
}
