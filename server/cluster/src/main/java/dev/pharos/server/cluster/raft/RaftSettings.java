package dev.pharos.server.cluster.raft;

import dev.pharos.server.cluster.raft.member.RaftMemberSettings;
import dev.pharos.server.cluster.raft.proposal.ProposalQueue;
import dev.pharos.server.spi.cluster.PeerNetwork;
import java.time.Duration;

/**
 * The settings of the replicated log.
 *
 * @param queueLimits the limits for commands that are waiting to be written
 * @param timeout the longest time that a command waits for its outcome
 */
public record RaftSettings(
        RaftMemberSettings member,
        QueueLimits queueLimits,
        Duration timeout,
        SnapshotPolicy snapshots) {
    public static final Duration STANDARD_TIMEOUT = Duration.ofSeconds(10);

    /**
     * The maximum size of one command in a cluster, in bytes. It is 2 MB below the limit for a
     * message between nodes, to leave room for other commands in the same log entry.
     */
    private static final int SHARED_COMMAND_MAX = PeerNetwork.MESSAGE_MAX - (2 << 20);

    /**
     * Returns the limits of the proposal queue. {@code shared} is true in a cluster, where each log
     * entry must fit into a message to other nodes.
     */
    ProposalQueue.Limits limits(boolean shared) {
        int size = shared ? SHARED_COMMAND_MAX : Integer.MAX_VALUE;
        return new ProposalQueue.Limits(queueLimits.commands, queueLimits.bytes, size);
    }

    /** The maximum number of waiting commands, and their maximum total size in bytes. */
    public record QueueLimits(int commands, long bytes) {
        public static final QueueLimits STANDARD =
                new QueueLimits(/* commands= */ 1 << 14, /* bytes= */ 32 << 20);
    }

    /**
     * Defines when a snapshot is taken. Any one of the three conditions triggers a snapshot.
     *
     * @param bytes the total size of new commands that triggers a snapshot. The threshold is never
     *     lower than a quarter of the size of the last snapshot. A command counts as at least 1
     *     KiB.
     * @param entries the number of new entries that triggers a snapshot
     * @param every the interval at which a snapshot is taken if there are new entries
     */
    public record SnapshotPolicy(long bytes, long entries, Duration every) {
        public static final SnapshotPolicy STANDARD =
                new SnapshotPolicy(
                        /* bytes= */ 16 << 20,
                        /* entries= */ 100_000,
                        /* every= */ Duration.ofHours(1));
    }
}
