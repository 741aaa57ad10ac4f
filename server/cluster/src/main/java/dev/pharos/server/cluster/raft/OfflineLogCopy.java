package dev.pharos.server.cluster.raft;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.raft.history.HistoryFiles;
import dev.pharos.server.cluster.raft.member.RaftMember;
import dev.pharos.server.cluster.raft.member.RaftMemberSettings;
import dev.pharos.server.cluster.raft.snapshot.BackupFile;
import dev.pharos.server.cluster.raft.snapshot.DurableSnapshotStorage;
import dev.pharos.server.cluster.raft.storage.Disk;
import dev.pharos.server.cluster.raft.storage.DiskSpaceListener;
import dev.pharos.server.cluster.raft.storage.FileDisk;
import dev.pharos.server.cluster.raft.storage.SegmentLog;
import dev.pharos.server.cluster.raft.storage.SegmentLogSettings;
import dev.pharos.server.cluster.raft.storage.VoteStorage;
import dev.pharos.server.metrics.Histogram;
import dev.pharos.server.metrics.WriteTimer;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Copies the data of a stopped cluster member into a folder that a standalone node can open.
 *
 * <p>The whole Raft log is copied, because a leader may have acknowledged entries that this member
 * does not know to be committed. That is a valid state: as the leader, this member would have
 * committed its whole log.
 *
 * <p>One more entry is appended, which removes all other members from the Raft group. So a node
 * that opens the copy becomes the leader immediately. The member's own folder is not changed.
 */
public final class OfflineLogCopy {

    private final RaftMemberSettings settings;
    private final Disk disk;

    private OfflineLogCopy(RaftMemberSettings settings) throws IOException {
        this.settings = settings;
        this.disk = FileDisk.at(settings.folder(), Histogram.ofTimes());
    }

    /**
     * Copies a member's data into a folder that does not exist yet.
     *
     * @param member the Raft folder of a stopped member
     * @param self the id of the member
     * @throws IOException if the copy cannot be made, with a one-line reason
     */
    public static void write(Path member, Path copy, String self) throws IOException {
        RaftMember.prepareLibrary();
        RaftMemberSettings settings = RaftMemberSettings.stopped(self, member);
        if (!settings.hasData()) {
            throw noData(member);
        }
        copy(settings, copy);
        new OfflineLogCopy(RaftMemberSettings.stopped(self, copy)).leaveGroup(member);
    }

    /**
     * Copies all files except the folder of the configuration history, which is rebuilt at each
     * start. Snapshot files are hard-linked, because they never change.
     */
    private static void copy(RaftMemberSettings settings, Path to) throws IOException {
        List<Path> all;
        try (Stream<Path> inside = Files.walk(settings.folder(), FileVisitOption.FOLLOW_LINKS)) {
            all = inside.filter(path -> !path.startsWith(settings.history())).toList();
        }
        for (Path path : all) {
            Path copy = to.resolve(settings.folder().relativize(path));
            if (Files.isDirectory(path)) {
                Files.createDirectories(copy);
            } else if (path.startsWith(settings.snapshots())) {
                HistoryFiles.link(path, copy);
            } else {
                Files.copy(path, copy);
            }
        }
    }

    private void leaveGroup(Path original) throws IOException {
        var listener = new VoteStorage.Listener(DiskSpaceListener.NONE, _ -> {}, new WriteTimer());
        long term = VoteStorage.open(disk, listener).getTerm();
        try (SegmentLog log =
                SegmentLog.open(
                        settings.log(),
                        SegmentLogSettings.STANDARD,
                        Histogram.ofTimes(),
                        (_, _) -> {})) {
            long end = Math.max(snapshot(log), log.lastIndex());
            if (end == 0) {
                throw noData(original);
            }
            if (log.lastIndex() < end) {
                // The snapshot is newer than the last log entry, which happens if the leader sent
                // the snapshot. Start an empty log at the first index after the snapshot.
                log.reset(end + 1);
            }
            log.append(List.of(alone(end + 1, term)));
        }
    }

    /** Returns the failure for a node that has never received the cluster's data. */
    private static IOException noData(Path member) {
        return new PhrasedException(
                new Phrase("{folder} has no cluster data yet").with("folder", member));
    }

    /** Returns the index of the last entry in the newest snapshot, or 0 if there is no snapshot. */
    private long snapshot(SegmentLog log) throws IOException {
        DurableSnapshotStorage snapshots =
                new DurableSnapshotStorage(
                        settings.snapshots(), new RaftOptions(), settings.log(), log::firstIndex);
        try {
            snapshots.init(null);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        SnapshotReader newest = snapshots.open();
        if (newest == null) {
            return 0;
        }
        try (BackupFile files = BackupFile.of(newest, 0)) {
            return files.index();
        }
    }

    private byte[] alone(long index, long term) {
        LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_CONFIGURATION);
        entry.setId(new LogId(index, term));
        entry.setPeers(List.of(RaftMember.peer(settings.self())));
        return LogEntryV2CodecFactory.getInstance().encoder().encode(entry);
    }
}
