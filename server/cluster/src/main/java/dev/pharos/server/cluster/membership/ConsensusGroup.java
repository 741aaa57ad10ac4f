package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.spi.cluster.ClusterView.RaftStatus;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The operations on the Raft group that cluster membership needs. Until {@link #bootstrap} or
 * {@link #join} is called, this node does not take part in the group, and refuses durable writes.
 * Call one of these methods again only while the log is empty.
 *
 * <p>Thread-safe. Only {@link #bootstrap}, {@link #join}, {@link #logEnd} and {@link #force} block.
 */
public interface ConsensusGroup {
    /**
     * The last entry of a log. Raft prefers the log with the higher end, because it has all
     * committed entries of the other log.
     */
    record LogEnd(long term, long index) implements Comparable<LogEnd> {
        @Override
        public int compareTo(LogEnd other) {
            return term != other.term
                    ? Long.compare(term, other.term)
                    : Long.compare(index, other.index);
        }
    }

    /**
     * Starts as the only member of a new group, or continues with an existing log.
     *
     * @throws IOException if the log cannot be opened, with a one-line reason
     */
    void bootstrap() throws IOException;

    /**
     * Starts without data and waits to be added, or continues with an existing log.
     *
     * @throws IOException if the log cannot be opened, with a one-line reason
     */
    void join() throws IOException;

    /**
     * Returns the voting members, as far as this node knows. The list is empty before the group is
     * started.
     */
    List<NodeId> members();

    /**
     * Adds, removes or replaces a member. A new node is first a learner. Once it has caught up, a
     * single change makes it a voter, and removes the member that it replaces. The call does
     * nothing if the node to add is already a member, or if the node to remove is not a member.
     *
     * <p>Only one membership change can run at a time. The call fails if this node is not the
     * leader, has no majority, or starts another change before this change ends. A failed call can
     * be retried.
     */
    CompletionStage<Void> change(MembershipChange change);

    /** Returns the end of this node's log, including the entries that may not be committed. */
    LogEnd logEnd();

    /**
     * Replaces the voters without the consent of a majority, and makes this node their leader. Its
     * whole log is then committed. The caller must keep the other former voters away from the
     * group.
     */
    void force(List<NodeId> voters);

    /** Returns the Raft status of this node, or empty before the group is started. */
    Optional<RaftStatus> status();

    /** Runs {@code listener} whenever the members or this node's Raft status change. */
    void onChange(Runnable listener);
}
