package dev.pharos.server.spi.store;

import dev.pharos.core.config.ConfigState.HistoryChange;
import dev.pharos.core.config.HistoryRow;
import java.util.Optional;

/**
 * Stores the contents of previous versions of configurations, so that only a small row per change
 * stays in memory. The store does not have to be durable, because a restarted node fills it again
 * from the Raft log and its snapshots.
 */
public interface ConfigHistoryStore extends AutoCloseable {
    /**
     * Saves new history rows and deletes old rows. The deletion may happen later. Only the state
     * machine's writer calls this method, before clients are notified of the change. Row numbers
     * always increase, within a call and between calls.
     *
     * <p>This method may block, and does so while the disk is full. If the disk has failed, it
     * stores nothing and throws an unchecked exception, which stops the node.
     */
    void save(HistoryChange change);

    /**
     * Returns the content and metadata of the history row with this number, or empty if they were
     * never saved or have been deleted. Thread-safe. May block.
     *
     * <p>Throws an {@code Unavailable} fault if this row cannot be read. Other rows may still be
     * readable.
     */
    Optional<HistoryRow.Body> load(long number);

    /** Returns the archive, if this store also has rows that are not in memory. */
    default Optional<HistoryArchive> archive() {
        return Optional.empty();
    }

    /**
     * Closes the store. Later calls of {@link #save} store nothing, and a call that is waiting for
     * free disk space returns.
     */
    @Override
    void close();
}
