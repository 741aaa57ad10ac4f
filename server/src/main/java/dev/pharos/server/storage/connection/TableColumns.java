package dev.pharos.server.storage.connection;

import dev.pharos.server.storage.mysql.MysqlSql;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Tables and columns that a database has. They differ between versions of Nacos, and operators
 * often upgrade the server without the tables, so any mixture exists.
 */
public final class TableColumns {
    private static final List<String> REQUIRED =
            List.of("config_info", "his_config_info", "config_tags_relation", "tenant_info");

    /** Length of the column for the encrypted data key since Nacos 2.4. */
    public static final long KEY_LENGTH = 1024;

    private final Map<String, Map<String, Long>> tables = new HashMap<>();
    private final ColumnZone urlZone;

    /** One column; {@code length}: the maximum number of characters. */
    private record Column(String table, String name, long length) {}

    private TableColumns(ColumnZone urlZone) {
        this.urlZone = urlZone;
    }

    /** Reads the tables of the current database. */
    public static TableColumns read(Session session) throws SQLException {
        TableColumns all = new TableColumns(session.urlZone());
        List<Column> columns =
                session.query(
                        "SELECT table_name, column_name, character_maximum_length FROM"
                                + " information_schema.columns WHERE "
                                + MysqlSql.IN_THIS_SCHEMA,
                        row ->
                                new Column(
                                        row.text(1).toLowerCase(Locale.ROOT),
                                        row.text(2).toLowerCase(Locale.ROOT),
                                        row.number(3)));
        for (Column column : columns) {
            all.tables
                    .computeIfAbsent(column.table(), _ -> new HashMap<>())
                    .put(column.name(), column.length());
        }
        return all;
    }

    /** Returns why these are not the tables of a Nacos; empty if they are. */
    public Optional<String> lack() {
        return REQUIRED.stream()
                .filter(table -> !has(table))
                .findFirst()
                .map(
                        table ->
                                "has no table "
                                        + table
                                        + " (expected: the tables of Nacos, which"
                                        + " conf/mysql-schema.sql creates in an empty database)");
    }

    /** Returns the zone of the history and of capacities, whose times every Nacos sends itself. */
    public ColumnZone urlZone() {
        return urlZone;
    }

    /**
     * Returns the zone of configurations and gray releases. Source: since 2.4.0, Nacos leaves their
     * times to the database.
     */
    public ColumnZone configZone() {
        boolean isSince24 =
                has("config_info_gray")
                        || length("config_info", "encrypted_data_key") == KEY_LENGTH;
        return isSince24 ? ColumnZone.OF_DATABASE : urlZone;
    }

    public boolean has(String table) {
        return tables.containsKey(table);
    }

    public boolean has(String table, String column) {
        return tables.getOrDefault(table, Map.of()).containsKey(column);
    }

    /** Returns the column, or an expression for a table that lacks it. */
    public String orElse(String table, String column, String otherwise) {
        return has(table, column) ? column : otherwise;
    }

    /** Returns the maximum number of characters; 0 if there is no such column. */
    public long length(String table, String column) {
        return tables.getOrDefault(table, Map.of()).getOrDefault(column, 0L);
    }

    /** Returns the text, cut to the length of its column. */
    public String cut(String table, String column, String text) {
        long length = length(table, column);
        return length > 0 && text.length() > length ? text.substring(0, (int) length) : text;
    }
}
