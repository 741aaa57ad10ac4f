package dev.pharos.server.cli.backup;

import dev.pharos.core.hold.HoldState;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cli.output.OutputFormat;
import dev.pharos.server.cluster.raft.snapshot.NodeSnapshotSource;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.folder.StoreBeginningFile;
import dev.pharos.server.service.hold.StoreKnowledge;
import dev.pharos.server.spi.log.Snapshottable.StateSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;

/** The data that a restore replaces in a data folder. */
record PreviousData(DataFolder folder, OutputFormat format) {

    /** Loads the state of the folder, or returns empty if it has no readable state. Blocks. */
    Optional<StateSnapshot> load() {
        if (!folder.hasData()) {
            return Optional.empty();
        }
        try (var node = OfflineNode.ofCopy(folder)) {
            return Optional.of(node.state());
        } catch (IOException | RuntimeException damaged) {
            format.note(
                    new Phrase(
                                    "the previous data cannot be read, so it is not"
                                            + " compared with the backup: {reason}")
                            .with("reason", Phrase.messageOf(damaged)));
            return Optional.empty();
        }
    }

    /**
     * Returns whether the data was lost before the restore. That includes a node that has recently
     * come back empty, and has run until the restore. Otherwise the restore is a deliberate step
     * back.
     *
     * @param state the result of {@link #load}
     */
    boolean isLost(Optional<StateSnapshot> state, BackupSummary backup) throws IOException {
        long recentMillis =
                System.currentTimeMillis() - StoreKnowledge.STANDARD_HOLD_TIME.toMillis();
        return state.isEmpty()
                || state.get().of(HoldState.SUBJECT).open() > 0
                || new StoreBeginningFile(folder.path())
                        .isAfter(Math.max(backup.contents().atMillis(), recentMillis));
    }

    /** Says what the folder has, and what it gets instead. */
    void compare(StateSnapshot state, BackupSummary backup) {
        if (Files.exists(folder.configCopy())) {
            return; // The configurations are in a database, which a restore does not change.
        }
        NodeSnapshotSource.Counts own = NodeSnapshotSource.Counts.of(state);
        format.note(
                new Phrase(
                                "the data folder has {count} configurations at revision"
                                        + " {revision}; a restore replaces them with"
                                        + " {backupCount} configurations at revision"
                                        + " {backupRevision}")
                        .with("count", own.configs())
                        .with("revision", own.revision())
                        .with("backupCount", backup.counts().configs())
                        .with("backupRevision", backup.counts().revision()));
    }
}
