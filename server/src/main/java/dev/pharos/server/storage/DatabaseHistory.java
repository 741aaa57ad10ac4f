package dev.pharos.server.storage;

import dev.pharos.core.config.HistoryRow;
import dev.pharos.server.spi.store.ConfigHistoryStore;
import java.util.function.BiConsumer;

/** Reads the contents of former versions from the database on demand. */
public interface DatabaseHistory extends ConfigHistoryStore {
    /**
     * Passes the body of each history row to the consumer in order, starting with the row number
     * {@code first}. Blocks the caller.
     */
    void forEach(long first, BiConsumer<Long, HistoryRow.Body> consumer);

    /**
     * Switches to the database address with this index. Closes the existing connections, because
     * they may lead to a former master.
     */
    void reconnect(int address);
}
