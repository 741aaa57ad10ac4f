package dev.pharos.server.storage.mysql;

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
final class TableColumns {
    private static final List<String> REQUIRED =
            List.of("config_info", "his_config_info", "config_tags_relation", "tenant_info");

    private final Map<String, Map<String, Long>> tables = new HashMap<>();

    /** One column; {@code length}: the maximum number of characters. */
    private record Column(String table, String name, long length) {}

    /** Reads the tables of the current database. */
    static TableColumns read(Session session) throws SQLException {
        TableColumns all = new TableColumns();
        List<Column> columns =
                session.query(
                        "SELECT table_name, column_name, character_maximum_length FROM"
                                + " information_schema.columns WHERE table_schema = DATABASE()",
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
    Optional<String> lack() {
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

    boolean has(String table) {
        return tables.containsKey(table);
    }

    boolean has(String table, String column) {
        return tables.getOrDefault(table, Map.of()).containsKey(column);
    }

    /** Returns the column, or an expression for a table that lacks it. */
    String orElse(String table, String column, String otherwise) {
        return has(table, column) ? column : otherwise;
    }

    /** Returns the maximum number of characters; 0 if there is no such column. */
    long length(String table, String column) {
        return tables.getOrDefault(table, Map.of()).getOrDefault(column, 0L);
    }

    /** Returns the text, cut to the length of its column. */
    String cut(String table, String column, String text) {
        long length = length(table, column);
        return length > 0 && text.length() > length ? text.substring(0, (int) length) : text;
    }
}
