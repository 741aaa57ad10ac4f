package dev.pharos.server.storage.connection;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Rows with the same columns for one table. One statement writes many of them, which costs the
 * database a third of a statement for each.
 */
final class MultiRowInsert {
    private final String head;
    private final String tail;
    private final List<Row> rows = new ArrayList<>();
    private final List<RowId> ids = new ArrayList<>();

    /**
     * Creates an empty list.
     *
     * @param head statement up to the values
     * @param tail statement after the values
     */
    MultiRowInsert(String head, String tail) {
        this.head = head;
        this.tail = tail;
    }

    /** Returns the beginning of the statement for such a row. */
    static String head(String table, Row row) {
        return "INSERT INTO " + table + " (" + String.join(", ", row.values().keySet()) + ")";
    }

    void add(Row row) {
        rows.add(row);
    }

    /** Adds a row, and returns the id that the database will give to it. */
    RowId addNew(Row row) {
        RowId id = RowId.unknown();
        rows.add(row);
        ids.add(id);
        return id;
    }

    /**
     * Statement for some of the rows.
     *
     * @param ids ids that the database gives to them; empty if they have theirs
     */
    record Part(WriteBatch.Statement statement, List<RowId> ids) {}

    /** Returns the statements, each at most this long unless a single row is longer. */
    List<Part> parts(long bytesMax) {
        List<Part> parts = new ArrayList<>();
        int from = 0;
        long bytes = 0;
        for (int i = 0; i < rows.size(); i++) {
            long its = rows.get(i).bytes();
            if (i > from && bytes + its > bytesMax) {
                parts.add(part(from, i));
                from = i;
                bytes = 0;
            }
            bytes += its;
        }
        parts.add(part(from, rows.size()));
        return parts;
    }

    private Part part(int from, int to) {
        StringJoiner places = new StringJoiner(", ", head + " VALUES ", tail);
        List<@Nullable Object> values = new ArrayList<>();
        for (Row row : rows.subList(from, to)) {
            StringJoiner own = new StringJoiner(", ", "(", ")");
            for (Map.Entry<String, @Nullable Object> entry : row.values().entrySet()) {
                own.add(place(entry.getValue(), values));
            }
            places.add(own.toString());
        }
        return new Part(
                new WriteBatch.Statement(places.toString(), values),
                ids.isEmpty() ? List.of() : ids.subList(from, to));
    }

    /** Returns the text that stands for a value, and adds the value if it is a parameter. */
    private static String place(@Nullable Object value, List<@Nullable Object> values) {
        switch (value) {
            case Row.Time(long millis, ColumnZone zone) -> {
                values.add(zone.value(millis));
                return zone.place();
            }
            case RowId id when !id.isKnown() -> {
                return id.expression();
            }
            case RowId id -> values.add(id.value());
            case null, default -> values.add(value);
        }
        return "?";
    }
}
