package dev.pharos.server.state;

import dev.pharos.core.config.HistoryRow;
import java.time.Duration;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A place in the history. The numbers of the rows give the order of the changes. The times of the
 * rows come from several clocks, so a time only selects a number.
 *
 * <p>The factories block, and throw an {@code Unavailable} fault if the archive cannot be read.
 *
 * @param number the first row after the cut, or the number of a row that is not written yet
 * @param millis the time that has selected the cut, or else the time of that row
 * @param isByTime whether a time has selected the cut
 * @param hasOlderRow whether the history has a row before the cut. Rows expire and are trimmed
 *     oldest first, so no row after the cut has then expired or been trimmed.
 */
public record HistoryCut(long number, long millis, boolean isByTime, boolean hasOlderRow) {
    /** The clock of a caller or of another node may be ahead by this much. */
    public static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(1);

    /**
     * A write gets its time before it waits for its turn. So writes within this time can be out of
     * order, although all clocks are right.
     */
    public static final long SIMULTANEOUS_MILLIS = 10_000;

    private static final int WIDENING = 16;

    /**
     * Returns the cut before the change whose time is closest to {@code millis}, but not earlier.
     * The first such row by number would not do, because it may come from a fast clock.
     */
    public static HistoryCut at(ConfigStateMachine stored, long millis, long nowMillis) {
        long unwritten = stored.historyRows().mapToLong(HistoryRow::number).max().orElse(0) + 1;
        long lastMillis = nowMillis + CLOCK_TOLERANCE.toMillis();
        // Looks at a short period first, because a database may have millions of later rows.
        for (long span = Duration.ofHours(1).toMillis(); ; span *= WIDENING) {
            long endMillis = Math.min(millis + span, lastMillis);
            NavigableMap<Long, Long> closest =
                    closest(stored, millis, endMillis + SIMULTANEOUS_MILLIS);
            if (!closest.isEmpty() && closest.firstKey() <= endMillis) {
                return of(stored, Collections.min(closest.values()), millis, true);
            }
            if (endMillis == lastMillis) {
                return of(stored, unwritten, millis, true);
            }
        }
    }

    /** Returns the cut before a row, or empty if the history does not have that row. */
    public static Optional<HistoryCut> before(ConfigStateMachine stored, long number) {
        return stored.historyArchive()
                .map(archive -> archive.row(number))
                .orElseGet(
                        () -> stored.historyRows().filter(row -> row.number() == number).findAny())
                .map(row -> of(stored, number, row.changed().atMillis(), false));
    }

    /** Returns the lowest row number for each of the earliest times of a period. */
    private static NavigableMap<Long, Long> closest(
            ConfigStateMachine stored, long firstMillis, long lastMillis) {
        NavigableMap<Long, Long> numbers = new TreeMap<>();
        Consumer<HistoryRow> add =
                row -> {
                    long at = row.changed().atMillis();
                    if (at >= firstMillis && at <= lastMillis) {
                        numbers.merge(at, row.number(), Math::min);
                        numbers.tailMap(numbers.firstKey() + SIMULTANEOUS_MILLIS, false).clear();
                    }
                };
        stored.historyArchive()
                .ifPresentOrElse(
                        archive -> archive.scan(firstMillis, lastMillis, add),
                        () -> stored.historyRows().forEach(add));
        return numbers;
    }

    private static HistoryCut of(
            ConfigStateMachine stored, long number, long millis, boolean isByTime) {
        // A row with the same time proves as much, because rows with equal times expire together.
        boolean hasOlderRow =
                stored.historyArchive()
                        .map(archive -> archive.hasRowBefore(number, millis + 1_000))
                        .orElseGet(
                                () ->
                                        stored.historyRows()
                                                .anyMatch(
                                                        row ->
                                                                row.number() < number
                                                                        && row.changed().atMillis()
                                                                                <= millis));
        return new HistoryCut(number, millis, isByTime, hasOlderRow);
    }

    public boolean isAfter(HistoryRow row) {
        return row.number() < number;
    }

    /** Returns whether rows after the cut may have expired. */
    public boolean mayHaveExpired(long nowMillis, Duration retention) {
        return !hasOlderRow && millis < nowMillis - retention.toMillis();
    }

    /**
     * Returns whether the limits of a data folder may have removed the first rows after the cut. A
     * data folder numbers its rows from 1.
     */
    public boolean mayBeTrimmed(ConfigStateMachine stored) {
        return !hasOlderRow
                && stored.historyArchive().isEmpty()
                && stored.historyRows()
                                .mapToLong(HistoryRow::number)
                                .min()
                                .orElse(stored.count() + 1L)
                        > 1;
    }
}
