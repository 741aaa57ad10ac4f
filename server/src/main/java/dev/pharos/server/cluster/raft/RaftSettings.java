package dev.pharos.server.cluster.raft;

import dev.pharos.server.cluster.raft.member.RaftMemberSettings;
import dev.pharos.server.cluster.raft.proposal.ProposalQueue;
import dev.pharos.server.spi.cluster.PeerLink;
import java.time.Duration;

/**
 * Settings of the replicated log.
 *
 * @param queueLimits limits of the commands that wait to be written
 * @param timeout time after which a caller hears that the outcome of its command is unknown
 */
public record RaftSettings(
        RaftMemberSettings member,
        QueueLimits queueLimits,
        Duration timeout,
        SnapshotPolicy snapshots) {
    /**
     * Largest command in a cluster: an entry with it and other commands beside it fits in a message
     * between nodes. Unit: bytes.
     */
    private static final int SHARED_COMMAND_MAX = PeerLink.MESSAGE_MAX - (2 << 20);

    /**
     * Returns the limits of the proposal queue. {@code shared} says whether entries also go to
     * other nodes.
     */
    ProposalQueue.Limits limits(boolean shared) {
        int size = shared ? SHARED_COMMAND_MAX : Integer.MAX_VALUE;
        return new ProposalQueue.Limits(queueLimits.commands, queueLimits.bytes, size, timeout);
    }

    /** Limits of the waiting commands: their number, and their total size in bytes. */
    public record QueueLimits(int commands, long bytes) {}

    /**
     * Conditions under which a snapshot is taken; each of them suffices.
     *
     * @param bytes size of the commands since the last snapshot, or the size of that snapshot's
     *     state if it is larger
     * @param entries number of entries since the last snapshot
     * @param every interval at which a snapshot is taken if there are new entries
     */
    public record SnapshotPolicy(long bytes, long entries, Duration every) {}
}
