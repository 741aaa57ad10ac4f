package dev.pharos.server.storage.connection;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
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

    /** Adds the columns that name a configuration. {@code tenant} stands for its namespace. */
    public Row key(ConfigKey key, String tenant) {
        return with("data_id", key.dataId())
                .with("group_id", key.group())
                .with("tenant_id", tenant);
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

    /**
     * Returns the words that name the configuration of this row in a message. They are empty for
     * other rows.
     */
    Phrase describe() {
        if (!(values.get("data_id") instanceof String dataId)) {
            return Phrase.EMPTY;
        }
        Namespace namespace = Namespace.of(String.valueOf(values.get("tenant_id")));
        ConfigKey key = new ConfigKey(namespace, String.valueOf(values.get("group_id")), dataId);
        return new Phrase(" of {key}").with("key", key);
    }

    long bytes() {
        return WriteBatch.bytes(values.values());
    }

    Map<String, @Nullable Object> values() {
        return values;
    }
}
