package dev.pharos.server.storage.connection;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.store.ClusterStore;
import dev.pharos.server.storage.StorageSettings;
import dev.pharos.server.storage.dialect.DatabaseAddress;
import dev.pharos.server.storage.dialect.ServerUrls;
import dev.pharos.server.storage.dialect.SessionOption;
import dev.pharos.server.storage.dialect.SqlErrors;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Opens connections to one of the addresses of the database. Thread-safe. Opening a connection
 * blocks.
 */
public final class Connector {

    private final List<DatabaseAddress> addresses;
    private final ClusterStore cluster;
    private final Admission admission;
    private volatile int current;

    /** Checks a new connection, and fails if it must not be used. */
    public interface Admission {
        void check(Session session) throws SQLException;
    }

    public Connector(List<StorageSettings.Database> databases) {
        this(databases, ClusterStore.STANDALONE, _ -> {});
    }

    /**
     * Creates a connector that refuses to connect if the rest of the cluster stores its
     * configurations somewhere else.
     */
    public Connector(
            List<StorageSettings.Database> databases, ClusterStore cluster, Admission admission) {
        this.cluster = cluster;
        this.admission = admission;
        this.addresses = ServerUrls.split(databases).stream().map(DatabaseAddress::of).toList();
    }

    public Session open() throws SQLException {
        return open(current, Session.Progress.NONE);
    }

    /**
     * Opens a connection with auto-commit turned off. The session reports its waits to {@code
     * progress}.
     */
    public Session open(int index, Session.Progress progress) throws SQLException {
        requireClusterStore(cluster);
        DatabaseAddress address = addresses.get(index);
        Connection connection = address.opener().connect();
        return new Session(connection, address, progress)
                .closeOnFailure(
                        session -> {
                            connection.setAutoCommit(false);
                            session.set(SessionOption.REPEATABLE_READ);
                            session.set(SessionOption.SHORT_TIMEOUTS);
                            if (session.hasRows(session.dialect().findGalera())) {
                                session.set(SessionOption.CURRENT_READS);
                            }
                            admission.check(session);
                            return session;
                        });
    }

    /** Fails if the rest of the cluster stores its configurations somewhere else. */
    public static void requireClusterStore(ClusterStore cluster) throws ReloadRefusedException {
        Optional<Fault.Unavailable> refusal = cluster.refusal();
        if (refusal.isPresent()) {
            throw new ReloadRefusedException(refusal.get().phrase(), refusal.get().remedy());
        }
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

    /** Switches to the address with this index. */
    public void use(int index) {
        current = index;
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
        return place(current);
    }

    public String place(int index) {
        return addresses.get(index).place();
    }
}
