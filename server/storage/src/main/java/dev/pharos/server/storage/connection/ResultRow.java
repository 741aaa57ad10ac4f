package dev.pharos.server.storage.connection;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;

/** The current row of a query result. Columns are numbered from 1. */
public final class ResultRow {
    private final ResultSet result;
    private int longest;

    ResultRow(ResultSet result) {
        this.result = result;
    }

    /**
     * Returns the length of the longest text or byte array that was read from any row of the
     * result.
     */
    int longest() {
        return longest;
    }

    /** Returns the text of a column, or an empty string if it is null. */
    public String text(int column) throws SQLException {
        String text = Objects.requireNonNullElse(result.getString(column), "");
        longest = Math.max(longest, text.length());
        return text;
    }

    /** Returns the text of a column, or an empty Optional if the text is null or empty. */
    public Optional<String> optional(int column) throws SQLException {
        return Optional.of(text(column)).filter(text -> !text.isEmpty());
    }

    /** Reads the name of a configuration from data_id, group_id and tenant_id in columns 2 to 4. */
    public ConfigKey key() throws SQLException {
        return new ConfigKey(Namespace.of(text(4)), text(3), text(2));
    }

    /** Returns the number in a column, or 0 if it is null. */
    public long number(int column) throws SQLException {
        return result.getLong(column);
    }

    /** Reads a column that has seconds since 1970, and returns the time in milliseconds. */
    public long millis(int column) throws SQLException {
        return Math.round(result.getDouble(column) * 1000);
    }

    public byte[] bytes(int column) throws SQLException {
        byte[] bytes = Objects.requireNonNullElse(result.getBytes(column), new byte[0]);
        longest = Math.max(longest, bytes.length);
        return bytes;
    }
}
