package dev.pharos.server.storage.connection;

import dev.pharos.core.memory.MemorySize;
import dev.pharos.server.storage.dialect.MysqlDialect;
import dev.pharos.server.storage.dialect.SqlErrors;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Collects the SQL statements of one transaction and sends them together. Fewer round trips mean
 * that the change log is locked for a shorter time. The database stops at the first statement that
 * fails.
 *
 * <p>The batch sends plain statements first, then changes of existing rows, then new rows, and
 * finally the rows that may refer to the ids of new rows. The order within each of these kinds is
 * undefined, so a batch must change each row at most once.
 */
public final class WriteBatch {
    /**
     * A packet is filled only up to a quarter of MySQL's {@code max_allowed_packet}. The rest is a
     * reserve for the escape characters that the driver adds.
     */
    private static final int PACKET_PART = 4;

    private final List<Statement> statements = new ArrayList<>();
    private final Map<String, MultiRowInsert> changed = new LinkedHashMap<>();
    private final Map<String, MultiRowInsert> inserted = new LinkedHashMap<>();
    private final Map<String, MultiRowInsert> appended = new LinkedHashMap<>();

    /** An SQL statement with its parameters. */
    public record Statement(String sql, List<@Nullable Object> values) {
        long bytes() {
            return sql.length() + WriteBatch.bytes(values);
        }
    }

    /**
     * The ids that the database generates for the rows of one statement.
     *
     * @param first the SQL expression for the first id
     */
    private record GivenIds(String first, List<RowId> ids) {}

    /** Returns the size of the values in bytes, before any escaping. */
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

    public void add(String sql, @Nullable Object... values) {
        statements.add(new Statement(sql, Arrays.asList(values)));
    }

    /**
     * Inserts a row and returns a placeholder for its id. Rows that are added with {@link #append}
     * can refer to this placeholder. The value of the id is known after the commit.
     */
    public RowId insert(String table, Row row) {
        return of(inserted, MultiRowInsert.head(table, row), "").addNew(row);
    }

    /** Inserts a row that may refer to the id of another new row. */
    public void append(String table, Row row) {
        of(appended, MultiRowInsert.head(table, row), "").add(row);
    }

    /**
     * Updates a row that exists and is locked. The update is sent as INSERT ... ON DUPLICATE KEY
     * UPDATE.
     *
     * @param key the id of the row, and the current values of all other columns that an INSERT
     *     requires
     */
    public void change(String table, Row key, Row row) {
        Row whole = key.and(row);
        of(
                        changed,
                        MultiRowInsert.head(table, whole),
                        MysqlDialect.replacing(row.values().keySet()))
                .add(whole);
    }

    private static MultiRowInsert of(Map<String, MultiRowInsert> all, String head, String tail) {
        return all.computeIfAbsent(head + tail, _ -> new MultiRowInsert(head, tail));
    }

    /** Sends all changes and commits. Afterwards, the ids of the new rows are known. */
    public void commit(Session session) throws SQLException {
        List<GivenIds> given = new ArrayList<>();
        List<Statement> all = all(session.packetMax() / PACKET_PART, given);
        all.add(new Statement("COMMIT", List.of()));
        if (!given.isEmpty()) {
            StringJoiner firsts =
                    new StringJoiner(", ", "SELECT " + MysqlDialect.ID_STEP + ", ", "");
            given.forEach(one -> firsts.add(one.first()));
            all.add(new Statement(firsts.toString(), List.of()));
        }
        List<Long> numbers = send(session, all);
        for (int i = 0; i < given.size(); i++) {
            long first = numbers.get(i + 1);
            given.get(i).ids().forEach(id -> id.resolve(first, numbers.getFirst()));
        }
    }

    /** Sends all changes without committing the transaction. */
    public void send(Session session) throws SQLException {
        List<Statement> all = all(session.packetMax() / PACKET_PART, new ArrayList<>());
        if (!all.isEmpty()) {
            send(session, all);
        }
    }

    /**
     * Returns all statements in the order in which they must run.
     *
     * @param given the list to which the generated ids of each insert are added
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
            // Saves LAST_INSERT_ID() in a session variable, because the next insert changes its
            // value.
            String first = MysqlDialect.idVariable(given.size());
            all.add(new Statement(MysqlDialect.saveLastId(first), List.of()));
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
                throw SqlErrors.tooLarge(
                        "the SQL statement has "
                                + its
                                + " bytes, but the limit max_allowed_packet of the database is "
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
