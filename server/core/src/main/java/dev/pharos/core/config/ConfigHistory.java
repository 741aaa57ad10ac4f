package dev.pharos.core.config;

import dev.pharos.core.model.ConfigKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The history of all configurations, with one row for each change.
 *
 * <p>A row also has a body: the content and metadata of a version. This class does not keep the
 * bodies in memory. The caller collects new bodies with {@link #drain}, and must store each body
 * until its row is removed.
 */
final class ConfigHistory {
    /**
     * The maximum number of rows per configuration. At this limit, a new row replaces the oldest
     * row.
     */
    static final int ROWS_MAX = 256;

    private final HistoryRows none = HistoryRows.of(List.of());
    private final Map<ConfigKey, HistoryRows> rows = new TreeMap<>();
    private List<HistoryRow.RowWithBody> recorded = new ArrayList<>();
    private List<HistoryRow> removedRows = new ArrayList<>();
    private SortedMap<Long, String> replaced = new TreeMap<>();
    private long lastNumber;
    private long bytes;
    private long size;

    /** Returns the rows of a configuration, newest first. */
    HistoryRows of(ConfigKey key) {
        return rows.getOrDefault(key, none);
    }

    /** Returns the memory that the rows use, in bytes. */
    long bytes() {
        return bytes;
    }

    /**
     * Returns the total size of the contents and metadata that are stored for the history rows, in
     * bytes.
     */
    long size() {
        return size;
    }

    long nextNumber() {
        return ++lastNumber;
    }

    /** Sets the number of the next row. */
    void continueAt(long number) {
        lastNumber = number - 1;
    }

    void record(HistoryRow.RowWithBody withBody) {
        recorded.add(withBody);
        HistoryRow row = withBody.row();
        rows.compute(row.key(), (_, before) -> add(Objects.requireNonNullElse(before, none), row));
    }

    private HistoryRows add(HistoryRows before, HistoryRow row) {
        bytes += row.bytes();
        size += row.size();
        if (before.size() == ROWS_MAX) {
            countRemoved(before.getLast());
        }
        HistoryRow shared = before.isEmpty() ? row : row.sharingValuesOf(before.getFirst());
        return before.withNewest(shared, ROWS_MAX);
    }

    /**
     * Replaces the contents in the history of a configuration with their encrypted or decrypted
     * form.
     */
    void replace(ConfigKey key, Replacements replacements) {
        if (rows.containsKey(key)) {
            List<HistoryRow> all = of(key).stream().map(row -> replace(row, replacements)).toList();
            rows.put(key, HistoryRows.of(all));
        }
    }

    private HistoryRow replace(HistoryRow row, Replacements replacements) {
        Optional<String> text = replacements.find(row.key(), row.md5());
        if (text.isEmpty()) {
            return row;
        }
        replaced.put(row.number(), text.get());
        HistoryRow now = row.withMd5(ConfigContent.of(text.get(), row.type(), "").md5());
        bytes += now.bytes() - row.bytes();
        return now;
    }

    /** Returns the rows added and removed since the last call. */
    ConfigState.HistoryChange drain() {
        ConfigState.HistoryChange change =
                new ConfigState.HistoryChange(recorded, removedRows, replaced);
        replaced = new TreeMap<>();
        recorded = new ArrayList<>();
        removedRows = new ArrayList<>();
        return change;
    }

    /** Returns the configurations that have a history. */
    Set<ConfigKey> keys() {
        return rows.keySet();
    }

    /**
     * Returns all rows, grouped by configuration. Within each configuration, the newest row comes
     * first.
     */
    List<HistoryRow> all() {
        return rows.values().stream().flatMap(List::stream).toList();
    }

    /**
     * Replaces all history rows with the rows of a snapshot. The contents of these rows are already
     * stored, so {@link #drain} does not report the rows as added.
     *
     * @param all the rows, in the order that {@link #all} returns
     * @param number the number of the last row
     */
    void restore(List<HistoryRow> all, long number) {
        rows.clear();
        bytes = 0;
        size = 0;
        lastNumber = number;
        // The rows of a configuration follow one another, so the map is changed only once for each
        // configuration.
        int end = all.size();
        while (end > 0) {
            ConfigKey key = all.get(end - 1).key();
            int from = end - 1;
            while (from > 0 && all.get(from - 1).key().equals(key)) {
                from--;
            }
            List<HistoryRow> ofKey = all.subList(from, end);
            rows.compute(
                    key, (_, before) -> addAll(Objects.requireNonNullElse(before, none), ofKey));
            end = from;
        }
        var _ = drain();
    }

    private HistoryRows addAll(HistoryRows before, List<HistoryRow> newestFirst) {
        HistoryRows all = before;
        for (int i = newestFirst.size() - 1; i >= 0; i--) {
            all = add(all, newestFirst.get(i));
        }
        return all;
    }

    long lastNumber() {
        return lastNumber;
    }

    /**
     * Removes the rows that are older than {@code beforeMillis}, and keeps at most {@code keepMax}
     * rows per configuration. Returns the configurations that lost rows.
     */
    Set<ConfigKey> purge(long beforeMillis, int keepMax) {
        Set<ConfigKey> shorter = new TreeSet<>();
        for (ConfigKey key : List.copyOf(rows.keySet())) {
            List<HistoryRow> all = of(key);
            int kept = 0;
            while (kept < all.size()
                    && kept < keepMax
                    && all.get(kept).changed().atMillis() >= beforeMillis) {
                kept++;
            }
            if (kept < all.size()) {
                keep(key, all, kept);
                shorter.add(key);
            }
        }
        return shorter;
    }

    /**
     * Removes the oldest rows until the history is within both limits. Returns the configurations
     * that lost rows.
     */
    Set<ConfigKey> trim(long keepBytes, long keepSize) {
        Map<ConfigKey, Integer> tooOld = new TreeMap<>();
        long bytesLeft = bytes;
        long sizeLeft = size;
        for (HistoryRow row : byAge()) {
            if (bytesLeft <= keepBytes && sizeLeft <= keepSize) {
                break;
            }
            bytesLeft -= row.bytes();
            sizeLeft -= row.size();
            tooOld.merge(row.key(), 1, Integer::sum);
        }
        tooOld.forEach(
                (key, count) -> {
                    List<HistoryRow> all = of(key);
                    keep(key, all, all.size() - count);
                });
        return tooOld.keySet();
    }

    /**
     * Returns all rows, oldest first. The rows are sorted on demand, because an index would use as
     * much memory as the rows themselves.
     */
    private List<HistoryRow> byAge() {
        return all().stream().sorted(Comparator.comparingLong(HistoryRow::number)).toList();
    }

    /** Keeps the newest {@code kept} rows of a configuration, and removes the rest. */
    private void keep(ConfigKey key, List<HistoryRow> all, int kept) {
        all.subList(kept, all.size()).forEach(this::countRemoved);
        if (kept == 0) {
            rows.remove(key);
        } else {
            rows.put(key, HistoryRows.of(all.subList(0, kept)));
        }
    }

    private void countRemoved(HistoryRow row) {
        bytes -= row.bytes();
        size -= row.size();
        removedRows.add(row);
    }
}
