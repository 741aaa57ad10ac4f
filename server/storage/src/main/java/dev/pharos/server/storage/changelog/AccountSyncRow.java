package dev.pharos.server.storage.changelog;

import dev.pharos.server.storage.connection.Session;
import java.sql.SQLException;
import java.util.List;

/**
 * The row of {@code pharos_state} with the last entry of the audit trail that the account tables
 * have got. After a failover, it shows which changes of the cluster the promoted server lacks.
 */
public final class AccountSyncRow {
    private static final int ID = 20;

    private AccountSyncRow() {}

    public static long read(Session session) throws SQLException {
        return session.findNumber("SELECT revision FROM pharos_state WHERE id = ?", ID).orElse(0L);
    }

    /** Sets the entry. The session must hold the {@link AccountLock}. */
    public static void write(Session session, long entry) throws SQLException {
        session.update(
                "INSERT INTO pharos_state (id, script, revision) VALUES (?, 0, ?)"
                        + session.dialect().replacing(List.of("revision")),
                ID,
                entry);
    }
}
