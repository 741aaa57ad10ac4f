package dev.pharos.server.spi.store;

import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.spi.finding.FindingKind;
import java.util.List;
import java.util.Map;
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

    /** Returns the row with this number. */
    Optional<HistoryRow> row(long number);

    /** Returns whether a row is older than both this number and this time. */
    boolean hasRowBefore(long number, long millis);

    /**
     * Returns whether the rows cannot be ordered against a time. That is the case in the hour that
     * repeats when daylight saving time ends, if a row of that hour has only a local time.
     */
    boolean isAmbiguous(long millis);

    /** Returns false for tables from before Nacos 2.5, which have no rows for gray releases. */
    boolean recordsGrays();

    /**
     * Some rows that were written at about the same time.
     *
     * @param lastNumber the highest number of these rows
     * @param firstMillis the earliest time of these rows
     */
    record Span(long lastNumber, long firstMillis) {}

    /** Returns a summary of all rows, in no particular order. */
    List<Span> spans();

    /** Returns the bodies of these rows by number, but leaves out the large bodies. */
    Map<Long, HistoryRow.Body> smallBodies(List<Long> numbers);

    /** Compares the tables with this node now, and records the changes that others have made. */
    void recordOutsideChanges();

    /** Returns the problem that the node reports about the database now. Never blocks or fails. */
    Optional<FindingKind> outage();
}
