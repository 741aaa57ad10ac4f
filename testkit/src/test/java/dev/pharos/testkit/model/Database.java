package dev.pharos.testkit.model;

import dev.pharos.testkit.database.DatabaseKind;
import dev.pharos.testkit.database.DatabaseServer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Database with the tables of one store, as an operator's client sees it. */
final class Database implements AutoCloseable {
    /** Option for the server, whose time zone is not that of the URL. */
    static final String ZONE_OPTION = "--default-time-zone=+01:00";

    /** Expression for the present time in the zone of the URL. */
    static final String NOW_OF_URL = "UTC_TIMESTAMP() + INTERVAL 8 HOUR";

    private final DatabaseServer server;
    private final String name;
    private final Connection connection;

    /** Creates the database with empty tables. */
    Database(DatabaseServer server, Store store) throws SQLException {
        this.server = server;
        this.name = store.name().toLowerCase(Locale.ROOT);
        server.recreate(name);
        server.run(name, store.tables().orElseThrow().statements());
        this.connection = server.connect(name);
        if (kind() == DatabaseKind.MYSQL) {
            run("SET time_zone = '+01:00'");
        }
    }

    /** Returns the settings with which a node uses it. */
    Map<String, String> settings() {
        return Map.of(
                "spring.sql.init.platform",
                kind().platform(),
                "db.num",
                "1",
                // A busy machine must not end a query.
                "db.url.0",
                server.url(name)
                        + kind().choose(
                                        "&serverTimezone=Asia/Shanghai&connectTimeout=60000"
                                                + "&socketTimeout=60000",
                                        "&connectTimeout=60&socketTimeout=60"),
                "db.user",
                DatabaseServer.USER,
                "db.password",
                DatabaseServer.PASSWORD);
    }

    /** Removes all rows, and the tables that nodes have added. */
    void clear() {
        run("DROP TABLE IF EXISTS pharos_state, pharos_change, pharos_safeguard");
        tables().forEach(table -> run("DELETE FROM " + table));
    }

    List<String> tables() {
        return rows(kind().tablesQuery()).stream().map(List::getFirst).toList();
    }

    DatabaseKind kind() {
        return server.kind();
    }

    DatabaseServer server() {
        return server;
    }

    /**
     * Copies all tables. The copy has no safeguards, like a dump from before the first safeguard.
     */
    void dump() {
        run(kind().choose("DROP DATABASE IF EXISTS dump", "DROP SCHEMA IF EXISTS dump CASCADE"));
        run(kind().choose("CREATE DATABASE dump CHARACTER SET utf8mb4", "CREATE SCHEMA dump"));
        dumpedTables()
                .forEach(table -> run("CREATE TABLE dump." + table + " AS SELECT * FROM " + table));
    }

    /**
     * Returns how many current configurations are missing from the last {@link #dump}. Mirror rows
     * with the tenant {@code public} are not counted.
     */
    int missingInDump() {
        String keys = "SELECT data_id, group_id, tenant_id FROM %s WHERE tenant_id <> 'public'";
        return rows(keys.formatted("config_info") + " EXCEPT " + keys.formatted("dump.config_info"))
                .size();
    }

    /** Replaces all rows by the rows of the last {@link #dump}. */
    void loadDump() {
        together(
                () ->
                        dumpedTables()
                                .forEach(
                                        table -> {
                                            run("DELETE FROM " + table);
                                            run(
                                                    "INSERT INTO "
                                                            + table
                                                            + " SELECT * FROM dump."
                                                            + table);
                                        }));
    }

    /** Returns the tables. The first is pharos_state, whose row a node locks before all others. */
    private List<String> dumpedTables() {
        return tables().stream()
                .filter(table -> !table.equals("pharos_safeguard"))
                .sorted(Comparator.comparing(table -> !table.equals("pharos_state")))
                .toList();
    }

    /** Makes changes in one transaction. */
    void together(Runnable changes) {
        run("BEGIN");
        changes.run();
        run("COMMIT");
    }

    void run(String sql, String... values) {
        try (PreparedStatement statement = prepare(sql, values)) {
            statement.execute();
        } catch (SQLException failure) {
            throw new IllegalStateException(sql, failure);
        }
    }

    /** Returns the rows of a query, with an empty text for null. */
    List<List<String>> rows(String sql, String... values) {
        try (PreparedStatement statement = prepare(sql, values);
                ResultSet found = statement.executeQuery()) {
            List<List<String>> rows = new ArrayList<>();
            while (found.next()) {
                List<String> row = new ArrayList<>();
                for (int i = 1; i <= found.getMetaData().getColumnCount(); i++) {
                    row.add(Objects.requireNonNullElse(found.getString(i), ""));
                }
                rows.add(row);
            }
            return rows;
        } catch (SQLException failure) {
            throw new IllegalStateException(sql, failure);
        }
    }

    private PreparedStatement prepare(String sql, String... values) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        for (int i = 0; i < values.length; i++) {
            statement.setString(i + 1, values[i]);
        }
        return statement;
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
