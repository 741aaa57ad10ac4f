package dev.pharos.server.storage.changelog;

import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.WriteBatch;
import dev.pharos.server.storage.mysql.MysqlSql;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Random number in {@code pharos_state} by which nodes tell their database from one that was made
 * anew. A dump and a replica carry it along.
 *
 * @param id {@link #NONE} until a node of this release has written to the database
 * @param predecessor id whose nodes an operator has told to follow this database
 */
public record DatabaseIdentity(long id, OptionalLong predecessor) {
    public static final long NONE = 0;

    /** Rows of {@code pharos_state}; earlier releases ignore them. */
    static final int ID_ROW = 4;

    private static final int PREDECESSOR_ROW = 5;
    private static final String ROW = "pharos_state (id, script, revision) VALUES (?, 0, ?)";

    public static DatabaseIdentity read(Session session) throws SQLException {
        Map<Long, Long> rows = new HashMap<>();
        session.each(
                "SELECT id, revision FROM pharos_state",
                row -> rows.put(row.number(1), row.number(2)));
        Long predecessor = rows.get((long) PREDECESSOR_ROW);
        return new DatabaseIdentity(
                rows.getOrDefault((long) ID_ROW, NONE),
                predecessor == null ? OptionalLong.empty() : OptionalLong.of(predecessor));
    }

    /** Gives the database an id, unless another node was faster. Commits. */
    public static void assign(Session session) throws SQLException {
        session.update(MysqlSql.insertIfAbsent(ROW), ID_ROW, randomId());
        session.commit();
    }

    /** Returns whether an operator has told the nodes that know {@code knownId} to follow. */
    public boolean succeeds(long knownId) {
        return id != knownId && predecessor.equals(OptionalLong.of(knownId));
    }

    /**
     * Tells the nodes that know {@code knownId} to follow this database, whatever it lacks. Another
     * id stays, because nodes without data may follow it already.
     */
    public void succeed(WriteBatch batch, long knownId) {
        String set = "INSERT INTO " + ROW + MysqlSql.replacing(List.of("revision"));
        long next = id == NONE || id == knownId ? randomId() : id;
        batch.add(set, ID_ROW, next);
        batch.add(set, PREDECESSOR_ROW, knownId);
    }

    private static long randomId() {
        return new SecureRandom().nextLong(1, Long.MAX_VALUE);
    }
}
