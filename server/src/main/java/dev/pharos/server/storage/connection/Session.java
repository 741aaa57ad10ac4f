package dev.pharos.server.storage.connection;

import dev.pharos.server.storage.dialect.MysqlDialect;
import dev.pharos.server.storage.dialect.SqlErrors;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A connection to the database, with helper methods for running statements. The methods block, and
 * only one thread may call them at a time.
 */
public final class Session implements AutoCloseable {
    /**
     * The number of result rows that the JDBC driver keeps in memory. It is low because one row may
     * have several megabytes. This causes no extra round trips, because the database always streams
     * the whole result.
     */
    private static final int FETCH_ROWS = 1;

    private final Connection connection;
    private final Runnable progress;
    private final ColumnZone urlZone;
    private long packetMax;

    /** Reads one row of a result. */
    public interface RowReader<T> {
        T read(ResultRow row) throws SQLException;
    }

    /** Receives one row of a result. */
    public interface RowConsumer {
        void accept(ResultRow row) throws SQLException;
    }

    /** A query with its parameters and the consumer of its rows. */
    public record Query(String sql, List<Object> values, RowConsumer consumer) {}

    /**
     * Creates a session.
     *
     * @param progress a callback that runs after each answer of the database
     */
    public Session(Connection connection, ColumnZone urlZone, Runnable progress) {
        this.urlZone = urlZone;
        this.connection = connection;
        this.progress = progress;
    }

    /** Returns the time zone that is set in the JDBC URL. */
    ColumnZone urlZone() {
        return urlZone;
    }

    /** Sets the timeout for answers of the database. It overrides the timeout in the URL. */
    public void waitAtMost(Duration time) throws SQLException {
        connection.setNetworkTimeout(Runnable::run, (int) time.toMillis());
    }

    /** Runs a statement, and returns the number of rows that it matched. */
    public int update(String sql, @Nullable Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, Arrays.asList(values));
            int count = statement.executeUpdate();
            progress.run();
            return count;
        }
    }

    /** Runs a query, and returns all its rows. */
    public <T> List<T> query(String sql, RowReader<T> reader, @Nullable Object... values)
            throws SQLException {
        List<T> rows = new ArrayList<>();
        each(sql, row -> rows.add(reader.read(row)), values);
        return rows;
    }

    /**
     * Passes the rows of a query to the consumer one by one, so that they need not all fit into
     * memory.
     */
    public void each(String sql, RowConsumer consumer, @Nullable Object... values)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setFetchSize(FETCH_ROWS);
            bind(statement, Arrays.asList(values));
            try (ResultSet found = statement.executeQuery()) {
                progress.run();
                while (found.next()) {
                    consumer.accept(new ResultRow(found));
                    progress.run();
                }
            }
        }
    }

    /**
     * Runs several queries in one round trip, and passes the rows of each query to its consumer.
     */
    public void queryTogether(List<Query> queries) throws SQLException {
        String together = queries.stream().map(Query::sql).collect(Collectors.joining(";"));
        try (PreparedStatement statement = connection.prepareStatement(together)) {
            bind(statement, queries.stream().flatMap(query -> query.values().stream()).toList());
            statement.execute();
            for (Query query : queries) {
                try (ResultSet found = statement.getResultSet()) {
                    while (found.next()) {
                        query.consumer().accept(new ResultRow(found));
                    }
                }
                statement.getMoreResults();
            }
        }
        progress.run();
    }

    /**
     * Sends several statements in one round trip. Returns the columns of the first row of the last
     * SELECT, as numbers. Returns an empty list if there is no SELECT.
     */
    public List<Long> send(List<WriteBatch.Statement> statements) throws SQLException {
        String together =
                statements.stream().map(WriteBatch.Statement::sql).collect(Collectors.joining(";"));
        List<@Nullable Object> values = new ArrayList<>();
        statements.forEach(one -> values.addAll(one.values()));
        List<Long> selected = new ArrayList<>();
        try (PreparedStatement statement = connection.prepareStatement(together)) {
            bind(statement, values);
            boolean hasRows = statement.execute();
            while (hasRows || statement.getUpdateCount() != -1) {
                if (hasRows) {
                    selected = numbers(statement);
                }
                hasRows = statement.getMoreResults();
            }
        }
        progress.run();
        return selected;
    }

    private static List<Long> numbers(PreparedStatement statement) throws SQLException {
        List<Long> numbers = new ArrayList<>();
        try (ResultSet found = statement.getResultSet()) {
            found.next();
            for (int i = 1; i <= found.getMetaData().getColumnCount(); i++) {
                numbers.add(found.getLong(i));
            }
        }
        return numbers;
    }

    /** Returns the size in bytes of the largest statement that the database accepts. */
    long packetMax() throws SQLException {
        if (packetMax == 0) {
            packetMax = number(MysqlDialect.PACKET_MAX);
        }
        return packetMax;
    }

    public void commit() throws SQLException {
        connection.commit();
        progress.run();
    }

    public void rollback() throws SQLException {
        connection.rollback();
        progress.run();
    }

    /** Closes the connection without waiting for the database. */
    @Override
    public void close() {
        try {
            connection.abort(Runnable::run);
        } catch (SQLException _) { // The connection is already closed.
        }
    }

    private static void bind(PreparedStatement statement, List<? extends @Nullable Object> values)
            throws SQLException {
        int place = 1;
        for (Object value : values) {
            if (value instanceof byte[] bytes) {
                statement.setBytes(place++, bytes);
            } else {
                statement.setObject(place++, value);
            }
        }
    }

    /**
     * Returns the number in the first column of the first row, or empty if the query finds no row.
     */
    public Optional<Long> findNumber(String sql, @Nullable Object... values) throws SQLException {
        return query(sql, row -> row.number(1), values).stream().findFirst();
    }

    /** Returns the number in the first column of the first row. The query must find a row. */
    public long number(String sql, @Nullable Object... values) throws SQLException {
        return findNumber(sql, values).orElseThrow();
    }

    public boolean hasRows(String sql) throws SQLException {
        return findNumber(sql).isPresent();
    }

    /**
     * Takes a named lock, which is held until the session ends. Returns false if another session on
     * this database holds the lock.
     */
    public boolean tryLock(String name) throws SQLException {
        return number(MysqlDialect.TRY_LOCK, name) == 1;
    }

    /** Returns false if the server is set to read-only. */
    public boolean isWritable() throws SQLException {
        return number("SELECT " + MysqlDialect.IS_WRITABLE) != 0;
    }

    /**
     * Fails if the server is read-only. This check is needed because MySQL lets an administrator
     * account write to a read-only replica, and the master would never receive such a write.
     */
    public void requireWritable() throws SQLException {
        if (!isWritable()) {
            throw SqlErrors.readOnly();
        }
    }
}
