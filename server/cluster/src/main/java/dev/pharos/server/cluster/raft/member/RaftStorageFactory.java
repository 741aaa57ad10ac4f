package dev.pharos.server.cluster.raft.member;

import com.alipay.sofa.jraft.JRaftServiceFactory;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.entity.codec.LogEntryCodecFactory;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import dev.pharos.server.cluster.membership.ConsensusGroup.LogEnd;
import dev.pharos.server.cluster.raft.snapshot.DurableSnapshotStorage;
import dev.pharos.server.cluster.raft.storage.VoteStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Supplies JRaft with our own storage for the log and the votes, and with a modified version of
 * JRaft's snapshot storage.
 */
final class RaftStorageFactory implements JRaftServiceFactory {
    private final LogStorage log;
    private final VoteStorage votes;
    private volatile @Nullable SnapshotStorage snapshots;

    RaftStorageFactory(LogStorage log, VoteStorage votes) {
        this.log = log;
        this.votes = votes;
    }

    /** Opens the newest snapshot. The snapshot is not deleted until the reader is closed. */
    SnapshotReader newestSnapshot() throws IOException {
        SnapshotStorage storage = snapshots;
        SnapshotReader reader = storage == null ? null : storage.open();
        if (reader == null) {
            throw new IOException("there is no snapshot");
        }
        return reader;
    }

    /** Returns the end of the log. The log ends in a snapshot if that snapshot is newer. */
    LogEnd logEnd() {
        LogEntry last = log.getEntry(log.getLastLogIndex());
        LogEnd end =
                last == null
                        ? new LogEnd(0, 0)
                        : new LogEnd(last.getId().getTerm(), last.getId().getIndex());
        try (SnapshotReader snapshot = newestSnapshot()) {
            SnapshotMeta meta = snapshot.load();
            return Collections.max(
                    List.of(
                            end,
                            new LogEnd(meta.getLastIncludedTerm(), meta.getLastIncludedIndex())));
        } catch (IOException _) { // There is no snapshot.
            return end;
        }
    }

    VoteStorage votes() {
        return votes;
    }

    @Override
    public LogStorage createLogStorage(String uri, RaftOptions options) {
        return log;
    }

    @Override
    public SnapshotStorage createSnapshotStorage(NodeOptions options) {
        DurableSnapshotStorage storage =
                new DurableSnapshotStorage(
                        Path.of(options.getSnapshotUri()),
                        options.getRaftOptions(),
                        Path.of(options.getLogUri()),
                        log::getFirstLogIndex);
        snapshots = storage;
        return storage;
    }

    @Override
    public RaftMetaStorage createRaftMetaStorage(String uri, RaftOptions options) {
        return votes;
    }

    @Override
    public LogEntryCodecFactory createLogEntryCodecFactory() {
        return LogEntryV2CodecFactory.getInstance();
    }
}
