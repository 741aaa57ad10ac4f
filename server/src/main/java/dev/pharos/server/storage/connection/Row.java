package dev.pharos.server.storage.connection;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The values of a table row, keyed by column name, in the order in which they were added. */
public final class Row {
    private final Map<String, @Nullable Object> values = new LinkedHashMap<>();

    /** A point in time, and the zone of the column that will store it. */
    record Time(long millis, ColumnZone zone) {}

    public Row with(String column, @Nullable Object value) {
        values.put(column, value);
        return this;
    }

    public Row time(String column, long millis, ColumnZone zone) {
        return with(column, new Time(millis, zone));
    }

    /** Returns a new row with the columns of this row, followed by the columns of the other row. */
    public Row and(Row other) {
        Row both = new Row();
        both.values.putAll(values);
        both.values.putAll(other.values);
        return both;
    }

    long bytes() {
        return WriteBatch.bytes(values.values());
    }

    Map<String, @Nullable Object> values() {
        return values;
    }
}
