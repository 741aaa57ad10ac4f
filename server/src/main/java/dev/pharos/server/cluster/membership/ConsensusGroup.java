package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.spi.cluster.ClusterView.RaftStatus;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Raft group of the cluster, as cluster membership uses it. Before {@link #bootstrap} or {@link
 * #join} this node does not take part, and refuses durable writes.
 *
 * <p>Thread: any. Only {@link #bootstrap} and {@link #join} block; exactly one of them is called,
 * once.
 */
public interface ConsensusGroup {
    /**
     * Starts as the only member of a new group, or continues with an existing log.
     *
     * @throws IOException in one line, why the log cannot be opened
     */
    void bootstrap() throws IOException;

    /**
     * Starts without data and waits to be added, or continues with an existing log.
     *
     * @throws IOException in one line, why the log cannot be opened
     */
    void join() throws IOException;

    /** Returns the voting members, as far as this node knows. Empty before the start. */
    List<NodeId> members();

    /**
     * Adds a node as a learner, and gives it a vote once it has caught up; no effect on a member.
     * Only one change of members runs at a time. Fails if this node is not the leader, has no
     * majority, or starts another change meanwhile; the call may then be repeated.
     */
    CompletionStage<Void> add(NodeId node);

    /**
     * Adds a node as a learner. Once it has caught up, it gets the vote of the old node in the same
     * step.
     */
    CompletionStage<Void> replace(NodeId old, NodeId node);

    /** Removes a member or learner. Limits and failures are those of {@link #add}. */
    CompletionStage<Void> remove(NodeId node);

    /** Returns the Raft status of this node. Absent before the start. */
    Optional<RaftStatus> status();

    /** Runs {@code listener} after each change of members or status. */
    void onChange(Runnable listener);
}
