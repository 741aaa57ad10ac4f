package dev.pharos.server.storage.connection;

import dev.pharos.core.model.Fault;
import dev.pharos.server.spi.store.ClusterStore;
import dev.pharos.server.storage.StorageSettings;
import dev.pharos.server.storage.mysql.MysqlAddress;
import dev.pharos.server.storage.mysql.MysqlSql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Opens connections to the database. If it has several addresses, the next one is tried after a
 * failure. Thread: any; blocks.
 */
public final class Connector {

    private final List<MysqlAddress> addresses;
    private final ClusterStore cluster;
    private volatile int current;

    public Connector(List<StorageSettings.Database> databases) {
        this(databases, ClusterStore.STANDALONE);
    }

    /** Creates a connector that refuses to connect unless the database is the cluster's store. */
    public Connector(List<StorageSettings.Database> databases, ClusterStore cluster) {
        this.cluster = cluster;
        this.addresses = databases.stream().map(MysqlAddress::new).toList();
    }

    public Session open() throws SQLException {
        return open(() -> {});
    }

    /** Opens a connection with a transaction, which calls {@code progress} after each answer. */
    public Session open(Runnable progress) throws SQLException {
        Optional<Fault.Unavailable> refusal = cluster.refusal();
        if (refusal.isPresent()) {
            throw new ReloadRefusedException(refusal.get().message(), refusal.get().remedy());
        }
        MysqlAddress address = addresses.get(current);
        Connection connection = address.connect();
        Session session = new Session(connection, new ColumnZone(address.zone()), progress);
        try {
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            connection.setAutoCommit(false);
            session.update(MysqlSql.SET_UP_SESSION);
        } catch (SQLException e) {
            session.close();
            throw e;
        }
        return session;
    }

    public int size() {
        return addresses.size();
    }

    /** Returns the position of the present address in the settings. */
    public int index() {
        return current;
    }

    public boolean hasOthers() {
        return addresses.size() > 1;
    }

    /** Uses the present address of another connector from now on. */
    public void follow(Connector other) {
        current = other.current;
    }

    /** Uses the next address from now on. */
    public void next() {
        current = (current + 1) % addresses.size();
    }

    /** Returns the present address, for messages. */
    public String place() {
        return addresses.get(current).place();
    }
}
