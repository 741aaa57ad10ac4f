package dev.pharos.server.storage.tables;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.storage.connection.ResultRow;
import dev.pharos.server.storage.connection.Row;
import dev.pharos.server.storage.connection.RowId;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.connection.WriteBatch;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads and writes gray releases.
 *
 * <p>Nacos 2.5 stores all gray releases in {@code config_info_gray}. It also uses the older tables
 * {@code config_info_beta} and {@code config_info_tag} if they exist. So this class writes to all
 * of these tables, and also reads gray releases that exist only in an older table.
 */
record GrayTables(TableColumns columns, PublicTenant tenants, IndexHints hints) {
    static final String GRAY = "config_info_gray";
    static final String BETA = "config_info_beta";
    static final String TAG = "config_info_tag";

    /**
     * Sorts the duplicate rows of a gray release. The last row is the one that clients get. Mirror
     * rows (copies that Nacos 3 makes in the public namespace) come first, and then the normal
     * rows. Each of the two groups is sorted from oldest to newest.
     */
    private static final String ORDER =
            " ORDER BY COALESCE(src_user, '') = '"
                    + PublicTenant.MIRROR_USER
                    + "' DESC, gmt_modified, id";

    Map<ConfigKey, List<GrayRelease>> all(Session session) throws SQLException {
        return read(session, "", "");
    }

    /** Returns the gray releases of a configuration, and locks them. */
    List<GrayRelease> lock(Session session, ConfigKey key) throws SQLException {
        String where =
                " WHERE data_id = ? AND group_id = ? AND "
                        + PublicTenant.condition(key.namespace().isPublic());
        // The query can find other names too, because MySQL may ignore case.
        return read(
                        session,
                        where,
                        session.forUpdate(),
                        key.dataId(),
                        key.group(),
                        key.namespace().id())
                .getOrDefault(key, List.of());
    }

    private Map<ConfigKey, List<GrayRelease>> read(
            Session session, String where, String end, Object... values) throws SQLException {
        Map<ConfigKey, Map<String, GrayRelease>> found = new HashMap<>();
        for (String table : List.of(TAG, BETA, GRAY)) {
            // If a gray release is in several tables, the table that comes later in this list wins.
            if (columns.has(table)) {
                String rule =
                        switch (table) {
                            case GRAY -> "gray_rule";
                            case BETA -> "beta_ips";
                            default -> "tag_id";
                        };
                String sql =
                        "SELECT id, data_id, group_id, tenant_id, content, "
                                + columns.dataKey(table)
                                + ", app_name, src_user, src_ip, "
                                + columns.configTimes()
                                + ", "
                                + rule
                                + " FROM "
                                + columns.readable(table)
                                + (where.isEmpty() ? "" : hints.of(table))
                                + where
                                + ORDER
                                + end;
                read(session, found, table, sql, values);
            }
        }
        Map<ConfigKey, List<GrayRelease>> all = new HashMap<>();
        found.forEach((key, releases) -> all.put(key, List.copyOf(releases.values())));
        return all;
    }

    /** Mirror rows are rare, so a second query reads them only if the first query has met one. */
    private void read(
            Session session,
            Map<ConfigKey, Map<String, GrayRelease>> found,
            String table,
            String sql,
            Object[] values)
            throws SQLException {
        Set<Long> mirrors = new HashSet<>();
        session.each(
                sql,
                row -> {
                    if (row.text(3).isEmpty()) {
                        return;
                    }
                    if (PublicTenant.isMirrorOfPublic(row.text(4), row.text(8))) {
                        mirrors.add(row.number(1));
                    } else {
                        add(found, table, row);
                    }
                },
                values);
        if (!mirrors.isEmpty()) {
            mirrors.retainAll(new Nacos33Tables(session, columns).servedMirrors(table));
        }
        if (!mirrors.isEmpty()) {
            session.each(
                    sql,
                    row -> {
                        if (mirrors.contains(row.number(1))) {
                            add(found, table, row);
                        }
                    },
                    values);
        }
    }

    private void add(Map<ConfigKey, Map<String, GrayRelease>> found, String table, ResultRow row)
            throws SQLException {
        String text = row.text(12);
        Optional<GrayRelease.Rule> rule =
                switch (table) {
                    case GRAY -> GrayRuleJson.read(text);
                    case BETA -> Optional.of(new GrayRelease.AddressRule(text));
                    default -> Optional.of(new GrayRelease.TagRule(text));
                };
        if (rule.isEmpty()) {
            return;
        }
        Author author = new Author(row.text(8), row.text(9));
        GrayRelease release =
                new GrayRelease(
                        rule.get(),
                        row.number(1),
                        ConfigContent.of(row.text(5), "text", row.text(6)),
                        row.text(7),
                        new AuditStamp(author, columns.configZone().millis(row, 10)),
                        new AuditStamp(author, columns.configZone().millis(row, 11)));
        found.computeIfAbsent(row.key(), _ -> new HashMap<>()).put(rule.get().name(), release);
    }

    /** Writes a gray release to all tables that can hold it, and returns its id. */
    RowId write(Session session, WriteBatch batch, ConfigKey key, GrayRelease release)
            throws SQLException {
        List<RowId> written = new ArrayList<>();
        for (String table : tablesOf(release.rule())) {
            String user = release.modified().author().user();
            for (String tenant : tenants.written(key.namespace())) {
                Row row = row(table, release, tenants.author(tenant, user));
                List<Long> old = ids(session, table, key, tenant, release.rule());
                Row place =
                        new Row()
                                .key(key, tenant)
                                .time(
                                        "gmt_create",
                                        release.created().atMillis(),
                                        columns.configZone());
                if (old.isEmpty()) {
                    written.add(batch.insert(table, place.and(row)));
                } else {
                    old.forEach(id -> batch.change(table, place.with("id", id), row));
                    written.add(RowId.of(Collections.max(old)));
                }
            }
        }
        return written.getFirst();
    }

    void remove(Session session, WriteBatch batch, ConfigKey key, GrayRelease.Rule rule)
            throws SQLException {
        for (String table : tablesOf(rule)) {
            for (String tenant : tenants.written(key.namespace())) {
                for (long id : ids(session, table, key, tenant, rule)) {
                    batch.add("DELETE FROM " + table + " WHERE id = ?", id);
                }
            }
        }
    }

    /**
     * Returns the existing tables that can hold a gray release with this rule. {@code
     * config_info_gray} comes first.
     */
    private List<String> tablesOf(GrayRelease.Rule rule) {
        String old =
                switch (rule) {
                    case GrayRelease.AddressRule _ -> BETA;
                    case GrayRelease.TagRule _ -> TAG;
                };
        return List.of(GRAY, old).stream().filter(columns::has).toList();
    }

    private List<Long> ids(
            Session session, String table, ConfigKey key, String tenant, GrayRelease.Rule rule)
            throws SQLException {
        String name =
                switch (table) {
                    case GRAY -> "gray_name";
                    case TAG -> "tag_id";
                    default -> "''";
                };
        String value =
                switch (rule) {
                    case GrayRelease.TagRule(String tag) when table.equals(TAG) -> tag;
                    case GrayRelease.Rule any -> table.equals(GRAY) ? any.name() : "";
                };
        List<String> wanted = List.of(key.dataId(), key.group(), tenant, value);
        List<Long> ids = new ArrayList<>();
        String select = "SELECT id, data_id, group_id, tenant_id, " + name + " FROM " + table;
        String where =
                " WHERE data_id = ? AND group_id = ? AND COALESCE(tenant_id, '') = ? AND "
                        + name
                        + " = ?";
        session.each(
                select + hints.of(table) + where + session.forUpdate(),
                row -> {
                    List<String> found =
                            List.of(row.text(2), row.text(3), row.text(4), row.text(5));
                    if (found.equals(wanted)) {
                        // Checks the name again in Java, because MySQL may ignore case.
                        ids.add(row.number(1));
                    }
                },
                wanted.toArray());
        return ids;
    }

    private Row row(String table, GrayRelease release, String user) {
        Row row =
                new Row()
                        .with("content", release.content().text())
                        .with("md5", release.content().md5())
                        .with("app_name", release.app())
                        .with("src_user", user)
                        .with("src_ip", columns.addresses(table, release.modified().author()))
                        .time("gmt_modified", release.modified().atMillis(), columns.configZone());
        if (columns.has(table, "encrypted_data_key")) {
            row.with("encrypted_data_key", release.content().encryptedKey());
        }
        if (table.equals(GRAY)) {
            return row.with("gray_name", release.rule().name())
                    .with("gray_rule", GrayRuleJson.write(release.rule()));
        }
        return switch (release.rule()) {
            case GrayRelease.AddressRule(String ips) -> row.with("beta_ips", ips);
            case GrayRelease.TagRule(String tag) -> row.with("tag_id", tag);
        };
    }
}
