package dev.pharos.server.spi.cluster;

import dev.pharos.core.model.NodeId;
import java.util.concurrent.CompletionStage;

/** Operator control over this node's member of the Raft group. Thread: any; never blocks. */
public interface RaftControl {
    /** Takes a snapshot of the state, after which the log before it can be deleted. */
    CompletionStage<Void> takeSnapshot();

    /**
     * Hands leadership from this node to another voting member, and completes when that one leads.
     * Fails: {@code FaultException} if this node does not lead, or still leads after a while.
     */
    CompletionStage<Void> transferLeadership(NodeId to);
}
