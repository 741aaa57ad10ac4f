package dev.pharos.server.storage.changelog;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.dialect.Dialect;
import dev.pharos.server.storage.dialect.SqlErrors;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Creates and upgrades Pharos' own tables with numbered scripts, each of which runs once. It never
 * changes Nacos' tables.
 */
public final class OwnTables {
    private static final String LOCK = "pharos tables";

    /**
     * The statements of each script. They must be safe to repeat: if a node dies in the middle of a
     * script, the next node runs the whole script again.
     */
    private static final List<Function<Dialect, List<String>>> SCRIPTS =
            List.of(
                    dialect ->
                            List.of(
                                    dialect.createChangeTable(),
                                    dialect.createStateTable(),
                                    dialect.insertIfAbsent(
                                            "pharos_state (id, script, revision) VALUES (1, 1,"
                                                    + " 0)")));

    private OwnTables() {}

    /**
     * Runs the scripts that have not run yet.
     *
     * @throws IOException if the account may not create tables; the message contains the statements
     *     for an administrator to run
     */
    public static void create(Session session, TableColumns columns)
            throws SQLException, IOException {
        if (script(session, columns) >= SCRIPTS.size()) {
            return;
        }
        session.requireWritable();
        if (!session.lock(LOCK)) {
            throw new SQLException(
                    "another node is creating or upgrading the Pharos tables in the database");
        }
        try {
            int done = (int) script(session, TableColumns.read(session));
            for (int next = done; next < SCRIPTS.size(); next++) {
                run(session, next);
            }
            session.commit();
        } finally {
            session.unlock(LOCK);
        }
    }

    /** Returns whether Pharos' tables exist, in any version. */
    public static boolean hasRun(Session session, TableColumns columns) throws SQLException {
        return script(session, columns) > 0;
    }

    /** Returns whether all scripts have run. */
    public static boolean isComplete(Session session, TableColumns columns) throws SQLException {
        return script(session, columns) >= SCRIPTS.size();
    }

    private static long script(Session session, TableColumns columns) throws SQLException {
        return columns.has("pharos_state") && columns.has("pharos_change")
                ? session.findNumber("SELECT script FROM pharos_state WHERE id = 1").orElse(0L)
                : 0;
    }

    private static void run(Session session, int script) throws SQLException, IOException {
        List<String> statements = SCRIPTS.get(script).apply(session.dialect());
        try {
            for (String statement : statements) {
                session.update(statement);
            }
            session.update("UPDATE pharos_state SET script = ? WHERE id = 1", script + 1);
        } catch (SQLException e) {
            if (!SqlErrors.isDenied(e)) {
                throw e;
            }
            throw new PhrasedException(
                    new Phrase(
                                    "the account in db.user has no permission to create tables in"
                                            + " the database: {reason}. Have an administrator run"
                                            + " these statements, and then try again: {statements}")
                            .with("reason", SqlErrors.phrase(e))
                            .with("statements", forAdministrator(session, script)),
                    e);
        }
    }

    /**
     * Returns the statements with which an administrator runs the scripts, beginning with {@code
     * first}. They are on one line, because messages cannot have line breaks.
     */
    public static String forAdministrator(Session session, int first) throws SQLException {
        List<String> statements = new ArrayList<>();
        SCRIPTS.subList(first, SCRIPTS.size())
                .forEach(script -> statements.addAll(script.apply(session.dialect())));
        statements.add(SafeguardTable.creation(session.dialect()));
        String tables = "pharos_change, pharos_state, pharos_safeguard";
        return String.join("; ", session.forAdministrator(statements, tables))
                        .replaceAll("\\n *", " ")
                + ";";
    }
}
