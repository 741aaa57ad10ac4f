package dev.pharos.core.config;

import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * The history rows of one configuration, as an immutable list with the newest row first.
 *
 * <p>Adding a row usually copies nothing. The new list shares its array with the old list, and
 * writes the new row into a slot that the old list never reads. Rows that drop out of a full list
 * stay in memory until the array is next copied. Only one thread may add rows, but any thread may
 * read.
 */
final class HistoryRows extends AbstractList<HistoryRow> implements RandomAccess {
    /** A new array has one free slot for each {@code ROWS_PER_SPARE} rows. */
    private static final int ROWS_PER_SPARE = 8;

    /** The rows from {@link #from} (inclusive) to {@link #end} (exclusive), oldest first. */
    private final HistoryRow[] slots;

    private final int from;
    private final int end;

    private HistoryRows(HistoryRow[] slots, int from, int end) {
        this.slots = slots;
        this.from = from;
        this.end = end;
    }

    /** Copies rows that are ordered with the newest row first. */
    static HistoryRows of(List<HistoryRow> rows) {
        return new HistoryRows(rows.reversed().toArray(HistoryRow[]::new), 0, rows.size());
    }

    /** Returns a list that begins with {@code row}, and has at most {@code rowsMax} rows. */
    HistoryRows withNewest(HistoryRow row, int rowsMax) {
        int kept = Math.min(size(), rowsMax - 1);
        if (end < slots.length && slots[end] == null) {
            slots[end] = row;
            return new HistoryRows(slots, end - kept, end + 1);
        }
        HistoryRow[] larger = new HistoryRow[kept + 1 + kept / ROWS_PER_SPARE];
        System.arraycopy(slots, end - kept, larger, 0, kept);
        larger[kept] = row;
        return new HistoryRows(larger, 0, kept + 1);
    }

    @Override
    public HistoryRow get(int index) {
        return slots[end - 1 - Objects.checkIndex(index, size())];
    }

    @Override
    public int size() {
        return end - from;
    }
}
