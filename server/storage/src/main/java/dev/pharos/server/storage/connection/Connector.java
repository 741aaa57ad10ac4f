package dev.pharos.server.storage.connection;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.store.ClusterStore;
import dev.pharos.server.storage.StorageSettings;
import dev.pharos.server.storage.dialect.DatabaseAddress;
import dev.pharos.server.storage.dialect.SessionOption;
import dev.pharos.server.storage.dialect.SqlErrors;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Opens connections to the database. If the database has several addresses, the caller can switch
 * to the next address after a failure. Thread-safe. Opening a connection blocks.
 */
public final class Connector {

    private final List<DatabaseAddress> addresses;
    private final ClusterStore cluster;
    private volatile int current;

    public Connector(List<StorageSettings.Database> databases) {
        this(databases, ClusterStore.STANDALONE);
    }

    /**
     * Creates a connector that refuses to connect if the rest of the cluster stores its
     * configurations somewhere else.
     */
    public Connector(List<StorageSettings.Database> databases, ClusterStore cluster) {
        this.cluster = cluster;
        this.addresses = databases.stream().map(DatabaseAddress::of).toList();
    }

    public Session open() throws SQLException {
        return open(Session.Progress.NONE);
    }

    /**
     * Opens a connection with auto-commit turned off. The session reports its waits to {@code
     * progress}.
     */
    public Session open(Session.Progress progress) throws SQLException {
        Optional<Fault.Unavailable> refusal = cluster.refusal();
        if (refusal.isPresent()) {
            throw new ReloadRefusedException(refusal.get().phrase(), refusal.get().remedy());
        }
        DatabaseAddress address = addresses.get(current);
        Connection connection = address.opener().connect();
        return new Session(connection, address, progress)
                .closeOnFailure(
                        session -> {
                            connection.setAutoCommit(false);
                            session.set(SessionOption.REPEATABLE_READ);
                            session.set(SessionOption.SHORT_TIMEOUTS);
                            return session;
                        });
    }

    public int size() {
        return addresses.size();
    }

    /** Returns the index of the current address in the settings. */
    public int index() {
        return current;
    }

    public boolean hasOthers() {
        return addresses.size() > 1;
    }

    /** Switches to the address that another connector currently uses. */
    public void follow(Connector other) {
        current = other.current;
    }

    /** Switches to the next address. */
    public void next() {
        current = (current + 1) % addresses.size();
    }

    /** Returns the error for a caller whose statement has failed. */
    public FaultException unavailable(SQLException failure, Phrase remedy) {
        return FaultException.unavailable(
                new Phrase("the database {place} reports an error: {message}")
                        .with("place", place())
                        .with("message", SqlErrors.phrase(failure)),
                remedy);
    }

    /** Returns the current address, for use in messages. */
    public String place() {
        return addresses.get(current).place();
    }
}
