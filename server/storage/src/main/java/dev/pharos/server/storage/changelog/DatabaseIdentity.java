package dev.pharos.server.storage.changelog;

import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.WriteBatch;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * A random id in {@code pharos_state}, which lets nodes distinguish their database from a newly
 * created database. Dumps and replicas have the same id as their source.
 *
 * @param id the id of the database, or {@link #NONE} if no node has assigned an id yet. Earlier
 *     releases of Pharos assign no id.
 * @param predecessor the id of an earlier database, if an operator has decided that this database
 *     replaces it
 * @param decidedAt the revision of the predecessor that the node of that decision served
 */
public record DatabaseIdentity(long id, OptionalLong predecessor, long decidedAt) {
    public static final long NONE = 0;

    /**
     * The id of the row in {@code pharos_state} that holds the database id. Earlier releases ignore
     * this row and {@link #PREDECESSOR_ROW}.
     */
    static final int ID_ROW = 4;

    static final int PREDECESSOR_ROW = 5;
    private static final int DECIDED_AT_ROW = 21;
    private static final String ROW = "pharos_state (id, script, revision) VALUES (?, 0, ?)";

    public static DatabaseIdentity read(Session session) throws SQLException {
        Map<Long, Long> rows = new HashMap<>();
        session.each(
                "SELECT id, revision FROM pharos_state",
                row -> rows.put(row.number(1), row.number(2)));
        Long predecessor = rows.get((long) PREDECESSOR_ROW);
        return new DatabaseIdentity(
                rows.getOrDefault((long) ID_ROW, NONE),
                predecessor == null ? OptionalLong.empty() : OptionalLong.of(predecessor),
                rows.getOrDefault((long) DECIDED_AT_ROW, 0L));
    }

    /**
     * Gives the database an id and commits. If another node has already set an id, that id is kept.
     */
    public static void assign(Session session) throws SQLException {
        ChangeLog.beginStateChange(session);
        session.update(session.dialect().insertIfAbsent(ROW), ID_ROW, randomId());
        session.commit();
    }

    /**
     * Returns whether an operator has confirmed that this database replaces the database with
     * {@code knownId}.
     */
    public boolean succeeds(long knownId) {
        return id != knownId && predecessor.equals(OptionalLong.of(knownId));
    }

    /**
     * Records that this database replaces the database with {@code knownId}. Nodes then accept this
     * database even if data is missing.
     *
     * <p>This database gets a new id only if it has none, or if its id equals {@code knownId}.
     * Otherwise it keeps its id, which some nodes may already be using.
     */
    public void succeed(WriteBatch batch, long knownId, long servedRevision) {
        String set = "INSERT INTO " + ROW + batch.dialect().replacing(List.of("revision"));
        long next = id == NONE || id == knownId ? randomId() : id;
        batch.add(set, ID_ROW, next);
        batch.add(set, PREDECESSOR_ROW, knownId);
        batch.add(set, DECIDED_AT_ROW, servedRevision);
    }

    private static long randomId() {
        return new SecureRandom().nextLong(1, Long.MAX_VALUE);
    }
}
