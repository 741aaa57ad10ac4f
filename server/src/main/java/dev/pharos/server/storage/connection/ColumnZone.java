package dev.pharos.server.storage.connection;

import dev.pharos.server.storage.mysql.MysqlSql;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;

/**
 * Time zone of a {@code datetime} column, which stores none. Times of another zone than the
 * database's are converted here, because many servers know no zones by name.
 *
 * @param zone absent: that of the database
 */
public record ColumnZone(Optional<ZoneId> zone) {
    public static final ColumnZone OF_DATABASE = new ColumnZone(Optional.empty());

    private static final DateTimeFormatter TEXT =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

    /** Returns the expression that selects a column for {@link #millis}. */
    public String select(String column) {
        return zone.isEmpty() ? MysqlSql.seconds(column) : MysqlSql.secondsInUtc(column);
    }

    /** Returns a selected time; 0 if there is none. Unit: milliseconds since 1970. */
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

    /** Returns the expression that stands for a time, whose parameter is {@link #value}. */
    public String place() {
        return zone.isEmpty() ? MysqlSql.TIME_OF_SECONDS : "?";
    }

    public Object value(long millis) {
        return zone.isEmpty()
                ? (Object) (millis / 1000)
                : TEXT.format(Instant.ofEpochMilli(millis).atZone(zone.get()));
    }
}
