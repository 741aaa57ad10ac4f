package dev.pharos.server.storage.tables;

import dev.pharos.core.config.Capacity;
import dev.pharos.server.storage.connection.ResultRow;
import dev.pharos.server.storage.connection.Row;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.connection.WriteBatch;
import java.sql.SQLException;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads and writes the tables {@code group_capacity} and {@code tenant_capacity}. A value of 0
 * stands for the default.
 */
record CapacityTables(TableColumns columns) {

    SortedMap<Capacity.Scope, Capacity> all(Session session) throws SQLException {
        SortedMap<Capacity.Scope, Capacity> all = new TreeMap<>();
        for (Capacity.Kind kind : Capacity.Kind.values()) {
            session.each(
                    select(kind), row -> all.put(new Capacity.Scope(kind, row.text(1)), read(row)));
        }
        return all;
    }

    /**
     * Locks and returns the capacity limits of one group or namespace. The map is empty if no
     * limits are set.
     */
    SortedMap<Capacity.Scope, Capacity> lock(Session session, Capacity.Scope scope)
            throws SQLException {
        SortedMap<Capacity.Scope, Capacity> found = new TreeMap<>();
        String where = " WHERE " + column(scope.kind()) + " = ?" + session.forUpdate();
        session.each(
                select(scope.kind()) + where,
                row -> found.put(new Capacity.Scope(scope.kind(), row.text(1)), read(row)),
                scope.name());
        found.keySet().removeIf(one -> !one.equals(scope));
        return found;
    }

    private String select(Capacity.Kind kind) {
        return "SELECT %s, quota, max_size, max_aggr_count, max_aggr_size FROM %s"
                .formatted(column(kind), columns.readable(table(kind)));
    }

    private static Capacity read(ResultRow row) throws SQLException {
        Capacity standard = Capacity.STANDARD;
        return new Capacity(
                orElse(row.number(2), standard.quota()),
                orElse(row.number(3), standard.contentMax()),
                orElse(row.number(4), standard.aggregatesMax()),
                orElse(row.number(5), standard.aggregateMax()));
    }

    private static int orElse(long value, int standard) {
        return value == 0 ? standard : (int) Math.min(value, Integer.MAX_VALUE);
    }

    /**
     * Writes the capacity limits of a group or namespace.
     *
     * @param isNew whether the group or namespace has no row yet
     */
    void write(
            WriteBatch batch,
            Capacity.Scope scope,
            Capacity capacity,
            boolean isNew,
            long atMillis) {
        String table = table(scope.kind());
        if (isNew) {
            batch.append(
                    table,
                    new Row()
                            .with(column(scope.kind()), scope.name())
                            .with("quota", capacity.quota())

                            // Some PostgreSQL schemas have no default for the next two columns.
                            .with(batch.dialect().quote("usage"), 0)
                            .with("max_history_count", 0)
                            .with("max_size", capacity.contentMax())
                            .with("max_aggr_count", capacity.aggregatesMax())
                            .with("max_aggr_size", capacity.aggregateMax())
                            .time("gmt_create", atMillis, columns.urlZone())
                            .time("gmt_modified", atMillis, columns.urlZone()));
            return;
        }
        String set = " SET quota = ?, max_size = ?, max_aggr_count = ?, max_aggr_size = ?";
        String where = " WHERE " + column(scope.kind()) + " = ?";
        batch.add(
                "UPDATE " + table + set + ", gmt_modified = " + columns.urlZone().place() + where,
                capacity.quota(),
                capacity.contentMax(),
                capacity.aggregatesMax(),
                capacity.aggregateMax(),
                columns.urlZone().value(atMillis),
                scope.name());
    }

    private static String table(Capacity.Kind kind) {
        return switch (kind) {
            case GROUP -> "group_capacity";
            case NAMESPACE -> "tenant_capacity";
        };
    }

    private static String column(Capacity.Kind kind) {
        return switch (kind) {
            case GROUP -> "group_id";
            case NAMESPACE -> "tenant_id";
        };
    }
}
