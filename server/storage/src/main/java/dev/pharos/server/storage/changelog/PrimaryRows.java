package dev.pharos.server.storage.changelog;

import dev.pharos.server.storage.Primary;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.WriteBatch;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The rows of {@code pharos_state} that hold the {@link Primary}. Earlier releases ignore them. */
public final class PrimaryRows {
    private static final long TERM = 7;
    private static final long SERVER = 8;
    private static final long IS_REPLICA = 9;

    private PrimaryRows() {}

    public static Primary read(Session session) throws SQLException {
        Map<Long, Long> rows = new HashMap<>();
        session.each(
                "SELECT id, revision FROM pharos_state",
                row -> rows.put(row.number(1), row.number(2)));
        return new Primary(
                rows.getOrDefault((long) DatabaseIdentity.ID_ROW, DatabaseIdentity.NONE),
                rows.getOrDefault((long) DatabaseIdentity.PREDECESSOR_ROW, DatabaseIdentity.NONE),
                rows.getOrDefault(TERM, 0L),
                rows.getOrDefault(SERVER, 0L),
                rows.getOrDefault(IS_REPLICA, 0L) != 0);
    }

    /** Records the primary. The transaction must have locked the change log. */
    public static void write(WriteBatch batch, Primary primary) {
        String set =
                "INSERT INTO pharos_state (id, script, revision) VALUES (?, 0, ?)"
                        + batch.dialect().replacing(List.of("revision"));
        batch.add(set, TERM, primary.term());
        batch.add(set, SERVER, primary.server());
        batch.add(set, IS_REPLICA, primary.isReplica() ? 1 : 0);
    }
}
