package dev.pharos.server.storage.dialect;

import java.sql.Connection;
import java.sql.SQLException;
import org.mariadb.jdbc.MariaDbDataSource;

/**
 * Opens connections for the pool, in the same way as all other connections to the database. The
 * superclass supplies only the other methods of {@code DataSource}, so this class also serves
 * PostgreSQL.
 */
public final class PooledDataSource extends MariaDbDataSource {
    private final DatabaseAddress address;

    public PooledDataSource(DatabaseAddress address) {
        this.address = address;
    }

    @Override
    public Connection getConnection() throws SQLException {
        return address.opener().connect();
    }
}
