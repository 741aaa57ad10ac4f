package dev.pharos.server.storage.tables;

import com.zaxxer.hikari.HikariDataSource;
import dev.pharos.core.config.ConfigState.HistoryChange;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.store.HistoryArchive;
import dev.pharos.server.storage.DatabaseHistory;
import dev.pharos.server.storage.StorageSettings;
import dev.pharos.server.storage.connection.PoolSettings;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.dialect.DatabaseAddress;
import dev.pharos.server.storage.dialect.ServerUrls;
import dev.pharos.server.storage.dialect.SqlErrors;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads the contents of former versions of configurations from the database, on demand. All other
 * configuration data is served from memory.
 */
public final class DatabaseHistoryStore implements DatabaseHistory, HistoryArchive {
    /** Ends the wait for a login even if the URL turns off the timeouts of the driver. */
    private static final int POOL_TIMEOUTS_MAX = 10;

    private final StorageSettings settings;
    private final List<StorageSettings.Database> databases;
    private final List<DatabaseAddress> addresses;
    private final UnaryOperator<Fault> named;
    private final Map<Integer, HikariDataSource> pools = new ConcurrentHashMap<>();
    private volatile int current;
    private volatile Supplier<Optional<FindingKind>> outages = Optional::empty;
    private volatile Runnable scan = () -> {};
    private @Nullable HistoryTable table;

    /**
     * Creates the reader.
     *
     * @param named a function that adds this node's address to error messages
     */
    public DatabaseHistoryStore(StorageSettings settings, UnaryOperator<Fault> named) {
        this.named = named;
        this.databases = ServerUrls.split(settings.databases());
        this.addresses = databases.stream().map(DatabaseAddress::of).toList();
        this.settings = settings;
    }

    /**
     * Does nothing, because the transaction that made the change has already written the history
     * rows.
     */
    @Override
    public void save(HistoryChange change) {}

    @Override
    public Optional<HistoryRow.Body> load(long number) {
        return read(session -> table(session).body(session, number));
    }

    @Override
    public void forEach(long first, BiConsumer<Long, HistoryRow.Body> consumer) {
        read(
                session -> {
                    table(session).bodies(session, first, consumer);
                    return first;
                });
    }

    @Override
    public Optional<HistoryArchive> archive() {
        return Optional.of(this);
    }

    @Override
    public void scan(ConfigKey key, Consumer<HistoryRow> consumer) {
        read(
                session -> {
                    table(session).scan(session, key, consumer);
                    return key;
                });
    }

    @Override
    public void scan(Namespace namespace, Consumer<HistoryRow> consumer) {
        read(
                session -> {
                    table(session).scan(session, namespace, consumer);
                    return namespace;
                });
    }

    @Override
    public void scan(long firstMillis, long lastMillis, Consumer<HistoryRow> consumer) {
        read(
                session -> {
                    table(session).scan(session, firstMillis, lastMillis, consumer);
                    return firstMillis;
                });
    }

    @Override
    public Optional<HistoryRow> row(long number) {
        return read(session -> table(session).row(session, number));
    }

    @Override
    public boolean hasRowBefore(long number, long millis) {
        return read(session -> table(session).hasRowBefore(session, number, millis));
    }

    @Override
    public boolean isAmbiguous(long millis) {
        return read(session -> table(session).isAmbiguous(session, millis));
    }

    @Override
    public boolean recordsGrays() {
        return read(session -> table(session).recordsGrays());
    }

    @Override
    public List<Span> spans() {
        return read(session -> table(session).spans(session));
    }

    @Override
    public Map<Long, HistoryRow.Body> smallBodies(List<Long> numbers) {
        return read(session -> table(session).smallBodies(session, numbers));
    }

    @Override
    public Optional<FindingKind> outage() {
        return outages.get();
    }

    @Override
    public void recordOutsideChanges() {
        scan.run();
    }

    @Override
    public void setScan(Runnable scan) {
        this.scan = scan;
    }

    @Override
    public void setOutages(Supplier<Optional<FindingKind>> outages) {
        this.outages = outages;
    }

    private <T> T read(Session.Task<T> query) {
        // Uses only the node's server. Another server can have other versions under the same
        // numbers.
        try (Connection connection = borrow(pool(current))) {
            // Do not close this Session, because that would abort the pooled connection.
            Session session =
                    new Session(connection, addresses.get(current), Session.Progress.NONE);
            // PostgreSQL needs a transaction to select the schema and to stream a result.
            // The pool rolls that transaction back.
            connection.setAutoCommit(session.dialect().keepsSettings());
            return query.run(session);
        } catch (SQLException e) {
            Phrase cause =
                    new Phrase("the database cannot be read: {message}")
                            .with("message", SqlErrors.phrase(e));
            Phrase remedy =
                    new Phrase("former versions are stored only in the database; try again later");
            throw new FaultException(named.apply(new Fault.Unavailable(cause, remedy)));
        }
    }

    /**
     * Takes a connection from the pool. Fails if the driver reports an error, or if all connections
     * stay in use.
     *
     * <p>The pool logs in on its own thread, and its timeout also runs during that login and during
     * a pause of this process. So that timeout alone does not mean that the database has failed.
     * This method waits for the result of the login, which has the same timeouts as the node's
     * other connections.
     */
    private static Connection borrow(HikariDataSource pool) throws SQLException {
        for (int timeouts = 1; ; timeouts++) {
            try {
                return pool.getConnection();
            } catch (SQLTransientConnectionException e) {
                // A pause of the machine also makes the socket of a login time out. The pool then
                // starts another login, whose result decides.
                boolean hasFailed = e.getCause() != null && (timeouts > 1 || !isSocketTimeout(e));
                boolean isLoggingIn =
                        !hasFailed
                                && pool.getHikariPoolMXBean().getActiveConnections()
                                        < pool.getMaximumPoolSize();
                if (!isLoggingIn || timeouts == POOL_TIMEOUTS_MAX) {
                    throw e;
                }
            }
        }
    }

    private static boolean isSocketTimeout(Throwable failure) {
        Throwable cause = failure.getCause();
        return failure instanceof SocketTimeoutException
                || (cause != null && isSocketTimeout(cause));
    }

    @Override
    public void reconnect(int address) {
        current = address;
        pools.values().forEach(pool -> pool.getHikariPoolMXBean().softEvictConnections());
    }

    private synchronized HikariDataSource pool(int address) {
        return pools.computeIfAbsent(
                address,
                _ -> new HikariDataSource(PoolSettings.of(settings, databases.get(address))));
    }

    private synchronized HistoryTable table(Session session) throws SQLException {
        if (table == null) {
            table = new HistoryTable(TableColumns.read(session));
        }
        return table;
    }

    @Override
    public synchronized void close() {
        pools.values().forEach(HikariDataSource::close);
    }
}
