package dev.pharos.server.spi.store;

import dev.pharos.core.config.ConfigState.HistoryChange;
import dev.pharos.core.config.HistoryRow;
import java.util.Optional;

/**
 * Store for the content of former versions of configurations, so that memory holds only one row per
 * change. It need not survive a restart, because the log and its snapshots restore all of it.
 */
public interface ConfigHistoryStore extends AutoCloseable {
    /**
     * Saves new history rows and deletes old ones, before the change is announced. Deletion may be
     * delayed.
     *
     * <p>Order: numbers rise from call to call, and within one. Thread: only the state machine's
     * writer; may block, and does so while there is no space. Fails: an unchecked exception if the
     * disk has failed, which stops the node; then nothing of the change is stored.
     */
    void save(HistoryChange change);

    /**
     * Returns the entry last saved under this number; empty if there is none or it was deleted.
     *
     * <p>Thread: any; may block. Fails: {@code FaultException} with {@code Unavailable} if this
     * entry cannot be read; others may still be readable.
     */
    Optional<HistoryRow.Body> load(long number);

    /** Discards further changes, and releases callers that wait for space. */
    @Override
    void close();
}
