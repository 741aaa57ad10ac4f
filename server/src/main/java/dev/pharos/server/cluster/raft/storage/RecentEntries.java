package dev.pharos.server.cluster.raft.storage;

import com.alipay.sofa.jraft.entity.LogEntry;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Caches two recently read log entries. For each heartbeat, JRaft reads a whole entry just to get
 * its term, and an entry may be megabytes in size. Two cached entries are enough: JRaft reads
 * either the last entry of the log, or the last entry that an unreachable follower has received.
 * Thread-safe.
 */
final class RecentEntries {
    private volatile @Nullable LogEntry last;
    private volatile @Nullable LogEntry earlier;

    Optional<LogEntry> find(long index) {
        return at(last, index).or(() -> at(earlier, index));
    }

    private static Optional<LogEntry> at(@Nullable LogEntry entry, long index) {
        return Optional.ofNullable(entry).filter(one -> one.getId().getIndex() == index);
    }

    void keep(LogEntry entry, long lastIndex) {
        if (entry.getId().getIndex() == lastIndex) {
            last = entry;
        } else {
            earlier = entry;
        }
    }
}
