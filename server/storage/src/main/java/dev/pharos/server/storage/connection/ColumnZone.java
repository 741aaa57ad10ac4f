package dev.pharos.server.storage.connection;

import dev.pharos.server.storage.dialect.Dialect;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;

/**
 * The time zone in which a {@code datetime} column is interpreted. The column itself stores no
 * zone.
 *
 * <p>If this zone differs from the database's zone, times are converted in Java. SQL cannot be used
 * for that, because many database servers do not know the names of time zones.
 *
 * @param zone the zone, or empty for the database's zone
 */
public record ColumnZone(Dialect dialect, Optional<ZoneId> zone) {

    private static final DateTimeFormatter TEXT =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

    public static ColumnZone ofDatabase(Dialect dialect) {
        return new ColumnZone(dialect, Optional.empty());
    }

    /** Returns the SQL expression that selects a column in the form that {@link #millis} reads. */
    public String select(String column) {
        return zone.isEmpty() ? dialect.seconds(column) : dialect.secondsInUtc(column);
    }

    /**
     * Reads a time from a column that was selected with {@link #select}. Returns milliseconds since
     * 1970, or 0 if the column is null.
     */
    public long millis(ResultRow row, int column) throws SQLException {
        long millis = row.millis(column);
        if (zone.isEmpty() || millis <= 0) {
            return Math.max(millis, 0);
        }
        return LocalDateTime.ofEpochSecond(millis / 1000, 0, ZoneOffset.UTC)
                .atZone(zone.get())
                .toInstant()
                .toEpochMilli();
    }

    /** Returns how far the zone is ahead of UTC at a time. */
    public long offsetSeconds(Session session, long millis) throws SQLException {
        if (zone.isPresent()) {
            return zone.get().getRules().getOffset(Instant.ofEpochMilli(millis)).getTotalSeconds();
        }
        long seconds = millis / 1000;
        String sql = "SELECT " + dialect.secondsInUtc(dialect.timeOfSeconds());
        return session.query(sql, row -> row.millis(1), seconds).getFirst() / 1000 - seconds;
    }

    /** Returns the SQL placeholder for a time. Bind the result of {@link #value} to it. */
    public String place() {
        return zone.isEmpty() ? dialect.timeOfSeconds() : "?";
    }

    public Object value(long millis) {
        return zone.isEmpty()
                ? (Object) (millis / 1000)
                : TEXT.format(Instant.ofEpochMilli(millis).atZone(zone.get()));
    }
}
