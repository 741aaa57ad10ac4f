package dev.pharos.server.cluster.raft.storage;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.codec.LogEntryCodecFactory;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import dev.pharos.server.metrics.LogMeter;
import dev.pharos.server.metrics.WriteTimer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores JRaft's log in segment files.
 *
 * <p>If this class refuses a write, JRaft stops its Raft node permanently. So a write is refused
 * only if the disk has failed. On a full disk, the write blocks until there is space again. A
 * refused write is never acknowledged.
 *
 * <p>Only JRaft's disk thread writes. Any JRaft thread may read.
 */
public final class SegmentLogStorage implements LogStorage {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.raft");
    private static final long RETRY_MILLIS = 500;

    private final Opening opening;
    private final DiskSpaceListener diskSpace;
    private final WriteTimer writes;
    private volatile @Nullable Opened opened;
    private volatile RecentEntries recent = new RecentEntries();

    /** Opens the segment files. */
    public interface Opening {
        SegmentLog open(SegmentLog.RecordVisitor visitor) throws IOException;
    }

    private record Opened(SegmentLog log, LogEntryCodecFactory codec, CountDownLatch closing) {
        Optional<LogEntry> entry(long index) throws IOException {
            Optional<byte[]> record = log.read(index);
            return record.isEmpty()
                    ? Optional.empty()
                    : Optional.of(decoded(codec, index, record.get()));
        }
    }

    private static LogEntry decoded(LogEntryCodecFactory codec, long index, byte[] record)
            throws IOException {
        LogEntry entry = codec.decoder().decode(record);
        if (entry == null) {
            throw new IOException("record " + index + " is not an entry of the Raft library");
        }
        return entry;
    }

    private interface Change {
        void in(SegmentLog log) throws LogException;
    }

    /** Creates a storage that records the duration of syncs in {@code meter}. */
    public SegmentLogStorage(
            Path folder, SegmentLogSettings settings, LogMeter meter, DiskSpaceListener diskSpace) {
        this(
                visitor -> SegmentLog.open(folder, settings, meter.syncs(), visitor),
                diskSpace,
                meter.writes());
    }

    public SegmentLogStorage(Opening opening, DiskSpaceListener diskSpace, WriteTimer writes) {
        this.writes = writes;
        this.opening = opening;
        this.diskSpace = diskSpace;
    }

    /**
     * Opens the log.
     *
     * @throws UncheckedIOException if the log cannot be opened, with a one-line reason
     */
    @Override
    public boolean init(LogStorageOptions options) {
        LogEntryCodecFactory codec = options.getLogEntryCodecFactory();
        NavigableMap<Long, LogEntry> changes = new TreeMap<>();
        try {
            SegmentLog log =
                    opening.open(
                            (index, bytes) -> {
                                byte[] record = new byte[bytes.remaining()];
                                bytes.get(record);
                                LogEntry entry = decoded(codec, index, record);
                                if (entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION) {
                                    changes.put(index, entry);
                                }
                            });
            opened = new Opened(log, codec, new CountDownLatch(1));
            changes.values().stream()
                    .filter(entry -> entry.getId().getIndex() <= log.lastIndex())
                    .forEach(entry -> reportMembers(entry, options.getConfigurationManager()));
            return true;
        } catch (IOException e) {
            shutdown();
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Passes a log entry that changes the members to JRaft, with the members before and after the
     * change. At startup, JRaft needs to know all such entries in the log.
     */
    private static void reportMembers(LogEntry entry, ConfigurationManager configurations) {
        Configuration now = new Configuration(entry.getPeers(), entry.getLearners());
        Configuration before =
                entry.getOldPeers() == null
                        ? new Configuration()
                        : new Configuration(entry.getOldPeers(), entry.getOldLearners());
        configurations.add(new ConfigurationEntry(entry.getId(), now, before));
    }

    /** Closes the log. If a write is waiting for disk space, it stops waiting and is refused. */
    @Override
    public void shutdown() {
        Opened last = opened;
        opened = null;
        if (last != null) {
            last.closing.countDown();
            try {
                last.log.close();
            } catch (IOException e) {
                LOG.warn("could not close the replicated log: {}", e.toString());
            }
        }
    }

    @Override
    public long getFirstLogIndex() {
        return open().log.firstIndex();
    }

    @Override
    public long getLastLogIndex() {
        return open().log.lastIndex();
    }

    @Override
    public @Nullable LogEntry getEntry(long index) {
        Opened now = open();
        RecentEntries kept = recent;
        Optional<LogEntry> entry = kept.find(index);
        try {
            if (entry.isEmpty()) {
                entry = now.entry(index);
                entry.ifPresent(read -> kept.keep(read, now.log.lastIndex()));
            }
            return entry.orElse(null);
        } catch (IOException e) {
            LOG.error("log entry {} cannot be read: {}", index, e.getMessage());
            return null; // JRaft treats this null as a fatal error, and stops its Raft node.
        }
    }

    @Override
    @Deprecated
    public long getTerm(long index) {
        LogEntry entry = getEntry(index);
        return entry == null ? 0 : entry.getId().getTerm();
    }

    @Override
    public boolean appendEntry(LogEntry entry) {
        return appendEntries(List.of(entry)) == 1;
    }

    /** Appends either all of the entries or none of them. */
    @Override
    public int appendEntries(List<LogEntry> entries) {
        Opened now = opened;
        if (entries.isEmpty() || now == null) {
            return 0;
        }
        long index = entries.getFirst().getId().getIndex();
        long expected = now.log.lastIndex() + 1;
        if (index != expected) {
            LOG.error(
                    "log entry {} cannot be appended because it is out of order (expected: entry"
                            + " {})",
                    index,
                    expected);
            return 0;
        }
        List<byte[]> records = entries.stream().map(now.codec.encoder()::encode).toList();
        return change(log -> log.append(records)) ? records.size() : 0;
    }

    @Override
    public boolean truncatePrefix(long firstIndexKept) {
        return remove(log -> log.truncateBefore(firstIndexKept));
    }

    @Override
    public boolean truncateSuffix(long lastIndexKept) {
        return remove(log -> log.truncateAfter(lastIndexKept));
    }

    @Override
    public boolean reset(long nextLogIndex) {
        return remove(log -> log.reset(nextLogIndex));
    }

    /**
     * Starts a new segment file, so that the older files can be deleted later. Returns the last
     * index that the log had just before. Thread-safe.
     */
    public long beginSegment() throws IOException {
        Opened now = opened;
        if (now == null) {
            throw new IOException("the log is closed");
        }
        long last = now.log.lastIndex();
        now.log.beginSegment();
        return last;
    }

    private Opened open() {
        Opened now = opened;
        if (now == null) {
            throw new IllegalStateException("the log is closed");
        }
        return now;
    }

    /**
     * Removes log entries, and then replaces the cache of recent entries with an empty cache. The
     * order matters: a concurrent read may still cache a removed entry, but only in the old cache,
     * which is discarded.
     */
    private boolean remove(Change removal) {
        boolean isDone = change(removal);
        recent = new RecentEntries();
        return isDone;
    }

    private boolean change(Change change) {
        Opened now = opened;
        if (now == null) {
            return false;
        }
        try {
            timed(change, now.log);
            return true;
        } catch (LogException.Full e) {
            LOG.error(
                    "the disk is full, so durable writes are waiting for space: {}",
                    e.getMessage());
            diskSpace.diskFull(e);
            return changeWhenThereIsRoom(change, now);
        } catch (LogException e) {
            return refuse(e);
        }
    }

    private void timed(Change change, SegmentLog log) throws LogException {
        writes.begin();
        try {
            change.in(log);
        } finally {
            writes.end();
        }
    }

    private boolean changeWhenThereIsRoom(Change change, Opened now) {
        try {
            while (!now.closing.await(RETRY_MILLIS, TimeUnit.MILLISECONDS)) {
                if (fits(change, now.log)) {
                    LOG.info("the disk has space for the Raft log again");
                    diskSpace.spaceAvailable();
                    return true;
                }
            }
            return false;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        } catch (LogException e) {
            return refuse(e);
        }
    }

    private static boolean fits(Change change, SegmentLog log) throws LogException {
        try {
            change.in(log);
            return true;
        } catch (LogException.Full _) {
            return false;
        }
    }

    private boolean refuse(LogException e) {
        if (opened != null) {
            LOG.error(
                    "durable writes are refused until this node is started again: {}",
                    e.getMessage());
        }
        return false;
    }
}
