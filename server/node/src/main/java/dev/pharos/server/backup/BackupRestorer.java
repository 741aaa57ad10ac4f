package dev.pharos.server.backup;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.Restores;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.cluster.raft.InitialState;
import dev.pharos.server.cluster.raft.snapshot.BackupFile;
import dev.pharos.server.cluster.raft.snapshot.NodeSnapshotSource;
import dev.pharos.server.cluster.raft.snapshot.StateSnapshotFile;
import dev.pharos.server.files.FileUtils;
import dev.pharos.server.files.OwnerOnly;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.folder.StoreBeginningFile;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.storage.RestorePolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;

/**
 * Restores a backup into the data folder of a stopped node. The backup is unpacked and checked in a
 * subfolder before any existing data is touched. No node can start on the folder until the restore
 * is complete.
 */
public final class BackupRestorer {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss");
    private static final String ASIDE = "before-restore-";

    /**
     * The files and folders that stay in place when a restore moves the old data away. These are
     * the lock file, the log files, the file that records whether the node uses a database, and the
     * restore's working folder.
     */
    private static final List<String> STAYING =
            List.of("pharos.lock", "logs", DataFolder.STORE, DataFolder.RESTORING);

    private BackupRestorer() {}

    /**
     * Restores the backup as the initial state of a new Raft group, whose only member is this node.
     *
     * @param previous the accounts that the restore replaces, whose revoked tokens stay revoked
     * @param force whether to move existing data into a subfolder, instead of failing
     * @param isLoss whether the backup replaces lost data, so that the node holds newer contents
     * @param policy what the next start does if the node's database differs from the backup
     * @return the subfolder with the previous data, if there was any
     * @throws IOException if the backup cannot be restored
     */
    public static Optional<Path> restoreTo(
            DataFolder folder,
            Path backup,
            AccessView previous,
            boolean force,
            boolean isLoss,
            RestorePolicy policy)
            throws IOException {
        if (folder.hasData() && !force) {
            throw new PhrasedException(
                    new Phrase(
                                    "{folder} contains data already (expected: an empty folder;"
                                            + " --force moves the existing data aside)")
                            .with("folder", folder.path()));
        }
        Path fresh = folder.path().resolve(DataFolder.RESTORING);
        FileUtils.delete(fresh);
        OwnerOnly.createFolder(fresh);
        String id = DataFolder.newId(new SecureRandom());
        InitialState.write(
                OwnerOnly.createFolder(fresh.resolve(folder.log().getFileName())),
                id,
                into -> {
                    List<String> files = BackupFile.unpack(backup, into).files();
                    adapt(into, previous, policy);
                    NodeSnapshotSource.countContents(into);
                    return files;
                });
        FileUtils.sync(fresh);
        FileUtils.sync(folder.path());
        Optional<Path> aside = moveAside(folder.path());
        Files.move(fresh.resolve(folder.log().getFileName()), folder.log());
        folder.setNodeId(id);
        if (isLoss && policy == RestorePolicy.KEEP) {
            // The database keeps its configurations, so it shows whether they are lost.
            new StoreBeginningFile(folder.path()).markEmpty();
        } else if (isLoss) {
            new StoreBeginningFile(folder.path()).markRestored();
        }
        new PendingRestore(folder.path(), policy, backup.toAbsolutePath().toString()).write();
        FileUtils.delete(fresh);
        FileUtils.sync(folder.path());
        return aside;
    }

    /**
     * Records the restore in the audit trail of an unpacked backup. Removes the holds, because they
     * describe the listeners of that time. With {@link RestorePolicy#KEEP}, this method also
     * removes the users and permissions, so that the node uses only the accounts in the database.
     * This prevents a deleted user or an old password from working again after the restore.
     */
    private static void adapt(Path unpacked, AccessView previous, RestorePolicy policy)
            throws IOException {
        Path state = unpacked.resolve(StateSnapshotFile.NAME);
        Path whole = Files.move(state, unpacked.resolve(StateSnapshotFile.NAME + ".whole"));
        new StateSnapshotFile(whole)
                .copyChanged(
                        part ->
                                Subjects.isHold(part)
                                        || (policy == RestorePolicy.KEEP
                                                && Subjects.isUserOrPermission(part)),
                        accounts -> Restores.record(accounts, previous, System.currentTimeMillis()),
                        state);
        FileUtils.sync(state);
        Files.delete(whole);
    }

    private static Optional<Path> moveAside(Path folder) throws IOException {
        List<String> old =
                FileUtils.names(folder).stream().filter(BackupRestorer::isData).sorted().toList();
        if (old.isEmpty()) {
            return Optional.empty();
        }
        Path aside = folder.resolve(ASIDE + TIME.format(LocalDateTime.now(ZoneId.systemDefault())));
        Files.createDirectory(aside);
        var _ = OwnerOnly.restrict(aside, Files.getOwner(aside));
        for (String name : old) {
            Files.move(folder.resolve(name), aside.resolve(name));
        }
        FileUtils.sync(aside);
        FileUtils.sync(folder);
        return Optional.of(aside);
    }

    private static boolean isData(String name) {
        return !STAYING.contains(name) && !name.startsWith(ASIDE);
    }
}
