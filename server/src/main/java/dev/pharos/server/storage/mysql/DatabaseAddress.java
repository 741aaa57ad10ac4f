package dev.pharos.server.storage.mysql;

import dev.pharos.server.storage.MysqlSettings;
import dev.pharos.server.storage.connection.ColumnZone;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Properties;

/**
 * One address of the database, with its account. Thread: any; connecting blocks.
 *
 * <p>Unless the URL decides, connections are encrypted if the server can do it, as the driver of
 * MySQL does. Connections within this machine are encrypted only if the server demands it, because
 * that triples the time of a short query.
 */
public final class DatabaseAddress {
    private static final String PLAIN = "disable";
    private static final String ENCRYPTED = "trust";

    private final DatabaseUrl url;
    private final Properties properties = new Properties();

    /** Modes of encryption to try, that which has worked last first. */
    private volatile List<String> modes;

    public DatabaseAddress(MysqlSettings.Database database) {
        this.url = DatabaseUrl.of(database.url());
        properties.putAll(url.parameters());
        properties.setProperty("allowMultiQueries", "true");
        properties.setProperty("user", database.user());
        properties.setProperty("password", database.password());
        String mode = properties.getProperty(DatabaseUrl.SSL_MODE);
        if (mode != null) {
            modes = List.of(mode);
        } else {
            modes = url.isLocal() ? List.of(PLAIN, ENCRYPTED) : List.of(ENCRYPTED, PLAIN);
        }
    }

    public Connection connect() throws SQLException {
        List<String> now = modes;
        try {
            return connect(now.getFirst());
        } catch (SQLException e) {
            if (now.size() == 1 || !isOfEncryption(e, now.getFirst())) {
                throw e;
            }
            try {
                Connection connection = connect(now.getLast());
                modes = now.reversed();
                return connection;
            } catch (SQLException _) { // the first reason is that of the preferred mode
                throw e;
            }
        }
    }

    private Connection connect(String mode) throws SQLException {
        Properties all = new Properties();
        all.putAll(properties);
        all.setProperty(DatabaseUrl.SSL_MODE, mode);
        return DriverManager.getConnection(url.url(), all);
    }

    private static boolean isOfEncryption(SQLException e, String mode) {
        return mode.equals(PLAIN)
                ? SqlFailures.mayDemandEncryption(e)
                : SqlFailures.isEncryptionMissing(e);
    }

    public ColumnZone zone() {
        return new ColumnZone(url.zone());
    }

    /** Returns the address and the name of the database, for messages. */
    public String place() {
        return url.place();
    }
}
