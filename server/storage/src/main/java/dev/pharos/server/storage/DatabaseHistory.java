package dev.pharos.server.storage;

import dev.pharos.core.config.HistoryRow;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.store.ConfigHistoryStore;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Reads the contents of former versions of configurations from the database, on demand. */
public interface DatabaseHistory extends ConfigHistoryStore {
    /**
     * Passes the content and metadata of each history row to the consumer, in order of row number.
     * Starts with the row number {@code first}. Blocks the caller.
     */
    void forEach(long first, BiConsumer<Long, HistoryRow.Body> consumer);

    /**
     * Switches to the database address that has this index in the settings. Closes the existing
     * connections, because they may lead to a server that is no longer the master.
     */
    void reconnect(int address);

    /** Sets the scan of {@link dev.pharos.server.spi.store.HistoryArchive#recordOutsideChanges}. */
    void setScan(Runnable scan);

    /** Sets the source of {@link dev.pharos.server.spi.store.HistoryArchive#outage}. */
    void setOutages(Supplier<Optional<FindingKind>> outages);
}
