package dev.pharos.server.spi.store;

import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.spi.finding.FindingKind;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The complete history in a database. A node keeps only the newest rows in memory, so an answer
 * that must be complete needs the archive. The times of its rows are whole seconds.
 *
 * <p>The methods are thread-safe and block. They throw an {@code Unavailable} fault if the database
 * cannot be read. They pass the rows one by one, oldest first, and with a size of 0.
 */
public interface HistoryArchive {

    /** Passes the rows of a configuration to the consumer. */
    void scan(ConfigKey key, Consumer<HistoryRow> consumer);

    /** Passes the rows of all configurations in a namespace to the consumer. */
    void scan(Namespace namespace, Consumer<HistoryRow> consumer);

    /** Passes the rows between two times to the consumer. Both times are inclusive. */
    void scan(long firstMillis, long lastMillis, Consumer<HistoryRow> consumer);

    /** Returns the problem that the node reports about the database now. Never blocks or fails. */
    Optional<FindingKind> outage();
}
