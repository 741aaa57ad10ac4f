package dev.pharos.server.storage.connection;

import dev.pharos.server.storage.dialect.SqlErrors;
import java.sql.SQLException;

/**
 * A lock that has a name instead of a row. Percona XtraDB Cluster refuses such locks, and every
 * attempt then succeeds. So the work under this lock must also be correct on a MySQL server without
 * it. Thread-safe.
 */
public final class NamedLock {
    private final String name;

    /** Remembers a refusal, because the server would log an error for each attempt. */
    private volatile boolean isUnsupported;

    public NamedLock(String name) {
        this.name = name;
    }

    /**
     * Begins a new transaction with the lock, which is held at least until the transaction ends.
     * Returns false if another session holds the lock.
     */
    public boolean tryLock(Session session) throws SQLException {
        return take(session, session.dialect().tryLock());
    }

    /** Like {@link #tryLock}, but waits some seconds for the lock. */
    public boolean lock(Session session) throws SQLException {
        return take(session, session.dialect().lock());
    }

    /** Returns false if the server has refused the lock as unsupported. */
    public boolean isSupported() {
        return !isUnsupported;
    }

    private boolean take(Session session, String sql) throws SQLException {
        session.rollback();
        if (isUnsupported) {
            return true;
        }
        try {
            session.prepareNamedLock();
            return session.number(sql, name) == 1;
        } catch (SQLException e) {
            if (!SqlErrors.UNSUPPORTED.match(e)) {
                throw e;
            }
            isUnsupported = true;
            session.rollback();
            return true;
        }
    }

    /** Rolls back the current transaction, and releases the lock. */
    public void unlock(Session session) throws SQLException {
        session.rollback();
        if (!isUnsupported && session.dialect().unlock().isPresent()) {
            session.number(session.dialect().unlock().get(), name);
        }
    }
}
