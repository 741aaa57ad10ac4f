package dev.pharos.server.storage.connection;

import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.storage.dialect.Dialect;
import dev.pharos.server.storage.dialect.SqlErrors;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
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

    /**
     * The maximum number of parameters in one packet, which is enough for about 300 rows. The
     * database answers only after a whole packet, so a larger packet could look like an outage.
     */
    static final int VALUES_MAX = 5_000;

    /** The maximum number of statements in one packet, for the same reason. */
    private static final int STATEMENTS_MAX = 500;

    private static final int SENT_AT_ONCE = 100;

    private final Dialect dialect;
    private final List<Statement> statements = new ArrayList<>();
    private final Map<MultiRowInsert.Shape, MultiRowInsert> changed = new LinkedHashMap<>();
    private final Map<MultiRowInsert.Shape, MultiRowInsert> inserted = new LinkedHashMap<>();
    private final Map<MultiRowInsert.Shape, MultiRowInsert> appended = new LinkedHashMap<>();

    /** An SQL statement with its parameters. */
    public record Statement(String sql, List<@Nullable Object> values) {
        long bytes() {
            return sql.length() + WriteBatch.bytes(values);
        }
    }

    /**
     * The ids that the database generates for the rows of one statement.
     *
     * @param variable the SQL variable in which the statement saves the ids
     */
    private record GivenIds(String variable, List<RowId> ids) {}

    public WriteBatch(Dialect dialect) {
        this.dialect = dialect;
    }

    public Dialect dialect() {
        return dialect;
    }

    /** Splits many items into parts, each of which is small enough for one batch. */
    public static <T> List<List<T>> parts(List<T> all) {
        return all.stream().gather(Gatherers.windowFixed(SENT_AT_ONCE)).toList();
    }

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
        return of(inserted, table, row, List.of()).addNew(row);
    }

    /** Inserts a row that may refer to the id of another new row. */
    public void append(String table, Row row) {
        of(appended, table, row, List.of()).add(row);
    }

    /**
     * Updates a row that exists and is locked. The update is sent as an INSERT that replaces the
     * row.
     *
     * @param key the id of the row, and the current values of all other columns that an INSERT
     *     requires
     */
    public void change(String table, Row key, Row row) {
        Row whole = key.and(row);
        of(changed, table, whole, List.copyOf(row.values().keySet())).add(whole);
    }

    private static MultiRowInsert of(
            Map<MultiRowInsert.Shape, MultiRowInsert> all,
            String table,
            Row row,
            List<String> replaced) {
        var shape = new MultiRowInsert.Shape(table, List.copyOf(row.values().keySet()), replaced);
        return all.computeIfAbsent(shape, MultiRowInsert::new);
    }

    /** Sends all changes and commits. Afterwards, the ids of the new rows are known. */
    public void commit(Session session) throws SQLException {
        List<GivenIds> given = new ArrayList<>();
        List<Statement> all = all(session.packetMax() / PACKET_PART, given);
        session.epilogue().ifPresent(sql -> all.add(new Statement(sql, List.of())));
        if (!given.isEmpty()) {
            StringJoiner select = new StringJoiner(", ", "SELECT ", "");
            given.forEach(one -> select.add(dialect.savedIds(one.variable())));
            all.add(new Statement(select + ";COMMIT", List.of()));
        } else {
            all.add(new Statement("COMMIT", List.of()));
        }
        List<String> selected = send(session, all);
        session.transactionEnded();
        for (int i = 0; i < given.size(); i++) {
            long[] saved =
                    Stream.of(selected.get(i).split(",", -1)).mapToLong(Long::parseLong).toArray();
            List<RowId> ids = given.get(i).ids();
            for (int row = 0; row < ids.size(); row++) {
                ids.get(row).resolve(dialect.idOf(saved, row));
            }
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
            rows.parts(dialect, bytesMax).forEach(part -> all.add(part.statement()));
        }
        for (MultiRowInsert rows : inserted.values()) {
            for (MultiRowInsert.Part part : rows.parts(dialect, bytesMax)) {
                String variable = "ids" + given.size();
                String idColumn = TableColumns.idColumn(rows.table());
                String sql = dialect.savingIds(part.statement().sql(), idColumn, variable);
                all.add(new Statement(sql, part.statement().values()));
                given.add(new GivenIds(variable, part.ids()));
                for (int i = 0; i < part.ids().size(); i++) {
                    part.ids().get(i).locate(dialect.savedId(variable, i));
                }
            }
        }
        for (MultiRowInsert rows : appended.values()) {
            rows.parts(dialect, bytesMax).forEach(part -> all.add(part.statement()));
        }
        return all;
    }

    /**
     * Sends the statements. If a text cannot be stored, rolls back and fails with the name of its
     * column.
     */
    private List<String> send(Session session, List<Statement> all) throws SQLException {
        try {
            return sendInPackets(session, all);
        } catch (SQLException e) {
            if (!SqlErrors.UNSTORABLE.match(e)) {
                throw e;
            }
            session.rollback();
            TableColumns columns = TableColumns.read(session);
            throw Stream.of(changed, inserted, appended)
                    .flatMap(kind -> kind.values().stream())
                    .flatMap(rows -> rows.findUnstorable(columns).stream())
                    .findFirst()
                    .map(SqlErrors::unstorable)
                    .orElse(e);
        }
    }

    private static List<String> sendInPackets(Session session, List<Statement> all)
            throws SQLException {
        int values = 0;
        List<Statement> packet = new ArrayList<>();
        long bytes = 0;
        for (Statement statement : all) {
            long its = statement.bytes();
            if (its > session.packetMax()) {
                throw SqlErrors.unstorable(
                        new Phrase(
                                        "the SQL statement has {size} bytes, but the limit"
                                                + " max_allowed_packet of the database is {max}")
                                .with("size", its)
                                .with("max", session.packetMax()));
            }
            if (!packet.isEmpty()
                    && (bytes + its > session.packetMax() / PACKET_PART
                            || packet.size() == STATEMENTS_MAX
                            || values + statement.values().size() > VALUES_MAX)) {
                session.send(packet);
                packet.clear();
                values = 0;
                bytes = 0;
            }
            packet.add(statement);
            bytes += its;
            values += statement.values().size();
        }
        return session.send(packet);
    }
}
