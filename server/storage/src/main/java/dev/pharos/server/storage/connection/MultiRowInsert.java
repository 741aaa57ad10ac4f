package dev.pharos.server.storage.connection;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.storage.dialect.Dialect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Collects rows with the same columns, and inserts many of them with one statement. For the
 * database, this is about three times as efficient as one statement for each row.
 */
final class MultiRowInsert {
    private final Shape shape;
    private final List<Row> rows = new ArrayList<>();
    private final List<RowId> ids = new ArrayList<>();

    /**
     * The properties that all rows of one statement share.
     *
     * @param replaced the columns to update if the row exists
     */
    record Shape(String table, List<String> columns, List<String> replaced) {}

    MultiRowInsert(Shape shape) {
        this.shape = shape;
    }

    String table() {
        return shape.table();
    }

    /**
     * Returns a message about the first text that its column cannot store, if there is such a text.
     */
    Optional<Phrase> findUnstorable(TableColumns columns) {
        for (Row row : rows) {
            for (String column : shape.columns()) {
                Optional<Phrase> refusal =
                        row.values().get(column) instanceof String text
                                ? columns.refusal(table(), column, text)
                                : Optional.empty();
                if (refusal.isPresent()) {
                    return Optional.of(
                            new Phrase("{reason}; change the value for {table}.{column}{row}")
                                    .with("reason", refusal.get())
                                    .with("table", table())
                                    .with("column", column)
                                    .with("row", row.describe()));
                }
            }
        }
        return Optional.empty();
    }

    void add(Row row) {
        rows.add(row);
    }

    /** Adds a row, and returns a placeholder for the id that the database will generate. */
    RowId addNew(Row row) {
        RowId id = RowId.unknown();
        rows.add(row);
        ids.add(id);
        return id;
    }

    /**
     * A statement that inserts some of the rows.
     *
     * @param ids the ids that the database will generate, or an empty list if no generated ids are
     *     needed
     */
    record Part(WriteBatch.Statement statement, List<RowId> ids) {}

    /**
     * Splits the rows into statements of at most {@code bytesMax} bytes. A row that exceeds this
     * limit gets a statement of its own.
     */
    List<Part> parts(Dialect dialect, long bytesMax) {
        List<Part> parts = new ArrayList<>();
        int from = 0;
        long bytes = 0;
        for (int i = 0; i < rows.size(); i++) {
            long its = rows.get(i).bytes();
            int values = (i - from + 1) * shape.columns().size();
            if (i > from && (bytes + its > bytesMax || values > WriteBatch.VALUES_MAX)) {
                parts.add(part(dialect, from, i));
                from = i;
                bytes = 0;
            }
            bytes += its;
        }
        parts.add(part(dialect, from, rows.size()));
        return parts;
    }

    private Part part(Dialect dialect, int from, int to) {
        String head = "INSERT INTO " + table() + " (" + String.join(", ", shape.columns()) + ")";
        String tail = shape.replaced().isEmpty() ? "" : dialect.replacing(shape.replaced());
        StringJoiner places = new StringJoiner(", ", head + dialect.valuesKeyword(), tail);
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

    /**
     * Returns the SQL text for a value. If the text is a placeholder, adds its parameter to {@code
     * values}.
     */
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
