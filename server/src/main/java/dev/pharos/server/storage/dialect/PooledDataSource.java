package dev.pharos.server.storage.dialect;

import java.sql.Connection;
import java.sql.SQLException;
import org.mariadb.jdbc.MariaDbDataSource;

/** Opens connections for the pool, in the same way as all other connections to the database. */
public final class PooledDataSource extends MariaDbDataSource {
    private final MysqlAddress address;

    public PooledDataSource(MysqlAddress address) {
        this.address = address;
    }

    @Override
    public Connection getConnection() throws SQLException {
        return address.connect();
    }
}
