package dev.pharos.server.cluster.raft;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import dev.pharos.server.cluster.codec.CommandBatchCodec;
import dev.pharos.server.cluster.raft.history.HistoryFiles;
import dev.pharos.server.cluster.raft.member.RaftMember;
import dev.pharos.server.cluster.raft.member.RaftMemberSettings;
import dev.pharos.server.cluster.raft.snapshot.DurableSnapshotStorage;
import dev.pharos.server.cluster.raft.snapshot.SnapshotFiles;
import dev.pharos.server.cluster.raft.storage.AppliedIndexFile;
import dev.pharos.server.cluster.raft.storage.Disk;
import dev.pharos.server.cluster.raft.storage.DiskSpaceListener;
import dev.pharos.server.cluster.raft.storage.FileDisk;
import dev.pharos.server.cluster.raft.storage.SegmentLog;
import dev.pharos.server.cluster.raft.storage.SegmentLogSettings;
import dev.pharos.server.cluster.raft.storage.VoteStorage;
import dev.pharos.server.metrics.Histogram;
import dev.pharos.server.metrics.WriteTimer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Copy of what one member of a cluster has, as the folder of a node that runs alone. In the copy
 * the log ends with the last entry that the member knew to be committed, followed by one that makes
 * it the only member; so a node that opens the copy leads at once. The member's own folder is only
 * read: its log, votes and membership stay as they are.
 */
public final class OfflineLogCopy {
    private static final SegmentLogSettings SEGMENTS = new SegmentLogSettings(16 << 20);

    private final RaftMemberSettings settings;
    private final Disk disk;

    private OfflineLogCopy(RaftMemberSettings settings) throws IOException {
        this.settings = settings;
        this.disk = FileDisk.at(settings.folder(), Histogram.ofTimes());
    }

    /**
     * Writes the copy into a folder that does not exist yet.
     *
     * @param member folder of a member that does not run
     * @param self id of the member
     * @param whole whether all of its log is taken, also entries that it did not know to be
     *     committed
     * @return number of entries with writes that are left out at the end of its log
     * @throws IOException with one line that says why there is no copy
     */
    public static long write(Path member, Path copy, String self, boolean whole)
            throws IOException {
        RaftMember.prepareLibrary();
        RaftMemberSettings settings = settings(member, self);
        if (!settings.hasData()) {
            throw new IOException(member + " has no data of its cluster yet");
        }
        copy(settings, copy);
        return new OfflineLogCopy(settings(copy, self)).truncate(whole);
    }

    private static RaftMemberSettings settings(Path folder, String self) {
        return new RaftMemberSettings(self, List.of(self), folder, Duration.ZERO, Duration.ZERO);
    }

    /**
     * Copies all files but the history, which is built anew. Snapshots are linked, as they never
     * change.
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

    private long truncate(boolean whole) throws IOException {
        long term =
                VoteStorage.open(
                                disk,
                                new VoteStorage.Listener(
                                        DiskSpaceListener.NONE, _ -> {}, new WriteTimer()))
                        .getTerm();
        try (SegmentLog log =
                SegmentLog.open(settings.log(), SEGMENTS, Histogram.ofTimes(), (_, _) -> {})) {
            long last = log.lastIndex();
            long known = whole ? last : Math.min(lastServedIndex(), last);
            long end = Math.max(snapshot(log), known);
            long left = 0;
            for (long index = end + 1; index <= last; index++) {
                left += isWrite(log.read(index).orElseThrow()) ? 1 : 0;
            }
            if (end == 0) {
                throw new IOException(
                        ("this node knows of no entry that its cluster has committed; at the end of"
                                        + " its log are %d more entries (--unconfirmed takes"
                                        + " them)")
                                .formatted(left));
            }
            log.truncateAfter(end);
            if (log.lastIndex() < end) {
                log.reset(end + 1); // the snapshot came from another member, and the log was behind
            }
            log.append(List.of(alone(end + 1, term)));
            return left;
        }
    }

    /**
     * Returns the last entry whose effect the member has served, as it serves only committed ones.
     */
    private long lastServedIndex() throws IOException {
        AppliedIndexFile appliedIndex = new AppliedIndexFile(disk);
        try {
            return appliedIndex.before().orElse(0);
        } finally {
            appliedIndex.close();
        }
    }

    /** Returns the index of the last entry in the newest snapshot; 0 if there is none. */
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
        try (SnapshotFiles files = SnapshotFiles.of(newest)) {
            return files.index();
        }
    }

    private static boolean isWrite(byte[] record) {
        LogEntry entry = LogEntryV2CodecFactory.getInstance().decoder().decode(record);
        return entry != null
                && entry.getType() == EntryType.ENTRY_TYPE_DATA
                && !entry.getData().equals(CommandBatchCodec.emptyEntry());
    }

    private byte[] alone(long index, long term) {
        LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_CONFIGURATION);
        entry.setId(new LogId(index, term));
        entry.setPeers(List.of(RaftMember.peer(settings.self())));
        return LogEntryV2CodecFactory.getInstance().encoder().encode(entry);
    }
}
