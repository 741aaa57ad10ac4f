package dev.pharos.server.storage.connection;

import dev.pharos.core.model.Fault;
import dev.pharos.server.spi.store.ClusterStore;
import dev.pharos.server.storage.MysqlSettings;
import dev.pharos.server.storage.mysql.DatabaseAddress;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Opens connections to the database. If it has several addresses, the next one is tried after a
 * failure. Thread: any; blocks.
 */
public final class Connector {
    /**
     * A text that does not fit is an error instead of being cut. A lock that a frozen node holds is
     * released soon, because the database closes its connection.
     */
    private static final String SESSION =
            "SET SESSION sql_mode = 'STRICT_TRANS_TABLES,NO_ENGINE_SUBSTITUTION',"
                    + " innodb_lock_wait_timeout = 2, lock_wait_timeout = 2, wait_timeout = 5";

    private final List<DatabaseAddress> addresses;
    private final ClusterStore cluster;
    private volatile int current;

    public Connector(List<MysqlSettings.Database> databases) {
        this(databases, ClusterStore.STANDALONE);
    }

    /** Creates a connector that refuses to connect unless the database is the cluster's store. */
    public Connector(List<MysqlSettings.Database> databases, ClusterStore cluster) {
        this.cluster = cluster;
        this.addresses = databases.stream().map(DatabaseAddress::new).toList();
    }

    /** Opens a connection with a transaction, which calls {@code progress} after each answer. */
    public Session open(Runnable progress) throws SQLException {
        Optional<Fault.Unavailable> refusal = cluster.refusal();
        if (refusal.isPresent()) {
            throw new ReloadRefusedException(refusal.get().message(), refusal.get().remedy());
        }
        DatabaseAddress address = addresses.get(current);
        Connection connection = address.connect();
        Session session = new Session(connection, address.zone(), progress);
        try {
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            connection.setAutoCommit(false);
            session.update(SESSION);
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
