package dev.pharos.server.storage.dialect;

import dev.pharos.server.storage.StorageSettings;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/**
 * One address of the database, with the account for it. Thread-safe.
 *
 * @param place the address and the name of the database, for messages
 * @param selectSchema the statements with which each transaction selects the schema that the URL
 *     names
 * @param zone the time zone that the URL names, or empty if the zone of the session applies
 * @param ignored the parameters of the URL that Pharos ignores
 */
public record DatabaseAddress(
        Dialect dialect,
        String place,
        List<String> selectSchema,
        Optional<ZoneId> zone,
        List<String> ignored,
        Opener opener) {
    /** Opens a connection. Blocks the caller. */
    public interface Opener {
        Connection connect() throws SQLException;
    }

    /**
     * Chooses the kind of database by the URL. Throws {@code IllegalArgumentException} if the URL
     * is invalid.
     */
    public static DatabaseAddress of(StorageSettings.Database database) {
        return database.url().strip().startsWith(PostgresqlAddress.PREFIX)
                ? new PostgresqlAddress(database).address()
                : new MysqlAddress(database).address();
    }
}
