package dev.pharos.server.storage.connection;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.storage.dialect.DatabaseAddress;
import dev.pharos.server.storage.dialect.Dialect;
import dev.pharos.server.storage.dialect.SessionOption;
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
     * The number of rows that the driver fetches first. It is low because one row may have several
     * megabytes.
     */
    private static final int FIRST_ROWS = 8;

    /**
     * The maximum number of rows in one fetch, if the next rows may be much larger than the
     * previous rows.
     */
    private static final int LARGE_ROWS_MAX = 24;

    /** The approximate size of the rows that the driver fetches at once after the first rows. */
    private static final int FETCH_BYTES = 4 << 20;

    /**
     * Queries with more parameters than this are sent one by one. Otherwise both socket buffers
     * could fill, and the node and PostgreSQL would deadlock.
     */
    private static final int TOGETHER_VALUES_MAX = 1_000;

    /** The slowest transfer that the timeout of a large statement allows for: 1 MB a second. */
    private static final int BYTES_PER_MILLI = 1_000;

    private final Connection connection;
    private final DatabaseAddress address;
    private final Dialect dialect;
    private final Progress progress;

    /** The statements with which every transaction begins. */
    private final List<String> preamble;

    /**
     * The statements that are sent in front of the next statement, in the same round trip. They
     * return no rows.
     */
    private final List<String> pending;

    private long packetMax;

    /** Whether the current transaction fails at once on a locked row. */
    private boolean isImpatient;

    /** Learns when the session waits for the database. All other time is spent on this node. */
    public interface Progress {
        Progress NONE = new Progress() {};

        /** Reports that a wait begins. Sending the request may take the time {@code transfer}. */
        default void sends(Duration transfer) {}

        /** Reports that the wait has ended with a result. */
        default void answered() {}
    }

    /** Runs some statements. */
    public interface Work {
        void run() throws SQLException;
    }

    /** Runs some statements, and returns a result. */
    public interface Task<T> {
        T run(Session session) throws SQLException;
    }

    /** Reads one row of a result. */
    public interface RowReader<T> {
        T read(ResultRow row) throws SQLException;
    }

    /** Receives one row of a result. */
    public interface RowConsumer {
        void accept(ResultRow row) throws SQLException;
    }

    /**
     * A query with its parameters and the consumer of its rows. It may be a statement without rows.
     */
    public record Query(String sql, List<Object> values, RowConsumer consumer) {}

    public Session(Connection connection, DatabaseAddress address, Progress progress) {
        this.address = address;
        this.dialect = address.dialect();
        this.preamble = new ArrayList<>(address.selectSchema());
        this.pending = new ArrayList<>(preamble);
        this.connection = connection;
        this.progress = progress;
    }

    /** Returns the time zone that is set in the JDBC URL. */
    ColumnZone urlZone() {
        return new ColumnZone(dialect, address.zone());
    }

    public Dialect dialect() {
        return dialect;
    }

    /**
     * Returns the statements with which an administrator creates tables for this session's account.
     */
    public List<String> forAdministrator(List<String> creation, String tables) throws SQLException {
        List<String> all = new ArrayList<>();
        address.selectSchema().forEach(select -> all.add(select.replace("SET LOCAL", "SET")));
        all.addAll(creation);
        all.addAll(dialect.grant(tables, connection.getMetaData().getUserName()));
        return all;
    }

    /** Rolls back the current transaction, and sets an option for all later transactions. */
    public void set(SessionOption option) throws SQLException {
        for (String statement : dialect.set(option)) {
            if (dialect.keepsSettings()) {
                update(statement);
            } else {
                preamble.add(statement);
            }
        }
        rollback();
    }

    /**
     * Runs SQL after the pending statements. The current result of the returned statement is the
     * first result of {@code sql}.
     */
    private PreparedStatement execute(
            String sql, List<? extends @Nullable Object> values, int fetchRows)
            throws SQLException {
        return execute(sql, values, fetchRows, Duration.ZERO);
    }

    private PreparedStatement execute(
            String sql, List<? extends @Nullable Object> values, int fetchRows, Duration transfer)
            throws SQLException {
        int skipped = pending.size();
        PreparedStatement statement =
                connection.prepareStatement(
                        skipped == 0 ? sql : String.join(";", pending) + ";" + sql);
        try {
            statement.setFetchSize(fetchRows);
            bind(statement, values);
            pending.clear();
            progress.sends(transfer);
            statement.execute();
            for (int i = 0; i < skipped; i++) {
                statement.getMoreResults();
            }
        } catch (SQLException e) {
            try (statement) {
                throw e;
            }
        }
        progress.answered();
        return statement;
    }

    /** Sets the timeout for answers of the database. It overrides the timeout in the URL. */
    public void waitAtMost(Duration time) throws SQLException {
        connection.setNetworkTimeout(Runnable::run, (int) time.toMillis());
    }

    /** Runs a task during which the timeout for answers of the database is longer. */
    public <T> T withExtraTime(Duration extra, Task<T> task) throws SQLException {
        int usual = connection.getNetworkTimeout();
        waitAtMost(usual == 0 ? Duration.ZERO : extra.plusMillis(usual));
        try {
            return task.run(this);
        } finally {
            if (!connection.isClosed()) {
                waitAtMost(Duration.ofMillis(usual));
            }
        }
    }

    /** Returns the longest time that a healthy network needs for this many bytes. */
    private static Duration transferTime(long bytes) {
        return Duration.ofMillis(bytes / BYTES_PER_MILLI);
    }

    /** Runs a statement, and returns the number of rows that it matched. */
    public int update(String sql, @Nullable Object... values) throws SQLException {
        try (PreparedStatement statement = execute(sql, Arrays.asList(values), 0)) {
            return statement.getUpdateCount();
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
        stream(sql, Math.min(LARGE_ROWS_MAX, dialect.fetchRowsMax()), consumer, values);
    }

    /** Like {@link #each}, but needs fewer round trips. Use it only for rows without contents. */
    public void eachSmall(String sql, RowConsumer consumer, @Nullable Object... values)
            throws SQLException {
        stream(sql, dialect.fetchRowsMax(), consumer, values);
    }

    private void stream(String sql, int rowsMax, RowConsumer consumer, @Nullable Object... values)
            throws SQLException {
        try (PreparedStatement statement =
                        execute(sql, Arrays.asList(values), Math.min(FIRST_ROWS, rowsMax));
                ResultSet found = statement.getResultSet()) {
            ResultRow row = new ResultRow(found);
            while (found != null && next(found)) {
                consumer.accept(row);
                found.setFetchSize(Math.clamp(FETCH_BYTES / (row.longest() + 1), 1, rowsMax));
            }
        }
    }

    private boolean next(ResultSet rows) throws SQLException {
        progress.sends(Duration.ZERO);
        boolean hasRow = rows.next();
        progress.answered();
        return hasRow;
    }

    /**
     * Runs several queries in one round trip, and passes the rows of each query to its consumer.
     */
    public void queryTogether(List<Query> queries) throws SQLException {
        List<Object> values = queries.stream().flatMap(query -> query.values().stream()).toList();
        if (values.size() > TOGETHER_VALUES_MAX) {
            for (Query query : queries) {
                each(query.sql(), query.consumer(), query.values().toArray());
            }
            return;
        }
        String together = queries.stream().map(Query::sql).collect(Collectors.joining(";"));
        try (PreparedStatement statement = execute(together, values, 0)) {
            for (Query query : queries) {
                try (ResultSet found = statement.getResultSet()) {
                    while (found != null && found.next()) {
                        query.consumer().accept(new ResultRow(found));
                    }
                }
                statement.getMoreResults();
            }
        }
    }

    /**
     * Sends several statements in one round trip. Returns the columns of the first row of the last
     * SELECT. Returns an empty list if there is no SELECT.
     */
    public List<String> send(List<WriteBatch.Statement> statements) throws SQLException {
        String together =
                statements.stream().map(WriteBatch.Statement::sql).collect(Collectors.joining(";"));
        List<@Nullable Object> values = new ArrayList<>();
        statements.forEach(one -> values.addAll(one.values()));
        Duration transfer = transferTime(WriteBatch.bytes(values));
        // The driver starts the timeout while the statement is still being transferred.
        return withExtraTime(transfer, _ -> lastSelected(execute(together, values, 0, transfer)));
    }

    private static List<String> lastSelected(PreparedStatement statement) throws SQLException {
        List<String> selected = List.of();
        try (statement) {
            do {
                if (statement.getUpdateCount() == -1) {
                    selected = firstRow(statement);
                }
            } while (statement.getMoreResults() || statement.getUpdateCount() != -1);
        }
        return selected;
    }

    private static List<String> firstRow(PreparedStatement statement) throws SQLException {
        List<String> texts = new ArrayList<>();
        try (ResultSet found = statement.getResultSet()) {
            found.next();
            for (int i = 1; i <= found.getMetaData().getColumnCount(); i++) {
                texts.add(found.getString(i));
            }
        }
        return texts;
    }

    /** Returns the size in bytes of the largest statement that the database accepts. */
    long packetMax() throws SQLException {
        if (packetMax == 0) {
            packetMax = number(dialect.packetMax());
        }
        return packetMax;
    }

    public void commit() throws SQLException {
        progress.sends(Duration.ZERO);
        connection.commit();
        resumeWaiting();
        transactionEnded();
    }

    public void rollback() throws SQLException {
        progress.sends(Duration.ZERO);
        connection.rollback();
        resumeWaiting();
        transactionEnded();
    }

    /**
     * Returns a statement after which the transaction fails on a locked row instead of waiting. The
     * caller must run it.
     */
    public Query stopWaitingForRows() {
        isImpatient = true;
        return new Query(dialect.stopWaitingForRows(), List.of(), _ -> {});
    }

    /** Returns the clause with which a query locks its rows. */
    public String forUpdate() {
        return " FOR UPDATE" + (isImpatient ? dialect.noWait() : "");
    }

    /** Returns the statement that must run at the end of this transaction, if there is one. */
    Optional<String> epilogue() {
        return dialect.resumeWaitingForRows().filter(_ -> isImpatient);
    }

    private void resumeWaiting() throws SQLException {
        if (epilogue().isPresent()) {
            update(epilogue().get());
        }
    }

    /** Prepares the next transaction. */
    void transactionEnded() {
        isImpatient = false;
        pending.clear();
        pending.addAll(preamble);
        progress.answered();
    }

    /**
     * Runs statements, and undoes only these statements if one of them fails. Without a savepoint,
     * PostgreSQL would refuse the rest of the transaction.
     */
    public void withSavepoint(Work work) throws SQLException {
        update("SAVEPOINT attempt");
        try {
            work.run();
        } catch (SQLException e) {
            if (!SqlErrors.isOfConnection(e) && !SqlErrors.CONFLICT.match(e)) {
                update("ROLLBACK TO SAVEPOINT attempt");
            }
            throw e;
        }
        update("RELEASE SAVEPOINT attempt");
    }

    /**
     * Rolls back and closes the connection. Without the rollback, PostgreSQL would log an error,
     * and PgBouncer would drop its server connection.
     */
    @Override
    public void close() {
        try {
            rollback();
            connection.close();
        } catch (SQLException _) {
            abort();
        }
    }

    /** Runs the first statements of a new session, and closes the session if they fail. */
    public <T> T closeOnFailure(Task<T> task) throws SQLException {
        try {
            return task.run(this);
        } catch (SQLException e) {
            close();
            throw e;
        }
    }

    /** Closes the connection without waiting for the database. Any thread may call this method. */
    public void abort() {
        try {
            connection.abort(Runnable::run);
        } catch (SQLException _) { // The connection is already closed.
        }
    }

    private void bind(PreparedStatement statement, List<? extends @Nullable Object> values)
            throws SQLException {
        int place = 1;
        for (Object value : values) {
            Optional<Phrase> refusal =
                    value instanceof String text ? dialect.refusal(text) : Optional.empty();
            if (refusal.isPresent()) {
                throw SqlErrors.unstorable(refusal.get());
            }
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
        return find(sql, row -> row.number(1), values);
    }

    /** Returns the first row of a query, if the query finds any rows. */
    public <T> Optional<T> find(String sql, RowReader<T> reader, @Nullable Object... values)
            throws SQLException {
        return query(sql, reader, values).stream().findFirst();
    }

    /** Returns the number in the first column of the first row. The query must find a row. */
    public long number(String sql, @Nullable Object... values) throws SQLException {
        return findNumber(sql, values).orElseThrow();
    }

    public boolean hasRows(String sql) throws SQLException {
        return !query(sql, _ -> true).isEmpty();
    }

    /** Returns whether the query finds a row. Returns false if {@code sql} is empty. */
    public boolean hasRows(Optional<String> sql) throws SQLException {
        return sql.isPresent() && hasRows(sql.get());
    }

    /**
     * Makes PostgreSQL lock the table before the next statement, which locks a row of it. Call this
     * before the first query of the transaction, or its snapshot may be out of date.
     */
    public void prepareRowLock(String table) {
        pending.addAll(dialect.beforeRowLock(table));
    }

    /** Like {@link #prepareRowLock}, for a {@link NamedLock}. */
    void prepareNamedLock() {
        pending.addAll(dialect.beforeNamedLock());
    }

    /** Returns false if the server is set to read-only. */
    public boolean isWritable() throws SQLException {
        return number("SELECT " + dialect.isWritable()) != 0;
    }

    /**
     * Fails if the server is read-only. This check is needed because MySQL lets an administrator
     * account write to a read-only replica, and the master would never receive such a write.
     */
    public void requireWritable() throws SQLException {
        if (!isWritable()) {
            throw SqlErrors.readOnly(dialect);
        }
    }
}
