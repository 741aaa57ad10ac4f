package dev.pharos.server.cluster.raft;

import dev.pharos.server.cluster.raft.member.RaftMemberSettings;
import dev.pharos.server.cluster.raft.proposal.ProposalQueue;
import dev.pharos.server.spi.cluster.PeerLink;
import java.time.Duration;

/**
 * The settings of the replicated log.
 *
 * @param queueLimits the limits for commands that are waiting to be written
 * @param timeout the time after which a caller is told that the outcome of its command is unknown
 */
public record RaftSettings(
        RaftMemberSettings member,
        QueueLimits queueLimits,
        Duration timeout,
        SnapshotPolicy snapshots) {
    /**
     * The maximum size of one command in a cluster, in bytes. A log entry must fit into one message
     * between nodes, even if it contains such a command together with other commands.
     */
    private static final int SHARED_COMMAND_MAX = PeerLink.MESSAGE_MAX - (2 << 20);

    /**
     * Returns the limits of the proposal queue. {@code shared} is true in a cluster, where each log
     * entry must fit into a message to other nodes.
     */
    ProposalQueue.Limits limits(boolean shared) {
        int size = shared ? SHARED_COMMAND_MAX : Integer.MAX_VALUE;
        return new ProposalQueue.Limits(queueLimits.commands, queueLimits.bytes, size, timeout);
    }

    /** The maximum number of waiting commands, and their maximum total size in bytes. */
    public record QueueLimits(int commands, long bytes) {}

    /**
     * Defines when a snapshot is taken. Any one of the three conditions triggers a snapshot.
     *
     * @param bytes a snapshot is taken when the commands since the last snapshot reach this total
     *     size. If the last snapshot is larger than this value, the snapshot's size is the
     *     threshold instead.
     * @param entries a snapshot is taken when this many entries have been added since the last
     *     snapshot
     * @param every the interval at which a snapshot is taken if there are new entries
     */
    public record SnapshotPolicy(long bytes, long entries, Duration every) {}
}
