package dev.pharos.server.storage.changelog;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.storage.connection.NamedLock;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.dialect.Dialect;
import dev.pharos.server.storage.dialect.SqlErrors;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates Pharos' own tables. It never changes Nacos' tables. The column {@code script} of the
 * first row in {@code pharos_state} has the version of the tables.
 */
public final class OwnTables {

    private OwnTables() {}

    /**
     * Creates the tables, unless they exist.
     *
     * @throws IOException if the account may not create tables; the message contains the statements
     *     for an administrator to run
     */
    public static void create(Session session, TableColumns columns)
            throws SQLException, IOException {
        if (exist(session, columns)) {
            return;
        }
        session.requireWritable();
        NamedLock lock = new NamedLock("pharos tables");
        if (!lock.lock(session)) {
            throw new SQLException(
                    "another node is creating or upgrading the Pharos tables in the database");
        }
        try {
            if (!exist(session, TableColumns.read(session))) {
                run(session);
            }
            session.commit();
        } finally {
            lock.unlock(session);
        }
    }

    /** Returns whether Pharos' tables exist, in any version. */
    public static boolean exist(Session session, TableColumns columns) throws SQLException {
        return columns.has("pharos_state")
                && columns.has("pharos_change")
                && session.findNumber("SELECT script FROM pharos_state WHERE id = 1").orElse(0L)
                        > 0;
    }

    /**
     * Returns the statements that create the tables. They must be safe to repeat: if a node dies in
     * the middle, the next node runs all of them again.
     */
    private static List<String> statements(Dialect dialect) {
        return List.of(
                dialect.createChangeTable(),
                dialect.createStateTable(),
                dialect.insertIfAbsent("pharos_state (id, script, revision) VALUES (1, 1, 0)"));
    }

    private static void run(Session session) throws SQLException, IOException {

        try {
            for (String statement : statements(session.dialect())) {
                session.update(statement);
            }
            session.update("UPDATE pharos_state SET script = 1 WHERE id = 1");
        } catch (SQLException e) {
            if (!SqlErrors.DENIED.match(e)) {
                throw e;
            }
            throw new PhrasedException(
                    new Phrase(
                                    "the account in db.user has no permission to create tables in"
                                            + " the database: {reason}. Have an administrator run"
                                            + " these statements, and then try again: {statements}")
                            .with("reason", SqlErrors.phrase(e))
                            .with("statements", forAdministrator(session)),
                    e);
        }
    }

    /**
     * Returns the statements with which an administrator creates the tables. They are on one line,
     * because messages cannot have line breaks.
     */
    public static String forAdministrator(Session session) throws SQLException {
        List<String> statements = new ArrayList<>(statements(session.dialect()));
        statements.add(SafeguardTable.creation(session.dialect()));
        String tables = "pharos_change, pharos_state, pharos_safeguard";
        return String.join("; ", session.forAdministrator(statements, tables))
                        .replaceAll("\\n *", " ")
                + ";";
    }
}
