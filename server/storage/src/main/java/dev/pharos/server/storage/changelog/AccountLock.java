package dev.pharos.server.storage.changelog;

import dev.pharos.server.storage.connection.NamedLock;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.dialect.SqlErrors;
import java.sql.SQLException;

/**
 * Lets only one node at a time compare and change the tables of the accounts. Thread-safe.
 *
 * <p>Nodes of all releases take a named lock. If the server refuses named locks, the nodes lock a
 * row of {@code pharos_state} instead.
 */
public final class AccountLock {
    private static final String ROW = "SELECT id FROM pharos_state WHERE id = 10";

    private final NamedLock named = new NamedLock("pharos accounts");

    /** Begins a transaction with the lock. Returns false if another session holds the lock. */
    public boolean tryLock(Session session) throws SQLException {
        return named.tryLock(session) && (named.isSupported() || tryRowLock(session));
    }

    private static boolean tryRowLock(Session session) throws SQLException {
        if (!session.isWritable()) {
            return true; // A read-only server refuses the lock, and no node can write to it.
        }
        try {
            if (!session.hasRows(ROW)) {
                String row = "pharos_state (id, script, revision) VALUES (10, 0, 0)";
                session.update(session.dialect().insertIfAbsent(row));
            }
            session.commit(); // Ends the snapshot, which would hide the changes of the last holder.
            return session.hasRows(ROW + " FOR UPDATE");
        } catch (SQLException e) {
            if (SqlErrors.LOCK_TIMEOUT.match(e) || SqlErrors.CONFLICT.match(e)) {
                return false;
            }
            throw e;
        }
    }
}
