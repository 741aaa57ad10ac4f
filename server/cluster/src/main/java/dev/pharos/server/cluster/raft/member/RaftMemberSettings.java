package dev.pharos.server.cluster.raft.member;

import dev.pharos.server.cluster.raft.storage.VoteStorage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The settings of one member of the Raft group.
 *
 * @param self the id of this node
 * @param founders the ids of the first members of a new group. An existing group reads its members
 *     from the log.
 * @param folder the folder for the log, the votes and the snapshots
 * @param electionTimeout how long a follower waits for a message from the leader before it asks for
 *     votes
 * @param electionDelayMax the longest random delay that is added to the election timeout
 */
public record RaftMemberSettings(
        String self,
        List<String> founders,
        Path folder,
        Duration electionTimeout,
        Duration electionDelayMax) {
    public static final Duration STANDARD_ELECTION_TIMEOUT = Duration.ofMillis(1400);
    public static final Duration STANDARD_ELECTION_DELAY_MAX = Duration.ofMillis(150);

    /**
     * Heartbeats also keep the followers current, so a long election timeout must not slow them
     * down.
     */
    private static final long HEARTBEAT_MILLIS_MAX = 200;

    private static final int HEARTBEATS_MIN = 5;

    public RaftMemberSettings {
        founders = List.copyOf(founders);
    }

    /**
     * Returns a copy of these settings with a different list of initial members ({@code founders}).
     */
    public RaftMemberSettings with(List<String> others) {
        return new RaftMemberSettings(self, others, folder, electionTimeout, electionDelayMax);
    }

    /** Returns the settings for work on the files of a member that is not running. */
    public static RaftMemberSettings stopped(String self, Path folder) {
        return new RaftMemberSettings(self, List.of(self), folder, Duration.ZERO, Duration.ZERO);
    }

    /** Returns the number of heartbeats that a leader sends per election timeout. */
    int heartbeats() {
        return Math.toIntExact(
                Math.max(
                        HEARTBEATS_MIN,
                        Math.ceilDiv(electionTimeout.toMillis(), HEARTBEAT_MILLIS_MAX)));
    }

    public Duration heartbeatInterval() {
        return electionTimeout.dividedBy(heartbeats());
    }

    public Path log() {
        return folder.resolve("log");
    }

    /**
     * Returns the folder of the history files. They hold earlier versions of configurations, which
     * are not kept in memory.
     */
    public Path history() {
        return folder.resolve("history");
    }

    /** Returns whether a member has ever stored anything in the folder. */
    public boolean hasData() {
        return Files.exists(folder.resolve(VoteStorage.FILE));
    }

    public Path snapshots() {
        return folder.resolve("snapshots");
    }
}
