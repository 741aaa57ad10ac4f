package dev.pharos.server.storage.changelog;

import dev.pharos.core.config.CommitStamp;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.store.ClusterStore;
import dev.pharos.server.storage.CommandCodec;
import dev.pharos.server.storage.connection.ColumnZone;
import dev.pharos.server.storage.connection.ResultRow;
import dev.pharos.server.storage.connection.Row;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.WriteBatch;
import dev.pharos.server.storage.dialect.SqlErrors;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes the two tables that put all changes in order. {@code pharos_change} has one row
 * for each command, and {@code pharos_state} has a row with the newest revision.
 *
 * <p>A writer locks the row with the newest revision until it commits. So revisions increase in
 * commit order and have no gaps.
 */
public record ChangeLog(CommandCodec codec) {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");

    /** Commands are kept for this many hours, so that a disconnected node can catch up. */
    private static final int KEPT_HOURS = 2;

    /**
     * The id of a marker row in {@code pharos_state}. The row exists once a node has imported its
     * data folder into the database.
     */
    private static final int TAKEN_OVER = 2;

    /**
     * The id of a row in {@code pharos_state}. This row holds the number of the last history row
     * that was imported from a data folder.
     */
    private static final int COPIED_HISTORY = 3;

    private static final int DELETED_AT_ONCE = 1_000;

    /** Each attempt waits 2 s for a lock. */
    private static final int LOCK_ATTEMPTS = 4;

    /**
     * A position in the change log: the newest revision, and the id of the operation that created
     * this revision.
     */
    public record Position(long revision, Optional<UUID> operation) {}

    /**
     * A position in the change log, together with the id of the database from which the position
     * was read.
     */
    public record Observed(long databaseId, Position position) {}

    /**
     * The newest revision of the change log, read while the log is locked.
     *
     * @param nowMillis the current time of the database, rounded to whole seconds like its time
     *     columns
     */
    public record Head(long revision, long nowMillis) {}

    /** One entry of the change log. */
    public record Change(UUID operation, ConfigCommand command, CommitStamp stamp) {}

    /** Returns the position at the end of the log. */
    public static Position end(Session session) throws SQLException {
        return observe(session, "s.revision").position();
    }

    /**
     * Returns the newest revision of the log, and the operation id that is stored for {@code
     * revision}. A node passes its last applied revision. If the operation id differs from the id
     * that the node remembers, the database has lost that change.
     */
    public static Observed check(Session session, long revision) throws SQLException {
        return observe(session, Long.toString(revision));
    }

    /**
     * Returns whether the log has reached the revision of a node, and has no other change in its
     * place.
     */
    public static boolean contains(Session session, ClusterStore.Position position)
            throws SQLException {
        Position here = check(session, position.revision()).position();
        boolean isOtherChange =
                here.operation().isPresent()
                        && position.operation().isPresent()
                        && !here.operation().equals(position.operation());
        return here.revision() >= position.revision() && !isOtherChange;
    }

    /** Returns the operation id of each revision in the log, starting with {@code first}. */
    public static Map<Long, UUID> operations(Session session, long first) throws SQLException {
        Map<Long, UUID> all = new HashMap<>();
        session.each(
                "SELECT revision, operation_id FROM pharos_change WHERE revision >= ?",
                row -> all.put(row.number(1), uuid(row.bytes(2)).orElseThrow()),
                first);
        return all;
    }

    /** Returns the oldest revision in the log, or 0 if the log is empty. */
    public static long oldest(Session session) throws SQLException {
        return session.number("SELECT MIN(revision) FROM pharos_change");
    }

    private static Observed observe(Session session, String revision) throws SQLException {
        return stateRow(
                session.query(
                        "SELECT s.revision, c.operation_id, i.revision FROM pharos_state s LEFT"
                                + " JOIN pharos_change c ON c.revision = "
                                + revision
                                + " LEFT JOIN pharos_state i ON i.id = "
                                + DatabaseIdentity.ID_ROW
                                + " WHERE s.id = 1",
                        row ->
                                new Observed(
                                        row.number(3),
                                        new Position(row.number(1), uuid(row.bytes(2))))));
    }

    private static <T> T stateRow(List<T> found) throws SQLException {
        if (found.isEmpty()) {
            throw SqlErrors.incomplete(new Phrase("its table pharos_state has no rows"));
        }
        return found.getFirst();
    }

    /** Returns the revision of an operation, if it was committed. */
    public static Optional<Long> find(Session session, UUID operation) throws SQLException {
        return session.findNumber(
                "SELECT revision FROM pharos_change WHERE operation_id = ?",
                (Object) bytes(operation));
    }

    /**
     * Returns whether the configurations of a data folder have been imported into this database.
     */
    public static boolean hasTakenOver(Session session) throws SQLException {
        return session.hasRows("SELECT id FROM pharos_state WHERE id = " + TAKEN_OVER);
    }

    public static void rememberTakeOver(Session session) throws SQLException {

        beginStateChange(session);
        session.update(
                session.dialect()
                        .insertIfAbsent("pharos_state (id, script, revision) VALUES (?, 0, 0)"),
                TAKEN_OVER);
        session.commit();
    }

    /**
     * Returns the number of the last history row that was imported from a data folder, or 0 if
     * there is none.
     */
    public static long copiedHistory(Session session) throws SQLException {
        return session.findNumber("SELECT revision FROM pharos_state WHERE id = " + COPIED_HISTORY)
                .orElse(0L);
    }

    /** Records that all history rows that exist now were imported from a data folder. */
    public static void rememberCopiedHistory(WriteBatch batch) {
        batch.add(
                batch.dialect()
                        .insertIfAbsent(
                                "pharos_state (id, script, revision) SELECT "
                                        + COPIED_HISTORY
                                        + ", 0, COALESCE(MAX(nid), 0) FROM his_config_info"));
    }

    /** Begins a new transaction whose first statement changes {@code pharos_state}. */
    static void beginStateChange(Session session) throws SQLException {
        session.rollback();
        session.prepareRowLock("pharos_state");
    }

    /**
     * Ends the session of another node that hangs while it holds the lock of the change log. Its
     * transaction is rolled back.
     */
    public static void endHangingWriter(Session session) throws SQLException {
        if (session.hasRows(session.dialect().endHangingSessions("pharos_state"))) {
            LOG.warn(
                    "ended the database session of another node, because that node has hung for 5 s"
                            + " while it blocked all writes");
        }
    }

    /**
     * Runs a transaction, and repeats it for some seconds while it cannot get a lock. The large
     * write of another node holds the lock for longer than one attempt waits.
     *
     * @param between runs between two attempts
     */
    public static void repeatWhileLocked(
            Session session, Session.Work transaction, Session.Work between) throws SQLException {
        for (int attempt = 1; ; attempt++) {
            try {
                transaction.run();
                return;
            } catch (SQLException e) {
                if (!SqlErrors.LOCK_TIMEOUT.match(e) || attempt == LOCK_ATTEMPTS) {
                    throw e;
                }
                session.rollback();
                endHangingWriter(session);
                session.rollback();
                between.run();
            }
        }
    }

    /** Locks the change log against other writers until the transaction ends. */
    public static Head lock(Session session) throws SQLException {
        return lock(session, List.of());
    }

    /**
     * Locks the change log against other writers, and runs the given queries in the same round
     * trip.
     */
    public static Head lock(Session session, List<Session.Query> others) throws SQLException {
        List<Head> head = new ArrayList<>();
        List<Session.Query> all = new ArrayList<>();
        String select =
                "SELECT revision, "
                        + session.dialect().nowSeconds()
                        + ", "
                        + session.dialect().isWritable();
        all.add(
                new Session.Query(
                        select + " FROM pharos_state WHERE id = 1 FOR UPDATE",
                        List.of(),
                        row -> {
                            requireWritable(session, row.text(3));
                            head.add(new Head(row.number(1), row.number(2) * 1000));
                        }));
        all.addAll(others);
        session.prepareRowLock("pharos_state");
        session.queryTogether(all);
        return stateRow(head);
    }

    /**
     * Adds a command to the log.
     *
     * @param written the revision of the command and the ids of the rows that it writes
     */
    public void append(
            WriteBatch batch, UUID operation, ConfigCommand command, WrittenChange written) {
        batch.append(
                "pharos_change",
                new Row()
                        .with("revision", written.revision())
                        .with("operation_id", bytes(operation))
                        .with("config_id", written.id())
                        .with("history_id", written.row())
                        .time(
                                "gmt_create",
                                written.atMillis(),
                                ColumnZone.ofDatabase(batch.dialect()))
                        .with("command", codec.encode(command)));
    }

    /** Replaces the stored command of a revision. The new command must have the same effect. */
    public void replace(WriteBatch batch, long revision, ConfigCommand command) {
        batch.add(
                "UPDATE pharos_change SET command = ?, gmt_create = gmt_create WHERE revision = ?",
                codec.encode(command),
                revision);
    }

    /** Sets the newest revision in {@code pharos_state}. Call this before the commit. */
    public static void advance(WriteBatch batch, long revision) {
        batch.add("UPDATE pharos_state SET revision = ? WHERE id = 1", revision);
    }

    /**
     * Forces all nodes to reload all tables. To do that, it commits a new revision without a
     * command. Each node sees the gap in the change log and reloads.
     */
    public static void skip(Session session) throws SQLException {
        WriteBatch batch = new WriteBatch(session.dialect());
        advance(batch, lock(session).revision() + 1);
        batch.commit(session);
    }

    /**
     * Like {@link #skip}, unless another node has skipped a revision after {@code seen}. With two
     * skipped revisions, each node would think that it has missed a command.
     */
    public static void skipOnce(Session session, long seen) throws SQLException {
        long head = lock(session).revision();
        if (session.number("SELECT COUNT(*) FROM pharos_change WHERE revision > ?", seen)
                < head - seen) {
            session.rollback();
            return;
        }
        WriteBatch batch = new WriteBatch(session.dialect());
        advance(batch, head + 1);
        batch.commit(session);
    }

    /**
     * Tests whether the database accepts writes, with an update that changes nothing. Fails if the
     * database is read-only.
     */
    public static void probe(Session session) throws SQLException {
        String sql = "UPDATE pharos_state SET revision = revision WHERE id = 1";
        var update = new WriteBatch.Statement(sql, List.of());
        var isWritable =
                new WriteBatch.Statement("SELECT " + session.dialect().isWritable(), List.of());
        beginStateChange(session);
        requireWritable(session, session.send(List.of(update, isWritable)).getFirst());
    }

    /**
     * Fails if the server is read-only. This check is needed because MySQL lets an administrator
     * account write to a read-only replica, and the master would never receive such a write.
     */
    private static void requireWritable(Session session, String isWritable) throws SQLException {
        if (isWritable.equals("0")) {
            throw SqlErrors.readOnly(session.dialect());
        }
    }

    /**
     * Repairs {@code pharos_state} if its revision is lower than the last revision in {@code
     * pharos_change}, and commits. This can happen if only some tables were restored from a dump.
     */
    public static void repair(Session session) throws SQLException {
        Optional<Long> behind =
                session.findNumber(
                        "SELECT c.last FROM pharos_state s JOIN (SELECT MAX(revision) AS last FROM"
                                + " pharos_change) c ON s.revision < c.last WHERE s.id = 1");
        if (behind.isPresent()) {
            session.update(
                    "UPDATE pharos_state SET revision = ? WHERE id = 1 AND revision < ?",
                    behind.get(),
                    behind.get());
            session.commit();
        }
    }

    /** Passes all changes after the given revision to the consumer, in order. */
    public void after(Session session, long revision, Consumer<Change> consumer)
            throws SQLException {
        session.each(
                "SELECT revision, operation_id, config_id, history_id, "
                        + session.dialect().seconds("gmt_create")
                        + ", command FROM pharos_change WHERE revision > ? ORDER BY revision",
                row -> consumer.accept(change(row)),
                revision);
    }

    private Change change(ResultRow row) throws SQLException {
        var stamp = new CommitStamp(row.number(1), row.number(3), row.number(4), row.millis(5));
        return new Change(uuid(row.bytes(2)).orElseThrow(), decode(row), stamp);
    }

    private ConfigCommand decode(ResultRow row) throws SQLException {
        try {
            return codec.decode(row.bytes(6));
        } catch (IOException e) {
            throw new SQLException(
                    "change " + row.number(1) + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Deletes a limited number of old changes. Returns whether more old changes may remain. */
    public static boolean purge(Session session) throws SQLException {
        String old =
                "gmt_create < NOW() - INTERVAL '"
                        + KEPT_HOURS
                        + "' HOUR AND revision < ? ORDER BY revision";
        String delete =
                session.dialect().deleteSome("pharos_change", "revision", old, DELETED_AT_ONCE);
        return session.update(delete, end(session).revision()) == DELETED_AT_ONCE;
    }

    private static byte[] bytes(UUID id) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .array();
    }

    private static Optional<UUID> uuid(byte[] bytes) {
        if (bytes.length != 2 * Long.BYTES) {
            return Optional.empty();
        }
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return Optional.of(new UUID(buffer.getLong(), buffer.getLong()));
    }
}
