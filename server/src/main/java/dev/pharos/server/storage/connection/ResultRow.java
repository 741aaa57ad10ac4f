package dev.pharos.server.storage.connection;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;

/** Row of a result; columns are counted from 1. */
public record ResultRow(ResultSet result) {
    /** Returns a text; null as an empty one. */
    public String text(int column) throws SQLException {
        String text = result.getString(column);
        return text == null ? "" : text;
    }

    /** Returns a text; absent if it is null or empty. */
    public Optional<String> optional(int column) throws SQLException {
        return Optional.of(text(column)).filter(text -> !text.isEmpty());
    }

    /** Returns a number; null as 0. */
    public long number(int column) throws SQLException {
        return result.getLong(column);
    }

    /** Returns a time that was selected as {@code UNIX_TIMESTAMP}. Unit: milliseconds. */
    public long millis(int column) throws SQLException {
        return Math.round(result.getDouble(column) * 1000);
    }

    public byte[] bytes(int column) throws SQLException {
        byte[] bytes = result.getBytes(column);
        return bytes == null ? new byte[0] : bytes;
    }
}
