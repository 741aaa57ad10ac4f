package dev.pharos.server.storage.changelog;

import dev.pharos.server.storage.connection.Session;
import java.sql.SQLException;
import java.util.List;

/**
 * The row of {@code pharos_state} that counts the syncs of the accounts. After a failover, it shows
 * which syncs the promoted server has received.
 */
public final class AccountRevisionRow {
    private static final int ID = 20;

    private AccountRevisionRow() {}

    public static long read(Session session) throws SQLException {
        return session.findNumber("SELECT revision FROM pharos_state WHERE id = ?", ID).orElse(0L);
    }

    /** Sets the revision. The session must hold the {@link AccountLock}. */
    public static void write(Session session, long revision) throws SQLException {
        session.update(
                "INSERT INTO pharos_state (id, script, revision) VALUES (?, 0, ?)"
                        + session.dialect().replacing(List.of("revision")),
                ID,
                revision);
    }
}
