package dev.pharos.server.storage.connection;

import dev.pharos.core.memory.MemorySize;
import dev.pharos.server.storage.mysql.MysqlErrors;
import dev.pharos.server.storage.mysql.MysqlSql;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Changes of one transaction that are sent together, because each round trip prolongs the time for
 * which the log is locked. The database stops at the first statement that fails.
 *
 * <p>Order: statements that were added as such, then rows that exist, then new rows, and then those
 * that may refer to the ids of new rows. Within each kind the order is open, so a batch changes
 * each row once.
 */
public final class WriteBatch {
    /** Part of the largest packet that is used, because escaped texts are longer. */
    private static final int PACKET_PART = 4;

    private final List<Statement> statements = new ArrayList<>();
    private final Map<String, MultiRowInsert> changed = new LinkedHashMap<>();
    private final Map<String, MultiRowInsert> inserted = new LinkedHashMap<>();
    private final Map<String, MultiRowInsert> appended = new LinkedHashMap<>();

    /** Statement with its values. */
    public record Statement(String sql, List<@Nullable Object> values) {
        long bytes() {
            return sql.length() + WriteBatch.bytes(values);
        }
    }

    /**
     * Ids that the database gives to the rows of one statement.
     *
     * @param first expression for the first one
     */
    private record GivenIds(String first, List<RowId> ids) {}

    /** Returns the size of values without the escaping of texts. */
    static long bytes(Iterable<? extends @Nullable Object> values) {
        long sum = 0;
        for (Object value : values) {
            sum +=
                    switch (value) {
                        case String text -> MemorySize.utf8(text);
                        case byte[] bytes -> bytes.length;
                        case null, default -> Long.BYTES;
                    };
        }
        return sum;
    }

    /** Adds a statement. */
    public void add(String sql, @Nullable Object... values) {
        statements.add(new Statement(sql, Arrays.asList(values)));
    }

    /** Adds a row whose id is needed by appended rows or after the commit. */
    public RowId insert(String table, Row row) {
        return of(inserted, MultiRowInsert.head(table, row), "").addNew(row);
    }

    /** Adds a row, which may refer to the id of another one. */
    public void append(String table, Row row) {
        of(appended, MultiRowInsert.head(table, row), "").add(row);
    }

    /**
     * Changes a row that exists and is locked.
     *
     * @param key its id, and other columns that keep their values and have no default
     */
    public void change(String table, Row key, Row row) {
        Row whole = key.and(row);
        of(changed, MultiRowInsert.head(table, whole), MysqlSql.replacing(row.values().keySet()))
                .add(whole);
    }

    private static MultiRowInsert of(Map<String, MultiRowInsert> all, String head, String tail) {
        return all.computeIfAbsent(head + tail, _ -> new MultiRowInsert(head, tail));
    }

    /** Sends all changes and commits. Then the ids of new rows are known. */
    public void commit(Session session) throws SQLException {
        List<GivenIds> given = new ArrayList<>();
        List<Statement> all = all(session.packetMax() / PACKET_PART, given);
        all.add(new Statement("COMMIT", List.of()));
        if (!given.isEmpty()) {
            StringJoiner firsts = new StringJoiner(", ", "SELECT " + MysqlSql.ID_STEP + ", ", "");
            given.forEach(one -> firsts.add(one.first()));
            all.add(new Statement(firsts.toString(), List.of()));
        }
        List<Long> numbers = send(session, all);
        for (int i = 0; i < given.size(); i++) {
            long first = numbers.get(i + 1);
            given.get(i).ids().forEach(id -> id.resolve(first, numbers.getFirst()));
        }
    }

    /** Sends all changes, as a part of the transaction. */
    public void send(Session session) throws SQLException {
        List<Statement> all = all(session.packetMax() / PACKET_PART, new ArrayList<>());
        if (!all.isEmpty()) {
            send(session, all);
        }
    }

    /**
     * Returns the statements in their order.
     *
     * @param given receives the ids that the database gives
     */
    private List<Statement> all(long bytesMax, List<GivenIds> given) {
        List<Statement> all = new ArrayList<>(statements);
        for (MultiRowInsert rows : changed.values()) {
            rows.parts(bytesMax).forEach(part -> all.add(part.statement()));
        }
        List<MultiRowInsert.Part> parts =
                inserted.values().stream().flatMap(rows -> rows.parts(bytesMax).stream()).toList();
        for (MultiRowInsert.Part part : parts) {
            all.add(part.statement());
            // Each later statement that adds rows with ids replaces the last id.
            String first = MysqlSql.idVariable(given.size());
            all.add(new Statement("SET " + first + " = " + MysqlSql.LAST_ID, List.of()));
            given.add(new GivenIds(first, part.ids()));
            for (int i = 0; i < part.ids().size(); i++) {
                part.ids().get(i).locate(first, i);
            }
        }
        for (MultiRowInsert rows : appended.values()) {
            rows.parts(bytesMax).forEach(part -> all.add(part.statement()));
        }
        return all;
    }

    private static List<Long> send(Session session, List<Statement> all) throws SQLException {
        List<Statement> packet = new ArrayList<>();
        long bytes = 0;
        for (Statement statement : all) {
            long its = statement.bytes();
            if (its > session.packetMax()) {
                throw MysqlErrors.tooLarge(
                        "the statement has "
                                + its
                                + " bytes, and max_allowed_packet of the database is "
                                + session.packetMax());
            }
            if (!packet.isEmpty() && bytes + its > session.packetMax() / PACKET_PART) {
                session.send(packet);
                packet.clear();
                bytes = 0;
            }
            packet.add(statement);
            bytes += its;
        }
        return session.send(packet);
    }
}
