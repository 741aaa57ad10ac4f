package dev.pharos.server.storage.tables;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.server.storage.DatabaseReport.OddRows;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds unusual rows for {@code migrate check}, and says how a node treats them. Changes nothing.
 */
final class OddRowSearch {
    /**
     * Matches a permission resource that Nacos treats as a regular expression, but that Pharos
     * treats as plain text.
     */
    private static final Pattern EXPRESSION =
            Pattern.compile("\\.\\*:|:\\.\\*|/\\.\\*|[|()\\[\\]{}+?^$\\\\]");

    private static final List<String> WITH_TENANT =
            List.of("config_info_gray", "config_info_beta", "config_info_tag", "his_config_info");

    /**
     * A kind of unusual rows that the inspection looks for, such as rows without an md5.
     *
     * @param from the part of the SQL query that follows the keyword FROM
     */
    private record Kind(String name, String from, String effect) {}

    private static final List<Kind> KINDS =
            List.of(
                    new Kind(
                            "no md5",
                            "config_info c WHERE md5 IS NULL OR md5 = ''",
                            "the md5 is computed from the content"),
                    new Kind(
                            "namespace NULL",
                            "config_info c WHERE tenant_id IS NULL",
                            "these rows belong to the public namespace"),
                    new Kind(
                            "no group",
                            "config_info c WHERE group_id IS NULL OR group_id = ''",
                            "these rows are kept but not served, because no client can request"
                                    + " them"),
                    new Kind(
                            "duplicates",
                            "config_info c WHERE EXISTS (SELECT 1 FROM config_info d WHERE"
                                    + " c.data_id = d.data_id AND c.group_id = d.group_id AND"
                                    + " COALESCE(c.tenant_id, '') = COALESCE(d.tenant_id, '')"
                                    + " AND c.id > d.id)",
                            "the newest row is served; a change overwrites or deletes all rows of"
                                    + " the configuration"),
                    new Kind(
                            "public twins of Nacos 3",
                            "config_info c JOIN config_info d ON c.data_id = d.data_id AND"
                                    + " c.group_id = d.group_id AND c.tenant_id = 'public' AND"
                                    + " d.tenant_id = ''",
                            "the rows with tenant_id '' and 'public' count as one configuration,"
                                    + " and Pharos updates both"),
                    new Kind(
                            "public twins that differ",
                            "config_info c JOIN config_info d ON c.data_id = d.data_id AND"
                                    + " c.group_id = d.group_id AND c.tenant_id = 'public' AND"
                                    + " d.tenant_id = '' AND c.content <> d.content",
                            "Pharos serves the row that a user wrote, not the copy that Nacos 3"
                                    + " made. If users wrote both rows, Pharos serves the newer"
                                    + " row"),
                    new Kind(
                            "namespace without a row in tenant_info",
                            "config_info c WHERE tenant_id NOT IN ('', 'public') AND tenant_id NOT"
                                    + " IN (SELECT tenant_id FROM tenant_info)",
                            "these configurations are served, but their namespace is missing from"
                                    + " the list of namespaces"));

    private OddRowSearch() {}

    static List<OddRows> findAll(Session session, TableColumns columns) throws SQLException {
        List<OddRows> odd = new ArrayList<>();
        for (Kind kind : columns.has(FormalTable.NAME) ? KINDS : List.<Kind>of()) {
            if (columns.has("tenant_info") || !kind.from().contains("tenant_info")) {
                find(session, kind).ifPresent(odd::add);
            }
        }
        if (columns.has(FormalTable.NAME)) {
            findStaleMd5(session).ifPresent(odd::add);
        }
        for (String table : WITH_TENANT) {
            if (columns.has(table)) {
                find(
                                session,
                                new Kind(
                                        "namespace NULL in " + table,
                                        table + " c WHERE tenant_id IS NULL",
                                        "these rows belong to the public namespace"))
                        .ifPresent(odd::add);
            }
        }
        if (columns.has("users")) {
            findDuplicateUsers(session).ifPresent(odd::add);
        }
        Sequences.lagging(session).forEach(sequence -> odd.add(describe(sequence)));
        if (columns.has("permissions")) {
            findExpressions(session).ifPresent(odd::add);
        }
        return odd;
    }

    private static Optional<OddRows> find(Session session, Kind kind) throws SQLException {
        return session
                .query(
                        "SELECT COUNT(*), MIN(CONCAT(COALESCE(NULLIF(c.tenant_id, ''), 'public'),"
                                + " '/', COALESCE(c.group_id, ''), '/', c.data_id)) FROM "
                                + kind.from(),
                        row -> new OddRows(kind.name(), row.number(1), row.text(2), kind.effect()))
                .stream()
                .filter(one -> one.count() > 0)
                .findFirst();
    }

    /**
     * Finds rows whose md5 does not match their content. The md5 is computed in Java, because MySQL
     * 9.6 has no MD5 function.
     */
    private static Optional<OddRows> findStaleMd5(Session session) throws SQLException {
        List<String> stale = new ArrayList<>();
        session.each(
                "SELECT COALESCE(NULLIF(tenant_id, ''), 'public'), group_id, data_id, md5, content"
                        + " FROM config_info WHERE md5 <> '' AND group_id <> ''",
                row -> {
                    if (!row.text(4).equals(ConfigContent.of(row.text(5), "", "").md5())) {
                        stale.add(row.text(1) + "/" + row.text(2) + "/" + row.text(3));
                    }
                });
        String handling = "the md5 is computed from the content";
        return stale.stream()
                .min(Comparator.naturalOrder())
                .map(first -> new OddRows("md5 of another content", stale.size(), first, handling));
    }

    private static Optional<OddRows> findDuplicateUsers(Session session) throws SQLException {
        List<String> names =
                session.query(
                        "SELECT username FROM users GROUP BY username"
                                + " HAVING COUNT(DISTINCT password) > 1 ORDER BY username",
                        row -> row.text(1));
        String effect =
                "only one of the passwords works; set a new password, which goes into all rows";
        return names.stream()
                .findFirst()
                .map(name -> new OddRows("duplicate users", names.size(), name, effect));
    }

    private static OddRows describe(Sequences.Lagging sequence) {
        return new OddRows(
                "sequence behind its table",
                1,
                sequence.name(),
                "before its first write, the node advances the sequence from "
                        + sequence.last()
                        + " to "
                        + sequence.highestId());
    }

    private static Optional<OddRows> findExpressions(Session session) throws SQLException {
        String sql = "SELECT resource FROM permissions ORDER BY resource";
        List<String> found =
                session.query(sql, row -> row.text(1)).stream()
                        .filter(EXPRESSION.asPredicate())
                        .toList();
        String kind = "permission with a regular expression";
        String effect =
                "Pharos treats only * as a wildcard, so these permissions grant less access than"
                        + " they do in Nacos";
        return found.stream().findFirst().map(one -> new OddRows(kind, found.size(), one, effect));
    }
}
