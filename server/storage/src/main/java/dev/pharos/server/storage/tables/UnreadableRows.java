package dev.pharos.server.storage.tables;

import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.dialect.Dialect;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The rows of one table that a node leaves out, because they are not valid UTF-8.
 *
 * @param first the id of the first such row, as an SQL condition
 */
public record UnreadableRows(String table, long count, String first) {
    /**
     * The tables that a node serves. The history is checked less often, because it can be very
     * large.
     */
    public static final List<String> TABLES =
            List.of(
                    "config_info",
                    "config_info_gray",
                    "config_info_beta",
                    "config_info_tag",
                    "config_tags_relation",
                    "tenant_info",
                    "group_capacity",
                    "tenant_capacity");

    public static final String HISTORY = "his_config_info";

    static List<UnreadableRows> find(Session session, TableColumns columns) throws SQLException {
        List<UnreadableRows> all = new ArrayList<>();
        for (String table : TABLES) {
            in(table, session, columns).ifPresent(all::add);
        }
        return all;
    }

    /** Checks all rows of one table. */
    public static Optional<UnreadableRows> in(String table, Session session, TableColumns columns)
            throws SQLException {
        if (!columns.storesAnyBytes() || !columns.has(table)) {
            return Optional.empty();
        }
        String id = TableColumns.idColumn(table);
        return session.find(
                "SELECT COUNT(*), MIN(%s) FROM %s WHERE NOT %s HAVING COUNT(*) > 0"
                        .formatted(id, table, Dialect.isUtf8(table)),
                row -> new UnreadableRows(table, row.number(1), id + "=" + row.number(2)));
    }

    /** Returns whether the first row has been converted or deleted in the meantime. */
    public boolean isFirstRepaired(Session session) throws SQLException {
        return session.number(
                        "SELECT COUNT(*) FROM %s WHERE %s AND NOT %s"
                                .formatted(table, first, Dialect.isUtf8(table)))
                == 0;
    }
}
