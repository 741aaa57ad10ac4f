package dev.pharos.server.storage.connection;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;

/** The current row of a query result. Columns are numbered from 1. */
public record ResultRow(ResultSet result) {
    /** Returns the text of a column, or an empty string if it is null. */
    public String text(int column) throws SQLException {
        String text = result.getString(column);
        return text == null ? "" : text;
    }

    /** Returns the text of a column, or an empty Optional if the text is null or empty. */
    public Optional<String> optional(int column) throws SQLException {
        return Optional.of(text(column)).filter(text -> !text.isEmpty());
    }

    /** Returns the number in a column, or 0 if it is null. */
    public long number(int column) throws SQLException {
        return result.getLong(column);
    }

    /**
     * Reads a column that was selected with {@code UNIX_TIMESTAMP}, and returns the time in
     * milliseconds.
     */
    public long millis(int column) throws SQLException {
        return Math.round(result.getDouble(column) * 1000);
    }

    public byte[] bytes(int column) throws SQLException {
        byte[] bytes = result.getBytes(column);
        return bytes == null ? new byte[0] : bytes;
    }
}
