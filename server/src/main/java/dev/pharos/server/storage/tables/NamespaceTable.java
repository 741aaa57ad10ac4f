package dev.pharos.server.storage.tables;

import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.storage.connection.ResultRow;
import dev.pharos.server.storage.connection.Row;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.WriteBatch;
import dev.pharos.server.storage.dialect.MysqlDialect;
import java.sql.SQLException;
import java.util.List;

/** Reads and writes the namespaces in the table {@code tenant_info}. */
final class NamespaceTable {
    private static final String NAME = "tenant_info";
    private static final String SELECT =
            "SELECT tenant_id, tenant_name, tenant_desc, gmt_create, gmt_modified FROM " + NAME;

    /** The value that the column {@code kp} has in every row. */
    private static final String KIND = "1";

    /**
     * The WHERE clause for the row of one namespace. Bind the namespace id twice. The second
     * comparison is case-sensitive, which a plain {@code =} is not in some databases.
     */
    private static final String WHERE =
            " WHERE kp = ? AND tenant_id = ? AND " + MysqlDialect.equalsExactly("tenant_id");

    List<NamespaceDefinition> all(Session session) throws SQLException {
        return session.query(SELECT + " WHERE tenant_id <> ''", NamespaceTable::read);
    }

    /** Returns the row of a namespace, and locks it. */
    List<NamespaceDefinition> lock(Session session, Namespace namespace) throws SQLException {
        return session
                .query(
                        SELECT + " WHERE kp = ? AND tenant_id = ? FOR UPDATE",
                        NamespaceTable::read,
                        KIND,
                        namespace.id())
                .stream()
                .filter(one -> one.namespace().equals(namespace))
                .toList();
    }

    private static NamespaceDefinition read(ResultRow row) throws SQLException {
        return NamespaceDefinition.stored(
                Namespace.ofId(row.text(1)),
                row.text(2),
                row.text(3),
                row.number(4),
                row.number(5));
    }

    void insert(WriteBatch batch, NamespaceDefinition definition) {
        batch.append(
                NAME,
                new Row()
                        .with("kp", KIND)
                        .with("tenant_id", definition.namespace().id())
                        .with("tenant_name", definition.name())
                        .with("tenant_desc", definition.desc())
                        .with("create_source", "nacos")
                        .with("gmt_create", definition.createdMillis())
                        .with("gmt_modified", definition.flaggedMillis()));
    }

    void update(WriteBatch batch, NamespaceDefinition definition) {
        String set = " SET tenant_name = ?, tenant_desc = ?, gmt_modified = ?";
        batch.add(
                "UPDATE " + NAME + set + WHERE,
                definition.name(),
                definition.desc(),
                definition.flaggedMillis(),
                KIND,
                definition.namespace().id(),
                definition.namespace().id());
    }

    void remove(WriteBatch batch, Namespace namespace) {
        batch.add("DELETE FROM " + NAME + WHERE, KIND, namespace.id(), namespace.id());
    }
}
