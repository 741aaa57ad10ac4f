package dev.pharos.server.cluster.raft.storage;

import com.alipay.sofa.jraft.entity.LogEntry;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Caches two log entries: the last entry of the log, and the older entry that was read most
 * recently. Thread-safe.
 *
 * <p>For each heartbeat, JRaft reads a whole entry just to get its term, and an entry may be
 * megabytes in size. JRaft needs the last entry for a healthy follower, and an older entry for an
 * unreachable follower.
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
