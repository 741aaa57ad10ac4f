package dev.pharos.server.storage;

import dev.pharos.core.config.HistoryRow;
import dev.pharos.server.spi.store.ConfigHistoryStore;
import java.util.function.BiConsumer;

/** The contents of former versions, which are read from the database when they are needed. */
public interface DatabaseHistory extends ConfigHistoryStore {
    /**
     * Passes the bodies of all rows from the number {@code first} on to the consumer, in order.
     * Blocks.
     */
    void forEach(long first, BiConsumer<Long, HistoryRow.Body> consumer);

    /**
     * Closes the old connections, which may lead to a former master, and uses the address with this
     * index.
     */
    void reconnect(int address);
}
