package dev.pharos.server.storage.tables;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.server.storage.DatabaseReport;
import dev.pharos.server.storage.DatabaseReport.OddRows;
import dev.pharos.server.storage.StorageSettings;
import dev.pharos.server.storage.changelog.SchemaMigrations;
import dev.pharos.server.storage.connection.Connector;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.dialect.MysqlDialect;
import dev.pharos.server.storage.dialect.SqlErrors;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Examines the tables that a node would use, and changes nothing. */
public final class DatabaseInspector {
    private static final String CONFIGS = "config_info";

    /**
     * The timeout for one query. It is long because InnoDB counts rows by reading them, which is
     * slow for a large history.
     */
    private static final Duration ANSWER_MAX = Duration.ofMinutes(10);

    /**
     * Matches a permission resource that Nacos treats as a regular expression, but that Pharos
     * treats as plain text.
     */
    private static final Pattern EXPRESSION =
            Pattern.compile("\\.\\*:|:\\.\\*|/\\.\\*|[|()\\[\\]{}+?^$\\\\]");

    private static final int IPV6_LENGTH = 50;

    private static final List<String> TABLES =
            List.of(
                    CONFIGS,
                    "config_info_gray",
                    "config_info_beta",
                    "config_info_tag",
                    "his_config_info",
                    "tenant_info",
                    "users",
                    "roles",
                    "permissions");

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
                            "config_info c JOIN config_info d ON c.data_id = d.data_id AND"
                                    + " c.group_id = d.group_id AND COALESCE(c.tenant_id, '') ="
                                    + " COALESCE(d.tenant_id, '') AND c.id > d.id",
                            "the newest row is served"),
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

    private DatabaseInspector() {}

    /**
     * Examines the database. Blocks the caller.
     *
     * @throws IOException with a one-line message that says why the database cannot be read
     */
    public static DatabaseReport inspect(StorageSettings settings) throws IOException {
        Connector connector = new Connector(settings.databases());
        for (int attempt = 1; ; attempt++) {
            try (Session session = connector.open()) {
                session.waitAtMost(ANSWER_MAX);
                session.update(MysqlDialect.waitForTables(ANSWER_MAX));
                session.update(MysqlDialect.READ_ONLY);
                session.rollback();
                return inspect(session, connector.place());
            } catch (SQLException e) {
                if (attempt >= settings.databases().size()) {
                    throw new IOException(
                            connector.place() + " cannot be read: " + SqlErrors.message(e), e);
                }
                connector.next();
            }
        }
    }

    private static DatabaseReport inspect(Session session, String place) throws SQLException {
        TableColumns columns = TableColumns.read(session);
        Map<String, Long> counts = new LinkedHashMap<>();
        for (String table : TABLES) {
            if (columns.has(table)) {
                counts.put(table, session.number("SELECT COUNT(*) FROM " + table));
            }
        }
        List<OddRows> odd = new ArrayList<>();
        for (Kind kind : columns.has(CONFIGS) ? KINDS : List.<Kind>of()) {
            if (columns.has("tenant_info") || !kind.from().contains("tenant_info")) {
                find(session, kind).ifPresent(odd::add);
            }
        }
        if (columns.has(CONFIGS)) {
            findStaleMd5(session).ifPresent(odd::add);
        }
        if (columns.has("permissions")) {
            findExpressions(session).ifPresent(odd::add);
        }
        String server = session.query("SELECT VERSION()", row -> row.text(1)).getFirst();
        return new DatabaseReport(
                place, server, schema(columns), counts, odd, start(session, columns));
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

    /**
     * Returns a note if the time zone in the JDBC URL differs from the database's time zone. The
     * note says which zone the node will use.
     */
    private static Optional<String> ofZones(Session session, TableColumns columns)
            throws SQLException {
        ZoneOffset own = ZoneOffset.ofTotalSeconds((int) session.number(MysqlDialect.ZONE_OFFSET));
        Instant now = Instant.ofEpochSecond(session.number("SELECT " + MysqlDialect.NOW_SECONDS));
        boolean isForConfigs = columns.configZone().zone().isPresent();
        String what = isForConfigs ? "configurations and their history" : "the history";
        return columns.urlZone()
                .zone()
                .filter(zone -> !zone.getRules().getOffset(now).equals(own))
                .map(zone -> zoneNote(what, zone, own));
    }

    private static String zoneNote(String what, ZoneId ofUrl, ZoneOffset ofDatabase) {
        return ("writes the times of %s in the time zone %s from the JDBC URL, as Nacos does;"
                        + " the database itself uses %s")
                .formatted(what, ofUrl, ZoneId.ofOffset("UTC", ofDatabase));
    }

    /**
     * Returns the range of Nacos versions that could have created these tables. It checks the
     * columns and tables that differ between the versions.
     */
    private static String schema(TableColumns columns) {
        if (!columns.has(CONFIGS)) {
            return "none";
        }
        if (columns.has("config_info_gray")) {
            return columns.has("config_info_beta") ? "Nacos 2.5.0" : "Nacos 2.5.1 to 3.0";
        }
        long key = columns.length(CONFIGS, "encrypted_data_key");
        if (key > 0) {
            return key == TableColumns.KEY_LENGTH ? "Nacos 2.4" : "Nacos 2.1 to 2.3";
        }
        if (columns.length(CONFIGS, "src_ip") >= IPV6_LENGTH) {
            return "Nacos 1.4.1 to 2.0";
        }
        return columns.has("permissions") ? "Nacos 1.2 to 1.4.0" : "Nacos 1.1";
    }

    private static List<String> start(Session session, TableColumns columns) throws SQLException {
        if (!columns.has(CONFIGS) || !columns.has("his_config_info")) {
            return List.of(
                    "stops, because Nacos' tables are missing; create them with"
                            + " conf/mysql-schema.sql");
        }
        List<String> steps = new ArrayList<>();
        steps.add(
                SchemaMigrations.isComplete(session, columns)
                        ? "uses the tables pharos_state and pharos_change as they are"
                        : "adds the tables pharos_state and pharos_change, and changes no others");
        ofZones(session, columns).ifPresent(steps::add);
        if (session.hasRows(MysqlDialect.NARROW_CONTENT)) {
            steps.add(
                    "refuses configurations with four-byte characters such as emoji, because the"
                            + " content column is not utf8mb4");
        }
        return steps;
    }
}
