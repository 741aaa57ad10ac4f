package dev.pharos.server.cluster.raft.storage;

import com.alipay.sofa.jraft.entity.LogEntry;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Entries that were read last. For each heartbeat the library reads a whole entry to learn its
 * term: the last one of the log, or the last one of a follower that is away. An entry may have
 * megabytes. Thread: any.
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
