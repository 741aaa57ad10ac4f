package dev.pharos.server.cluster.raft.member;

import dev.pharos.server.cluster.raft.storage.VoteStorage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Settings of one member of the Raft group.
 *
 * @param self id of this node
 * @param founders ids of the members of a new group; in all other cases the members are in the log
 * @param folder folder of log, votes and snapshots
 * @param electionTimeout time without a message of a leader after which a follower asks for votes
 * @param electionDelayMax limit of the random time that is added to it
 */
public record RaftMemberSettings(
        String self,
        List<String> founders,
        Path folder,
        Duration electionTimeout,
        Duration electionDelayMax) {
    public RaftMemberSettings {
        founders = List.copyOf(founders);
    }

    /** Returns the same settings with other founders. */
    public RaftMemberSettings with(List<String> others) {
        return new RaftMemberSettings(self, others, folder, electionTimeout, electionDelayMax);
    }

    public Path log() {
        return folder.resolve("log");
    }

    /**
     * Returns the folder of state that is kept in files instead of memory, until a snapshot has it.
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
