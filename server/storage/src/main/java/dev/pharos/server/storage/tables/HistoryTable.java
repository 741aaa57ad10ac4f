package dev.pharos.server.storage.tables;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.CommitStamp;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.config.HistoryRow.VersionKey;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.spi.store.HistoryArchive;
import dev.pharos.server.storage.connection.ColumnZone;
import dev.pharos.server.storage.connection.ResultRow;
import dev.pharos.server.storage.connection.Row;
import dev.pharos.server.storage.connection.RowId;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.connection.WriteBatch;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads and writes the former versions of configurations in the table {@code his_config_info}. */
public record HistoryTable(TableColumns columns) {
    private static final String NAME = "his_config_info";
    private static final String GRAY = "gray";

    /**
     * The maximum number of history rows that a node loads into memory when it starts. The contents
     * of these rows are not loaded.
     */
    private static final int LOADED_MAX = 50_000;

    private static final int DELETED_AT_ONCE = 1_000;

    private static final int SMALL_BYTES = 32 << 10;

    /** The time by which the clocks go back when daylight saving time ends. */
    private static final long REPEATED_MILLIS = 3_600_000;

    /** MySQL converts a later time to NULL, which would match no row. */
    private static final long TIME_MAX_MILLIS = Integer.MAX_VALUE * 1_000L;

    private String keyColumns() {
        return "nid, data_id, group_id, tenant_id, app_name, "
                + columns.orElse(NAME, "gray_name", "''")
                + ", "
                + columns.orElse(NAME, "ext_info", "''");
    }

    /** Returns the newest rows, newest first. */
    List<HistoryRow> newest(Session session) throws SQLException {
        String sql =
                "SELECT nid FROM " + NAME + " ORDER BY nid DESC LIMIT 1 OFFSET " + (LOADED_MAX - 1);
        long first = session.findNumber(sql).orElse(0L);
        List<HistoryRow> rows = new ArrayList<>();
        Map<VersionKey, AuditStamp> published = new HashMap<>();
        session.eachSmall(
                selectRows("OCTET_LENGTH(content)", "nid >= ?"),
                row -> rows.add(read(row, published)),
                first);
        return rows.reversed();
    }

    private String selectRows(String size, String condition) {
        return "SELECT %s, op_type, md5, %s, src_user, src_ip, %s FROM %s WHERE %s ORDER BY nid"
                .formatted(
                        keyColumns(),
                        size,
                        columns.urlZone().select("gmt_modified"),
                        columns.readable(NAME),
                        condition);
    }

    /** Passes the rows of a configuration to the consumer, oldest first. */
    void scan(Session session, ConfigKey key, Consumer<HistoryRow> consumer) throws SQLException {
        String condition =
                "data_id = ? AND group_id = ? AND "
                        + PublicTenant.condition(key.namespace().isPublic());
        scan(
                session,
                condition,
                row -> row.key().equals(key),
                consumer,
                key.dataId(),
                key.group(),
                key.namespace().id());
    }

    /** Passes the rows of a namespace to the consumer, oldest first. */
    void scan(Session session, Namespace namespace, Consumer<HistoryRow> consumer)
            throws SQLException {
        scan(
                session,
                PublicTenant.condition(namespace.isPublic()),
                row -> row.key().namespace().equals(namespace),
                consumer,
                namespace.id());
    }

    /** Passes the rows between two times to the consumer, oldest first. */
    void scan(Session session, long firstMillis, long lastMillis, Consumer<HistoryRow> consumer)
            throws SQLException {
        scan(
                session,
                nearPeriod(),
                row ->
                        row.changed().atMillis() >= firstMillis
                                && row.changed().atMillis() <= lastMillis,
                consumer,
                nearPeriod(firstMillis, lastMillis));
    }

    private String nearPeriod() {
        return "gmt_modified BETWEEN "
                + columns.urlZone().place()
                + " AND "
                + columns.urlZone().place();
    }

    /** Widens a period, because the column has local times, which can repeat. */
    private Object[] nearPeriod(long firstMillis, long lastMillis) {
        return new Object[] {
            time(Math.min(firstMillis, TIME_MAX_MILLIS) - REPEATED_MILLIS),
            time(Math.min(lastMillis, TIME_MAX_MILLIS) + REPEATED_MILLIS)
        };
    }

    private Object time(long millis) {
        return columns.urlZone().value(Math.clamp(millis, 0, TIME_MAX_MILLIS));
    }

    Optional<HistoryRow> row(Session session, long number) throws SQLException {
        return session.find(selectRows("0", "nid = ?"), row -> read(row, new HashMap<>()), number);
    }

    /** Returns the versions that have a row with a higher number. */
    Set<VersionKey> changedAfter(Session session, long number) throws SQLException {
        Set<VersionKey> versions = new HashSet<>();
        scan(session, "nid > ?", _ -> true, row -> versions.add(row.versionKey()), number);
        return versions;
    }

    /** Ignores the rows that never expire, because they say nothing about the rows after them. */
    boolean hasRowBefore(Session session, long number, long millis) throws SQLException {
        String sql =
                "SELECT nid FROM %s WHERE nid < ? AND gmt_modified < %s%s LIMIT 1"
                        .formatted(
                                NAME,
                                columns.urlZone().place(),
                                except(new Nacos33Tables(session, columns).deletions()));
        return session.findNumber(sql, number, time(millis)).isPresent();
    }

    boolean isAmbiguous(Session session, long millis) throws SQLException {
        ColumnZone zone = columns.urlZone();
        long at = Math.clamp(millis, REPEATED_MILLIS, TIME_MAX_MILLIS - REPEATED_MILLIS);
        if (zone.offsetSeconds(session, at - REPEATED_MILLIS)
                <= zone.offsetSeconds(session, at + REPEATED_MILLIS)) {
            return false;
        }
        String sql =
                "SELECT %s FROM %s WHERE %s"
                        .formatted(
                                columns.orElse(NAME, "ext_info", "''"),
                                columns.readable(NAME),
                                nearPeriod());
        return session.query(
                        sql,
                        row -> ExtInfo.read(row.text(1)).changedMillis().isEmpty(),
                        nearPeriod(at - REPEATED_MILLIS, at + REPEATED_MILLIS))
                .contains(true);
    }

    /** Returns one span for each minute. The query needs only the index of the time column. */
    List<HistoryArchive.Span> spans(Session session) throws SQLException {
        ColumnZone zone = columns.urlZone();
        String sql =
                "SELECT MAX(nid), %s FROM %s GROUP BY FLOOR(%s / 60)"
                        .formatted(
                                zone.select("MIN(gmt_modified)"),
                                NAME,
                                zone.select("gmt_modified"));
        return session.query(
                sql, row -> new HistoryArchive.Span(row.number(1), zone.millis(row, 2)));
    }

    Map<Long, HistoryRow.Body> smallBodies(Session session, List<Long> numbers)
            throws SQLException {
        Map<Long, HistoryRow.Body> bodies = new HashMap<>();
        session.each(
                "%s WHERE nid IN (%s) AND OCTET_LENGTH(content) <= %s"
                        .formatted(selectBody(), joined(numbers), SMALL_BYTES),
                row -> bodies.put(row.number(1), body(row)));
        return bodies;
    }

    private static String except(Set<Long> numbers) {
        return numbers.isEmpty() ? "" : " AND nid NOT IN (" + joined(numbers) + ")";
    }

    private static String joined(Collection<Long> numbers) {
        return numbers.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    /**
     * Reads rows without their sizes, because the database would read each content to measure it.
     *
     * @param isExact repeats the condition, because SQL may ignore case and fractions of a second
     */
    private void scan(
            Session session,
            String condition,
            Predicate<HistoryRow> isExact,
            Consumer<HistoryRow> consumer,
            Object... values)
            throws SQLException {
        Map<VersionKey, AuditStamp> published = new HashMap<>();
        session.each(
                selectRows("0", condition),
                found -> Optional.of(read(found, published)).filter(isExact).ifPresent(consumer),
                values);
    }

    /**
     * Reads a history row.
     *
     * @param published the author and time of the previous change of each main version and each
     *     gray release. This method updates the map.
     */
    private HistoryRow read(ResultRow row, Map<VersionKey, AuditStamp> published)
            throws SQLException {
        VersionKey version = new VersionKey(row.key(), row.text(6));
        ExtInfo info = ExtInfo.read(row.text(7));
        HistoryRow.Operation operation =
                HistoryRow.Operation.ofLetter(row.text(8).strip())
                        .orElse(HistoryRow.Operation.UPDATE);
        long local = columns.urlZone().millis(row, 13);
        // The exact time only decides between the two meanings of a repeated local time.
        long millis =
                info.changedMillis()
                        .filter(exact -> Math.abs(exact - local) == REPEATED_MILLIS)
                        .orElse(local);
        AuditStamp changed = new AuditStamp(new Author(row.text(11), row.text(12)), millis);
        Optional<AuditStamp> previous =
                Optional.ofNullable(
                        operation == HistoryRow.Operation.DELETE
                                ? published.remove(version)
                                : published.put(version, changed));
        return new HistoryRow(
                row.number(1),
                version.key(),
                operation,
                row.text(9),
                info.type(),
                row.number(10),
                info.metadata(row.optional(5)).withoutLargeSchema(),
                row.optional(6).map(info::rule),
                operation == HistoryRow.Operation.INSERT ? changed : info.published(previous),
                changed);
    }

    /**
     * Passes the content and metadata of each history row to the consumer, in order of row number.
     * Starts with the row number {@code first}.
     */
    void bodies(Session session, long first, BiConsumer<Long, HistoryRow.Body> consumer)
            throws SQLException {
        session.each(
                selectBody() + " WHERE nid >= ? ORDER BY nid",
                row -> consumer.accept(row.number(1), body(row)),
                first);
    }

    private String selectBody() {
        return "SELECT %s, content, %s FROM %s"
                .formatted(keyColumns(), columns.dataKey(NAME), columns.readable(NAME));
    }

    private static HistoryRow.Body body(ResultRow row) throws SQLException {
        ExtInfo info = ExtInfo.read(row.text(7));
        return new HistoryRow.Body(
                row.key(),
                ConfigContent.of(row.text(8), info.type(), row.text(9)),
                info.metadata(row.optional(5)),
                info.hasMetadata());
    }

    /** Returns the content of a row. */
    Optional<HistoryRow.Body> body(Session session, long number) throws SQLException {
        return session.find(selectBody() + " WHERE nid = ?", HistoryTable::body, number);
    }

    /**
     * Writes a history row, and returns its number.
     *
     * <p>Gray releases get no row in tables from before Nacos 2.5, because those Nacos versions
     * would show the row as a change of the main version.
     *
     * @param id the id of the configuration, or 0 if it is new
     */
    RowId write(WriteBatch batch, HistoryRow.RowWithBody change, String tenant, long id) {
        return hasPlaceFor(change.row())
                ? batch.insert(NAME, values(change, tenant, id))
                : RowId.of(CommitStamp.NO_ROW);
    }

    /**
     * Inserts a history row with its original row number. Use this only to fill a table that was
     * empty.
     *
     * <p>Numbers generated by the database could put the history out of order, because a batch may
     * insert its rows in any order.
     */
    public void copy(WriteBatch batch, HistoryRow.RowWithBody change, String tenant) {
        if (hasPlaceFor(change.row())) {
            batch.append(NAME, values(change, tenant, 0).with("nid", change.row().number()));
        }
    }

    private boolean hasPlaceFor(HistoryRow row) {
        return row.gray().isEmpty() || recordsGrays();
    }

    boolean recordsGrays() {
        return columns.has(NAME, "gray_name");
    }

    private Row values(HistoryRow.RowWithBody change, String tenant, long id) {
        HistoryRow row = change.row();
        Author author = row.changed().author();
        Row values =
                new Row()
                        .with("id", id)
                        .key(row.key(), tenant)
                        .with("app_name", row.metadata().app().orElse(""))
                        .with("content", change.body().content().text())
                        .with("md5", row.md5())
                        .with("op_type", row.operation().letter())
                        .with("src_user", author.user())
                        .with("src_ip", columns.addresses(NAME, author))
                        .time("gmt_create", row.changed().atMillis(), columns.urlZone())
                        .time("gmt_modified", row.changed().atMillis(), columns.urlZone());
        if (columns.has(NAME, "encrypted_data_key")) {
            values.with("encrypted_data_key", change.body().content().encryptedKey());
        }
        if (columns.has(NAME, "ext_info")) {
            values.with("ext_info", ExtInfo.write(change));
        }
        if (row.gray().isPresent()) {
            values.with("publish_type", GRAY).with("gray_name", row.gray().get().name());
        } else if (columns.has(NAME, "publish_type")) {
            values.with("publish_type", "formal");
        }
        return values;
    }

    /** Writes rows that belong to no command. Does not commit. */
    void writeAll(Session session, List<HistoryRow.RowWithBody> rows, PublicTenant tenants)
            throws SQLException {
        for (List<HistoryRow.RowWithBody> part : WriteBatch.parts(rows)) {
            WriteBatch batch = new WriteBatch(session.dialect());
            for (HistoryRow.RowWithBody one : part) {
                batch.append(
                        NAME,
                        values(one, tenants.written(one.row().key().namespace()).getFirst(), 0));
            }
            batch.send(session);
        }
    }

    /**
     * Deletes a limited number of rows that are older than a time. Returns whether more old rows
     * may remain.
     *
     * @param kept the numbers of the rows that must stay, however old they are
     */
    public boolean purge(Session session, long beforeMillis, Set<Long> kept) throws SQLException {
        String old = "gmt_modified < " + columns.urlZone().place() + except(kept);
        String delete = session.dialect().deleteSome(NAME, "nid", old, DELETED_AT_ONCE);
        return session.update(delete, time(beforeMillis)) == DELETED_AT_ONCE;
    }
}
