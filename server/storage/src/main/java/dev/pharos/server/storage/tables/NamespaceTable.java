package dev.pharos.server.storage.tables;

import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.storage.connection.ResultRow;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.connection.WriteBatch;
import dev.pharos.server.storage.dialect.Dialect;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.List;

/** Reads and writes the namespaces in the table {@code tenant_info}. */
final class NamespaceTable {
    private static final String NAME = "tenant_info";

    /** The value that the column {@code kp} has in every row. */
    private static final String KIND = "1";

    /**
     * The WHERE clause for the row of one namespace. Bind the namespace id twice. The second
     * comparison is case-sensitive, which a plain {@code =} is not in some databases.
     */
    private final String where;

    /**
     * Whether the times are timestamps, as in the PostgreSQL tables of Nacos 3.2. All other tables
     * have milliseconds.
     */
    private final boolean hasTimestamps;

    private final String select;

    /** The placeholder for the result of {@link #time}. */
    private final String timePlace;

    NamespaceTable(TableColumns columns) {
        Dialect dialect = columns.dialect();
        this.where = " WHERE kp = ? AND tenant_id = ? AND " + dialect.equalsExactly("tenant_id");
        this.hasTimestamps = columns.type(NAME, "gmt_create").startsWith("timestamp");
        String times =
                hasTimestamps
                        ? dialect.seconds("gmt_create") + ", " + dialect.seconds("gmt_modified")
                        : "gmt_create, gmt_modified";
        this.select =
                "SELECT tenant_id, tenant_name, tenant_desc, "
                        + times
                        + " FROM "
                        + columns.readable(NAME);
        this.timePlace = hasTimestamps ? dialect.timeOfSeconds() : "?";
    }

    private Object time(long millis) {
        return hasTimestamps ? BigDecimal.valueOf(millis, 3) : (Object) millis;
    }

    private long millis(ResultRow row, int column) throws SQLException {
        return hasTimestamps ? row.millis(column) : row.number(column);
    }

    List<NamespaceDefinition> all(Session session) throws SQLException {
        return session.query(select + " WHERE tenant_id <> ''", this::read);
    }

    /** Returns the row of a namespace, and locks it. */
    List<NamespaceDefinition> lock(Session session, Namespace namespace) throws SQLException {
        String sql = select + " WHERE kp = ? AND tenant_id = ?" + session.forUpdate();
        return session.query(sql, this::read, KIND, namespace.id()).stream()
                .filter(one -> one.namespace().equals(namespace))
                .toList();
    }

    private NamespaceDefinition read(ResultRow row) throws SQLException {
        return NamespaceDefinition.stored(
                Namespace.ofId(row.text(1)),
                row.text(2),
                row.text(3),
                millis(row, 4),
                millis(row, 5));
    }

    void insert(WriteBatch batch, NamespaceDefinition definition) {
        batch.add(
                "INSERT INTO "
                        + NAME
                        + " (kp, tenant_id, tenant_name, tenant_desc, create_source, gmt_create,"
                        + " gmt_modified)"
                        + " VALUES (?, ?, ?, ?, 'nacos', %1$s, %1$s)".formatted(timePlace),
                KIND,
                definition.namespace().id(),
                definition.name(),
                definition.desc(),
                time(definition.createdMillis()),
                time(definition.flaggedMillis()));
    }

    void update(WriteBatch batch, NamespaceDefinition definition) {
        String set = " SET tenant_name = ?, tenant_desc = ?, gmt_modified = " + timePlace;
        batch.add(
                "UPDATE " + NAME + set + where,
                definition.name(),
                definition.desc(),
                time(definition.flaggedMillis()),
                KIND,
                definition.namespace().id(),
                definition.namespace().id());
    }

    void remove(WriteBatch batch, Namespace namespace) {
        batch.add("DELETE FROM " + NAME + where, KIND, namespace.id(), namespace.id());
    }
}
