package dev.pharos.server.service.webhook;

import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.webhook.HistoryCursor;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The result of scanning the configuration history for new rows.
 *
 * @param rows the new rows, oldest first
 * @param next the position at which the next scan starts
 * @param isComplete whether the scan has found all new rows
 */
record HistoryScan(List<HistoryRow> rows, HistoryCursor next, boolean isComplete) {
    static final int ROWS_MAX = 2_000;
    private static final int GAPS_MAX = 256;

    /** Returns a cursor that points to the newest row of the configuration history. */
    static HistoryCursor end(Stream<HistoryRow> history, long nowMillis) {
        return history.max(Comparator.comparingLong(HistoryRow::number))
                .map(last -> at(last, List.of(), nowMillis))
                .orElse(new HistoryCursor(0, "", 0, List.of(), nowMillis));
    }

    /**
     * Finds the history rows that are new since {@code cursor}. Rows with a number above {@code
     * last} are ignored.
     */
    static HistoryScan of(HistoryCursor cursor, Supplier<Stream<HistoryRow>> history, long last) {
        Set<Long> gaps = new HashSet<>(cursor.gaps());
        long first = cursor.gaps().isEmpty() ? cursor.number() : cursor.gaps().getFirst();
        List<HistoryRow> tail = sorted(history.get().filter(row -> row.number() >= first));
        boolean isRenumbered =
                tail.isEmpty()
                        || tail.getLast().number() < cursor.number()
                        || tail.stream()
                                .filter(row -> row.number() == cursor.number())
                                .anyMatch(row -> !row.key().toString().equals(cursor.key()));
        if (isRenumbered) {
            return byTime(cursor, sorted(history.get().filter(row -> row.number() <= last)));
        }
        List<HistoryRow> rows =
                tail.stream()
                        .filter(row -> row.number() <= last)
                        .filter(
                                row ->
                                        row.number() > cursor.number()
                                                || gaps.contains(row.number()))
                        .limit(ROWS_MAX)
                        .toList();
        return new HistoryScan(rows, after(cursor, rows), rows.size() < ROWS_MAX);
    }

    /**
     * Finds the new history rows by their timestamps instead of their numbers. This is needed after
     * a restore of the database, which renumbers the rows.
     */
    private static HistoryScan byTime(HistoryCursor cursor, List<HistoryRow> all) {
        List<HistoryRow> rows =
                all.stream()
                        .filter(row -> row.changed().atMillis() > cursor.atMillis())
                        .limit(ROWS_MAX)
                        .toList();
        boolean isComplete = rows.size() < ROWS_MAX;
        HistoryCursor next =
                all.isEmpty()
                        ? cursor
                        : at(
                                isComplete ? all.getLast() : rows.getLast(),
                                List.of(),
                                cursor.startMillis());
        return new HistoryScan(rows, next, isComplete);
    }

    private static HistoryCursor after(HistoryCursor cursor, List<HistoryRow> rows) {
        TreeSet<Long> gaps = new TreeSet<>(cursor.gaps());
        HistoryCursor end = cursor;
        for (HistoryRow row : rows) {
            gaps.remove(row.number());
            if (row.number() > end.number()) {
                LongStream.range(Math.max(end.number() + 1, row.number() - GAPS_MAX), row.number())
                        .forEach(gaps::add);
                end = at(row, List.of(), cursor.startMillis());
            }
            while (gaps.size() > GAPS_MAX) {
                gaps.removeFirst();
            }
        }
        return new HistoryCursor(
                end.number(), end.key(), end.atMillis(), List.copyOf(gaps), end.startMillis());
    }

    private static HistoryCursor at(HistoryRow row, List<Long> gaps, long startMillis) {
        return new HistoryCursor(
                row.number(), row.key().toString(), row.changed().atMillis(), gaps, startMillis);
    }

    private static List<HistoryRow> sorted(Stream<HistoryRow> rows) {
        return rows.sorted(Comparator.comparingLong(HistoryRow::number)).toList();
    }
}
