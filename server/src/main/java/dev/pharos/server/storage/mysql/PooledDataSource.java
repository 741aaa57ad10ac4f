package dev.pharos.server.storage.mysql;

import java.sql.Connection;
import java.sql.SQLException;
import org.mariadb.jdbc.MariaDbDataSource;

/** Source of the connections in a pool, opened in the same way as all others. */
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
