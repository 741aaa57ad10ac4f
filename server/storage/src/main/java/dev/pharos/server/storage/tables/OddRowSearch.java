package dev.pharos.server.storage.tables;

import dev.pharos.core.access.Permission;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigValidator;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.storage.DatabaseReport.OddRows;
import dev.pharos.server.storage.connection.ResultRow;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.dialect.Dialect;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds unusual rows for {@code migrate check}, and says how a node treats them. Changes nothing.
 */
final class OddRowSearch {
    private static final List<String> WITH_TENANT =
            List.of("config_info_gray", "config_info_beta", "config_info_tag", "his_config_info");

    /** The start of a query whose first three columns name a configuration. See {@link #name}. */
    private static final String SELECT_KEY =
            "SELECT COALESCE(NULLIF(tenant_id, ''), 'public'), group_id, data_id, ";

    private static final Phrase MD5_COMPUTED = new Phrase("the md5 is computed from the content");
    private static final Phrase ARE_PUBLIC =
            new Phrase("these rows belong to the public namespace");

    private final Session session;
    private final TableColumns columns;
    private final List<OddRows> found = new ArrayList<>();

    OddRowSearch(Session session, TableColumns columns) {
        this.session = session;
        this.columns = columns;
    }

    List<OddRows> findAll(Nacos33Tables newest) throws SQLException {
        if (columns.has(FormalTable.NAME)) {
            findConfigs();
            findStaleMd5();
            findInvalidNames();
        }
        for (String table : WITH_TENANT) {
            if (columns.has(table)) {
                count(
                        new Phrase("namespace NULL in {table}").with("table", table),
                        table + " c WHERE tenant_id IS NULL",
                        ARE_PUBLIC);
            }
        }
        for (Map.Entry<String, String> mirrors : newest.unservedMirrors().entrySet()) {
            count(
                    new Phrase("twin without its original in {table}")
                            .with("table", mirrors.getKey()),
                    mirrors.getValue(),
                    new Phrase(
                            "these rows are kept but not served, because their originals seem to"
                                    + " have been deleted"));
        }
        if (columns.has(GrayTables.GRAY)) {
            findUnknownRules();
        }
        if (Nacos33Tables.hasAiResources(columns)) {
            findAiResources();
        }
        if (columns.has("users")) {
            findDuplicateUsers();
        }
        findOtherSpellings("roles", "username", "users");
        findOtherSpellings("permissions", "role", "roles");
        UnreadableRows.find(session, columns).forEach(rows -> found.add(describe(rows)));
        UnreadableRows.in(UnreadableRows.HISTORY, session, columns)
                .ifPresent(rows -> found.add(describe(rows)));
        Sequences.lagging(session).forEach(sequence -> found.add(describe(sequence)));
        if (columns.has("permissions")) {
            findExpressions();
        }
        return found;
    }

    private void findConfigs() throws SQLException {
        count(new Phrase("no md5"), "config_info c WHERE md5 IS NULL OR md5 = ''", MD5_COMPUTED);
        count(new Phrase("namespace NULL"), "config_info c WHERE tenant_id IS NULL", ARE_PUBLIC);
        count(
                new Phrase("no group"),
                "config_info c WHERE group_id IS NULL OR group_id = ''",
                new Phrase(
                        "these rows are kept but not served, because no client can request them"));
        count(
                new Phrase("duplicates"),
                "config_info c WHERE EXISTS (SELECT 1 FROM config_info d WHERE c.data_id ="
                        + " d.data_id AND c.group_id = d.group_id AND COALESCE(c.tenant_id, '') ="
                        + " COALESCE(d.tenant_id, '') AND c.id > d.id)",
                new Phrase(
                        "the newest row is served; a change overwrites or deletes all rows of the"
                                + " configuration"));
        String twins =
                "config_info c JOIN config_info d ON c.data_id = d.data_id AND c.group_id ="
                        + " d.group_id AND c.tenant_id = 'public' AND d.tenant_id = ''";
        count(
                new Phrase("public twins of Nacos 3"),
                twins,
                new Phrase(
                        "the rows with tenant_id '' and 'public' count as one configuration, and"
                                + " Pharos updates both"));
        count(
                new Phrase("public twins that differ"),
                twins + " AND c.content <> d.content",
                new Phrase(
                        "Pharos serves the row that a user wrote, not the copy that Nacos 3 made."
                                + " If users wrote both rows, Pharos serves the newer row"));
        if (columns.has("tenant_info")) {
            count(
                    new Phrase("namespace without a row in tenant_info"),
                    "config_info c WHERE tenant_id NOT IN ('', 'public') AND "
                            + columns.comparableTo("tenant_info", "tenant_id", "tenant_id")
                            + " NOT IN (SELECT tenant_id FROM tenant_info)",
                    new Phrase(
                            "these configurations are served, but their namespace is missing from"
                                    + " the list of namespaces"));
        }
    }

    /**
     * Counts the rows of one kind in SQL, and reports them if there are any.
     *
     * @param from the part of the SQL query that follows the keyword FROM
     */
    private void count(Phrase kind, String from, Phrase effect) throws SQLException {
        String sql =
                "SELECT COUNT(*), MIN(CONCAT(COALESCE(NULLIF(c.tenant_id, ''), 'public'), '/',"
                        + " COALESCE(c.group_id, ''), '/', c.data_id)) FROM ";
        session.find(sql + from, row -> new OddRows(kind, row.number(1), row.text(2), effect))
                .filter(rows -> rows.count() > 0)
                .ifPresent(found::add);
    }

    /** Reports the rows with these names, if there are any. The first row is the example. */
    private void report(Phrase kind, List<String> names, Phrase effect) {
        if (!names.isEmpty()) {
            found.add(new OddRows(kind, names.size(), names.getFirst(), effect));
        }
    }

    private static String name(ResultRow row) throws SQLException {
        return row.text(1) + "/" + row.text(2) + "/" + row.text(3);
    }

    /**
     * Finds rows whose md5 does not match their content. The md5 is computed in Java, because MySQL
     * 9.6 has no MD5 function.
     */
    private void findStaleMd5() throws SQLException {
        List<String> stale = new ArrayList<>();
        String table = columns.readable(FormalTable.NAME);
        session.each(
                SELECT_KEY + "md5, content FROM " + table + " WHERE md5 <> '' AND group_id <> ''",
                row -> {
                    if (!row.text(4).equals(ConfigContent.of(row.text(5), "", "").md5())) {
                        stale.add(name(row));
                    }
                });
        report(
                new Phrase("md5 of another content"),
                stale.stream().sorted().toList(),
                MD5_COMPUTED);
    }

    private void findInvalidNames() throws SQLException {
        var validator = new ConfigValidator(/* contentMaxBytes= */ 0);
        List<String> invalid = new ArrayList<>();
        session.eachSmall(
                "SELECT id, data_id, group_id, tenant_id FROM "
                        + columns.readable(FormalTable.NAME)
                        + " WHERE group_id <> '' ORDER BY id",
                row -> {
                    if (validator.key(row.key()).isPresent()) {
                        invalid.add('"' + row.key().toString() + '"');
                    }
                });
        report(
                new Phrase("invalid name"),
                invalid,
                new Phrase(
                        "these rows are kept, but clients cannot read or change them; remove them"
                                + " with pharos config remove"));
    }

    private void findUnknownRules() throws SQLException {
        List<String> unknown = new ArrayList<>();
        session.each(
                SELECT_KEY + "gray_rule FROM " + columns.readable(GrayTables.GRAY) + " ORDER BY id",
                row -> {
                    if (GrayRuleJson.read(row.text(4)).isEmpty()) {
                        unknown.add(name(row));
                    }
                });
        report(
                new Phrase("gray release with an unknown rule"),
                unknown,
                new Phrase(
                        "these rows are kept but not served, because they select clients neither by"
                                + " address nor by tag"));
    }

    /**
     * Counts the skills, prompts and agents of Nacos 3.2 and newer. MCP servers are left out,
     * because Nacos also stores them as configurations, from which Pharos serves them.
     */
    private void findAiResources() throws SQLException {
        Phrase effect =
                new Phrase(
                        "these rows are kept but not served, because Pharos does not read this"
                                + " table");
        Phrase partly =
                new Phrase(
                        "Pharos serves the online versions of skills and the latest"
                                + " version of prompts."
                                + " Other versions are offline, all skills are private,"
                                + " and tags and the"
                                + " labels of prompts stay behind");
        if (session.dialect() == Dialect.POSTGRESQL
                && !session.hasRows(
                        "SELECT 1 WHERE has_table_privilege('ai_resource', 'SELECT')")) {
            report(
                    new Phrase("table that this account cannot read"),
                    List.of("ai_resource"),
                    effect);
            return;
        }
        session.each(
                "SELECT type, COUNT(*), MIN(name) FROM ai_resource WHERE type <> 'mcp' GROUP BY"
                        + " type ORDER BY type",
                row -> {
                    Phrase kind = new Phrase("{type} in ai_resource").with("type", row.text(1));
                    boolean isServed = List.of("skill", "prompt").contains(row.text(1));
                    found.add(
                            new OddRows(
                                    kind, row.number(2), row.text(3), isServed ? partly : effect));
                });
    }

    private void findDuplicateUsers() throws SQLException {
        Map<String, Set<String>> hashes = new TreeMap<>();
        session.eachSmall(
                "SELECT username, password FROM users",
                row -> hashes.computeIfAbsent(row.text(1), _ -> new HashSet<>()).add(row.text(2)));
        hashes.values().removeIf(its -> its.size() == 1);
        report(
                new Phrase("duplicate users"),
                List.copyOf(hashes.keySet()),
                new Phrase(
                        "only one of the passwords works; set a new password, which goes into all"
                                + " rows"));
    }

    /** Finds the rows that belong to a user or a role only by the collation of the database. */
    private void findOtherSpellings(String table, String column, String owners)
            throws SQLException {
        if (!columns.has(table) || !columns.has(owners)) {
            return;
        }
        String ofOwners = "SELECT %s FROM %s".formatted(column, owners);
        Set<String> exact = Set.copyOf(session.query(ofOwners, row -> row.text(1)));
        List<String> names = new ArrayList<>();
        for (String name :
                session.query("SELECT %s FROM %s".formatted(column, table), row -> row.text(1))) {
            if (!exact.contains(name)
                    && session.find(
                                    ofOwners + " WHERE " + column + " = ?",
                                    row -> row.text(1),
                                    name)
                            .isPresent()) {
                names.add(name);
            }
        }
        report(
                new Phrase("name with another spelling in {table}").with("table", table),
                names.stream().sorted().toList(),
                new Phrase(
                                "these rows grant nothing, because Pharos compares names exactly."
                                        + " Spell each name as in the table {owners}")
                        .with("owners", owners));
    }

    private void findExpressions() throws SQLException {
        List<String> all =
                session.query(
                        "SELECT resource FROM permissions ORDER BY resource", row -> row.text(1));
        report(
                new Phrase("permission with a regular expression"),
                all.stream().filter(Permission::isExpression).toList(),
                new Phrase(
                        "Pharos treats only * as a wildcard, so these permissions grant less access"
                                + " than they do in Nacos"));
    }

    private static OddRows describe(UnreadableRows rows) {
        return new OddRows(
                new Phrase("not valid UTF-8 in {table}").with("table", rows.table()),
                rows.count(),
                rows.first(),
                new Phrase("these rows are kept but not served; convert them to UTF-8 with SQL"));
    }

    private static OddRows describe(Sequences.Lagging sequence) {
        return new OddRows(
                new Phrase("sequence behind its table"),
                1,
                sequence.name(),
                new Phrase(
                                "before its first write, the node advances the sequence from {last}"
                                        + " to {highest}")
                        .with("last", sequence.last())
                        .with("highest", sequence.highestId()));
    }
}
