package dev.pharos.testkit.database;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * A real database server on 127.0.0.1. It can be killed, frozen, made read-only and started again
 * with its data.
 */
public interface DatabaseServer extends AutoCloseable {
    /** The name of an account that may do everything. */
    String USER = "pharos";

    /** Password of {@link #USER}. */
    String PASSWORD = "pharos-password";

    DatabaseKind kind();

    int port();

    /** Returns the URL of a database as operators write it for Nacos. */
    String url(String database);

    /**
     * Opens a connection to a database. Use an empty name for statements about the whole server.
     */
    Connection connect(String database) throws SQLException;

    /** Creates an empty database. An existing database with this name is dropped. */
    void recreate(String database);

    /** Makes the server refuse writes, or accept them again. */
    void readOnly(boolean wanted);

    /** Makes a replica stop replicating, and accept writes. */
    void promote();

    /** Kills the server, as {@code kill -9} does. */
    void kill();

    /** Starts the server again after {@link #kill}, and waits until it answers. */
    void restart();

    /**
     * Suspends the server. Connections stay open and new connections are accepted, but nothing is
     * answered.
     */
    void freeze();

    /** Resumes the server after {@link #freeze}. */
    void thaw();

    /** Returns the folder of the tables. */
    Path dataFolder();

    @Override
    void close();

    /** Runs statements, separated by semicolons, outside of any database. */
    default void run(String sql) {
        run("", sql);
    }

    /** Runs statements, separated by semicolons. */
    default void run(String database, String sql) {
        try (Connection connection = connect(database);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
            while (statement.getMoreResults() || statement.getUpdateCount() != -1) {} // errors
        } catch (SQLException failure) {
            throw new IllegalStateException(sql, failure);
        }
    }

    /** Runs the statements of a file, such as {@code conf/mysql-schema.sql}. */
    default void runFile(String database, Path file) {
        try {
            run(database, Files.readString(file));
        } catch (IOException failure) {
            throw new UncheckedIOException(file.toString(), failure);
        }
    }

    /** Returns the rows of a query, with {@code NULL} for null. */
    default List<List<String>> rows(String database, String sql) {
        try (Connection connection = connect(database);
                Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery(sql)) {
            List<List<String>> rows = new ArrayList<>();
            while (found.next()) {
                List<String> row = new ArrayList<>();
                for (int i = 1; i <= found.getMetaData().getColumnCount(); i++) {
                    String value = found.getString(i);
                    row.add(value == null ? "NULL" : value);
                }
                rows.add(List.copyOf(row));
            }
            return rows;
        } catch (SQLException failure) {
            throw new IllegalStateException(sql, failure);
        }
    }

    /** Returns the names of the tables in a database. */
    default List<String> tables(String database) {
        return rows(database, kind().tablesQuery()).stream().map(List::getFirst).toList();
    }
}
