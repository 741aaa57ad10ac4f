package dev.pharos.server.storage.tables;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.storage.connection.ColumnZone;
import dev.pharos.server.storage.connection.ResultRow;
import dev.pharos.server.storage.connection.Row;
import dev.pharos.server.storage.connection.RowId;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.connection.WriteBatch;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.stream.Gatherers;

/**
 * Reads and writes the main versions of configurations in the tables {@code config_info} and {@code
 * config_tags_relation}.
 */
public final class FormalTable {
    public static final String NAME = "config_info";
    private static final String LABELS = "config_tags_relation";
    private static final String SELECT_LABELS = "SELECT id, tag_name FROM ";

    /** Limits the configurations in one query, so that the database answers it quickly. */
    private static final int LOCKED_AT_ONCE = 500;

    /**
     * Ranks the rows of one configuration. The node serves the highest row.
     *
     * <p>A normal row ranks above a mirror row (see {@link PublicTenant}). If both rows are normal,
     * or both are mirror rows, the newer row ranks higher.
     */
    static final Comparator<Stored> PREFERENCE =
            Comparator.comparing((Stored row) -> !row.isMirror())
                    .thenComparingLong(row -> row.config().modified().atMillis())
                    .thenComparingLong(row -> row.config().id());

    private final TableColumns columns;
    private final ColumnZone zone;
    private final PublicTenant tenants;
    private final String indexHint;
    private final String select;

    /**
     * A row of {@code config_info}.
     *
     * @param tenant the namespace, exactly as it is stored in the column {@code tenant_id}
     * @param isServable false for a mirror row that no client may get
     */
    record Stored(String tenant, Configuration config, boolean isServable) {
        boolean isMirror() {
            return config.modified().author().user().equals(PublicTenant.MIRROR_USER);
        }

        Stored servable() {
            return new Stored(tenant, config, true);
        }
    }

    /**
     * A row of {@code config_info} without its content.
     *
     * @param length the length of the content in bytes, or a negative number if it was not
     *     requested
     */
    record Summary(Stored stored, String md5, long length) {}

    FormalTable(TableColumns columns, PublicTenant tenants, String indexHint) {
        this.indexHint = indexHint;
        this.columns = columns;
        this.zone = columns.configZone();
        this.tenants = tenants;
        this.select = select("content", "");
    }

    private String select(String content, String more) {
        return "SELECT id, data_id, group_id, tenant_id, "
                + content
                + ", type, "
                + columns.dataKey(NAME)
                + ", app_name, c_desc, c_use, effect, c_schema, src_user, src_ip, "
                + columns.configTimes()
                + more
                + " FROM ";
    }

    /**
     * Passes all servable rows to the consumer. Rows without a group are skipped, because they do
     * not belong to any configuration.
     */
    void all(Session session, Consumer<Stored> consumer) throws SQLException {
        Map<Long, List<String>> labels = labels(session);
        session.each(
                select + columns.readable(NAME) + whereServable(session),
                row -> consumer.accept(read(row, labels).servable()));
    }

    private String whereServable(Session session) throws SQLException {
        StringJoiner servable = new StringJoiner(", ", " OR id IN (", ")").setEmptyValue("");
        servedMirrors(session).forEach(id -> servable.add(id.toString()));
        return " WHERE group_id <> '' AND (NOT " + PublicTenant.MIRROR_OF_PUBLIC + servable + ")";
    }

    private Set<Long> servedMirrors(Session session) throws SQLException {
        return new Nacos33Tables(session, columns).servedMirrors(NAME);
    }

    /** Marks the mirror rows that are served, among the rows that {@link #lock} has found. */
    void admitMirrors(Session session, Map<ConfigKey, List<Stored>> found) throws SQLException {
        if (found.values().stream().anyMatch(rows -> rows.stream().noneMatch(Stored::isServable))) {
            Set<Long> served = servedMirrors(session);
            for (List<Stored> rows : found.values()) {
                rows.replaceAll(row -> served.contains(row.config().id()) ? row.servable() : row);
            }
        }
    }

    /**
     * Works like {@link #all}, but leaves out the contents.
     *
     * @param computesMd5 whether to compute the md5 from the content, instead of reading the md5
     *     column
     */
    void summaries(
            Session session, boolean computesMd5, boolean hasLength, Consumer<Summary> consumer)
            throws SQLException {
        Map<Long, List<String>> labels = labels(session);
        String more =
                // To compute the md5, select the content and hash it in Java. MySQL 9.6 has no
                // MD5() function.
                (computesMd5 ? ", content" : ", md5")
                        + (hasLength ? ", OCTET_LENGTH(content)" : ", -1");
        String query = select("''", more) + columns.readable(NAME) + whereServable(session);
        Session.RowConsumer summarize =
                row ->
                        consumer.accept(
                                new Summary(
                                        read(row, labels).servable(),
                                        computesMd5
                                                ? ConfigContent.of(row.text(17), "", "").md5()
                                                : row.text(17),
                                        row.number(18)));
        if (computesMd5) {
            session.each(query, summarize);
        } else {
            session.eachSmall(query, summarize);
        }
    }

    private Map<Long, List<String>> labels(Session session) throws SQLException {
        Map<Long, List<String>> labels = new HashMap<>();
        session.eachSmall(
                SELECT_LABELS + columns.readable(LABELS) + " ORDER BY nid",
                row -> addLabel(labels, row));
        return labels;
    }

    private static void addLabel(Map<Long, List<String>> labels, ResultRow row)
            throws SQLException {
        labels.computeIfAbsent(row.number(1), _ -> new ArrayList<>()).add(row.text(2));
    }

    /**
     * Returns the queries that lock the rows of the given configurations and read their tags.
     *
     * @param found the map that receives the rows of each configuration. The row that is served
     *     comes first.
     */
    List<Session.Query> lock(
            String forUpdate, Set<ConfigKey> keys, Map<ConfigKey, List<Stored>> found) {
        return keys.stream()
                .gather(Gatherers.windowFixed(LOCKED_AT_ONCE))
                .flatMap(part -> lockPart(forUpdate, new HashSet<>(part), found).stream())
                .toList();
    }

    private List<Session.Query> lockPart(
            String forUpdate, Set<ConfigKey> keys, Map<ConfigKey, List<Stored>> found) {
        // Builds one SQL condition for all data IDs with the same namespace and group. The database
        // evaluates that faster than one condition for each configuration.
        Map<List<Object>, List<ConfigKey>> groups = new HashMap<>();
        for (ConfigKey key : keys) {
            groups.computeIfAbsent(List.of(key.namespace(), key.group()), _ -> new ArrayList<>())
                    .add(key);
        }
        StringJoiner conditions = new StringJoiner(" OR ", " WHERE ", "");
        List<Object> values = new ArrayList<>();
        for (List<ConfigKey> some : groups.values()) {
            ConfigKey first = some.getFirst();
            conditions.add(
                    "group_id = ? AND "
                            + PublicTenant.condition(first.namespace().isPublic())
                            + " AND data_id IN ("
                            + String.join(", ", Collections.nCopies(some.size(), "?"))
                            + ")");
            values.add(first.group());
            values.add(first.namespace().id());
            some.forEach(key -> values.add(key.dataId()));
        }
        Map<Long, List<String>> labels = new HashMap<>();
        String ofLabels = " WHERE id IN (SELECT id FROM " + NAME + conditions + ") ORDER BY nid";
        Session.RowConsumer collect =
                row -> {
                    Stored one = read(row, labels);
                    ConfigKey key = one.config().key();
                    if (keys.contains(key)) {
                        // SQL may ignore case and return extra rows. Keep only the exact matches.
                        List<Stored> same = found.computeIfAbsent(key, _ -> new ArrayList<>());
                        same.add(one);
                        same.sort(PREFERENCE.reversed());
                    }
                };
        return List.of(
                new Session.Query(
                        SELECT_LABELS + LABELS + ofLabels, values, row -> addLabel(labels, row)),
                new Session.Query(
                        select + NAME + indexHint + conditions + forUpdate, values, collect));
    }

    private Stored read(ResultRow row, Map<Long, List<String>> labels) throws SQLException {

        Author author = new Author(row.text(13), row.text(14));
        return new Stored(
                row.text(4),
                new Configuration(
                        row.key(),
                        row.number(1),
                        // The md5 is computed, because the stored md5 may be missing or wrong.
                        ConfigContent.of(row.text(5), row.text(6), row.text(7)),
                        new ConfigMetadata(
                                row.optional(8),
                                Optional.ofNullable(labels.get(row.number(1))),
                                row.optional(9),
                                row.optional(10),
                                row.optional(11),
                                row.optional(12)),
                        new AuditStamp(author, zone.millis(row, 15)),
                        new AuditStamp(author, zone.millis(row, 16))),
                !PublicTenant.isMirrorOfPublic(row.text(4), author.user()));
    }

    /**
     * Inserts or updates a configuration, and returns the id of its row. In the public namespace,
     * it may write a second row for compatibility with Nacos 3 (see {@link PublicTenant}).
     */
    RowId write(WriteBatch batch, Configuration config, List<Stored> rows) {
        List<RowId> written = new ArrayList<>();
        List<Stored> kept = rows;
        if (rows.stream().noneMatch(Stored::isServable)) {
            // The rows belong to a deleted configuration. The new one must not inherit their tags.
            remove(batch, rows);
            kept = List.of();
        }
        for (String tenant : tenants.written(config.key().namespace())) {
            Row row = row(config, tenant);
            // The unique index does not cover a NULL tenant, so there can be duplicate rows. All of
            // them are updated. Their times are then equal, so the highest id is served.
            List<Stored> old = kept.stream().filter(one -> one.tenant().equals(tenant)).toList();
            old.forEach(one -> update(batch, config, one, row));
            RowId id =
                    old.stream()
                            .map(one -> one.config().id())
                            .max(Long::compare)
                            .map(RowId::of)
                            .orElseGet(() -> batch.insert(NAME, key(config, tenant).and(row)));
            if (old.isEmpty()) {
                writeLabels(batch, id, tenant, config);
            }
            written.add(id);
        }
        return written.getFirst();
    }

    private void update(WriteBatch batch, Configuration config, Stored old, Row row) {
        RowId id = RowId.of(old.config().id());
        batch.change(NAME, key(config, old.tenant()).with("id", id), row);
        if (!config.metadata().tags().equals(old.config().metadata().tags())) {
            writeLabels(batch, id, old.tenant(), config);
        }
    }

    /**
     * Inserts a configuration with its original id, during a restore. The table must have been
     * empty before the restore.
     */
    void insert(WriteBatch batch, Configuration config) {
        String tenant = tenants.written(config.key().namespace()).getFirst();
        RowId id = RowId.of(config.id());
        batch.append(NAME, key(config, tenant).with("id", id).and(row(config, tenant)));
        writeLabels(batch, id, tenant, config);
    }

    /**
     * Deletes the tags that belong to manually deleted configurations. Otherwise a new
     * configuration with the same id would inherit these tags.
     */
    public static void removeOrphanedTags(Session session) throws SQLException {
        session.update(
                "DELETE FROM %1$s WHERE NOT EXISTS (SELECT 1 FROM %2$s c WHERE c.id = %1$s.id)"
                        .formatted(LABELS, NAME));
    }

    private Row key(Configuration config, String tenant) {
        return new Row()
                .key(config.key(), tenant)
                .time("gmt_create", config.created().atMillis(), zone);
    }

    private Row row(Configuration config, String tenant) {
        ConfigContent content = config.content();
        ConfigMetadata metadata = config.metadata();
        Row row =
                new Row()
                        .with("content", content.text())
                        .with("md5", content.md5())
                        .with("type", content.type())
                        .with("app_name", metadata.app().orElse(""))
                        .with("c_desc", metadata.desc().orElse(null))
                        .with("c_use", metadata.use().orElse(null))
                        .with("effect", metadata.effect().orElse(null))
                        .with("c_schema", metadata.schema().orElse(null))
                        .with("src_user", tenants.author(tenant, config.modified().author().user()))
                        .with("src_ip", columns.addresses(NAME, config.modified().author()))
                        .time("gmt_modified", config.modified().atMillis(), zone);
        return columns.has(NAME, "encrypted_data_key")
                ? row.with("encrypted_data_key", content.encryptedKey())
                : row;
    }

    /** Replaces the tags of a row, unless the configuration does not specify any. */
    private static void writeLabels(
            WriteBatch batch, RowId id, String tenant, Configuration config) {
        Optional<List<String>> labels = config.metadata().tags();
        if (labels.isPresent() && id.isKnown()) {
            batch.add("DELETE FROM " + LABELS + " WHERE id = ?", id.value());
        }
        for (String label : new LinkedHashSet<>(labels.orElse(List.of()))) {
            batch.append(
                    LABELS,
                    new Row()
                            .with("id", id)
                            .with("tag_name", label)
                            .with("tag_type", "")
                            .key(config.key(), tenant));
        }
    }

    void remove(WriteBatch batch, List<Stored> rows) {
        for (Stored row : rows) {
            long id = row.config().id();
            batch.add("DELETE FROM " + NAME + " WHERE id = ?", id);
            batch.add("DELETE FROM " + LABELS + " WHERE id = ?", id);
        }
    }
}
