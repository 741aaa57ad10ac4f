package dev.pharos.server.storage.tables;

import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.storage.changelog.OwnTables;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds what an operator must decide about a database that Nacos 3.3 has used. Changes nothing.
 *
 * <p>Nacos 3.3 no longer reads or deletes the rows with an empty tenant, or the rows of the two old
 * tables of gray releases. Such a row is <i>left over</i> if Nacos 3.3 has no row for the same
 * thing. Pharos and older versions of Nacos write the same kind of rows, so a node cannot simply
 * skip them.
 *
 * <p>A left-over mirror row is not always a leftover of a deletion, because projects copy such rows
 * into their dumps. {@link #servedMirrors} decides which of them a node serves.
 */
public record Nacos33Tables(Session session, TableColumns columns) {
    /** The tables that Nacos 3.3 has added. */
    private static final List<String> ADDED =
            List.of("ai_resource_task", "ai_resource_search_document", "ai_resource_search_chunk");

    private static final String HISTORY = "his_config_info";

    /** A finding names at most this many rows. It names the next rows when these are gone. */
    private static final int NAMED_MAX = 500;

    /**
     * A table that can have left-over rows.
     *
     * @param grayName the SQL for the name of the gray release in the row {@code c}
     */
    private record Table(String name, String grayName) {
        /** Returns the SQL for the name of the gray release in the row {@code d}. */
        String otherGrayName() {
            return grayName.replace("c.", "d.");
        }

        /** Returns the table in which Nacos 3.3 keeps the same things. */
        String successor() {
            return name.equals(FormalTable.NAME) ? name : GrayTables.GRAY;
        }
    }

    private static final List<Table> TABLES =
            List.of(
                    new Table(FormalTable.NAME, "''"),
                    new Table(GrayTables.GRAY, "c.gray_name"),
                    new Table(GrayTables.BETA, "'beta'"),
                    new Table(GrayTables.TAG, "CONCAT('tag_', c.tag_id)"));

    /** Returns the SQL condition that a row belongs to the configuration of the row {@code c}. */
    private String sameKey(String table, String row) {
        return "%1$s.data_id = %2$s AND %1$s.group_id = %3$s"
                .formatted(
                        row,
                        columns.comparableTo(table, "data_id", "c.data_id"),
                        columns.comparableTo(table, "group_id", "c.group_id"));
    }

    /** Returns the SQL for the tenant under which Nacos 3.3 would store a row. */
    private static String tenant(String row) {
        return "COALESCE(NULLIF(%s.tenant_id, ''), 'public')".formatted(row);
    }

    /**
     * Returns whether {@code ai_resource} is the table of Nacos, and not that of another program.
     */
    static boolean hasAiResources(TableColumns columns) {
        return columns.has("ai_resource", "meta_version");
    }

    /** Returns a table that shows that the database was prepared for Nacos 3.3. */
    Optional<String> sign() {
        return ADDED.stream().filter(columns::has).findFirst();
    }

    /**
     * Returns why a node must not serve these tables: Nacos 3.3 would require logins with the same
     * settings, but the node would not.
     *
     * @param isOpenByDefault whether logins are off because {@code nacos.core.auth.enabled} is not
     *     set
     */
    public Optional<Finding> undecidedLogins(boolean isOpenByDefault) {
        return sign().filter(_ -> isOpenByDefault).map(FindingKind.TABLES_AWAIT_LOGINS::at);
    }

    /**
     * Returns the problems that stop the first node that uses this database. Returns nothing if a
     * node has used the database before.
     */
    public List<Finding> obstacles() throws SQLException {
        return sign().isEmpty() || OwnTables.exist(session, columns)
                ? List.of()
                : find(table -> "NOT (" + deletedMirror(table) + ")");
    }

    /**
     * Returns the problems to report while nodes use this database. Pharos may have written rows
     * with an empty tenant by now, so a row counts only if it is a mirror row that is not served,
     * or if its history ends with a deletion.
     */
    public List<Finding> findings() throws SQLException {
        return find(
                table ->
                        sign().isPresent()
                                ? PublicTenant.MIRROR_OF_PUBLIC + " OR " + deleted(table)
                                : deletedMirror(table));
    }

    /**
     * Returns the ids of the mirror rows that a node serves, because they are the only copy and
     * nothing shows a deletion. A row counts as deleted if its last history entry is a deletion. It
     * also counts as deleted if the database has the tables of Nacos 3.3. Older versions delete a
     * mirror row with its original, and restore a missing original when they start.
     */
    Set<Long> servedMirrors(String name) throws SQLException {
        Table table =
                TABLES.stream().filter(one -> one.name().equals(name)).findAny().orElseThrow();
        if (sign().isPresent() || !hasLoneMirrors(table)) {
            return Set.of();
        }
        String sql = "SELECT c.id FROM %s AND NOT %s".formatted(loneMirrors(table), deleted(table));
        return Set.copyOf(session.query(sql, row -> row.number(1)));
    }

    /**
     * Returns the history rows that show the deletion of a mirror row's original. Without them, the
     * mirror row would be served again.
     */
    public Set<Long> deletions() throws SQLException {
        Set<Long> all = new HashSet<>();
        for (Table table : TABLES) {
            if (columns.has(table.name()) && hasLoneMirrors(table)) {
                session.eachSmall(
                        "SELECT (SELECT MAX(h.nid) %s) FROM %s AND %s"
                                .formatted(history(table, "h"), loneMirrors(table), deleted(table)),
                        row -> all.add(row.number(1)));
            }
        }
        return all;
    }

    /** Returns whether any mirror row lacks its original. If not, callers skip the history. */
    private boolean hasLoneMirrors(Table table) throws SQLException {
        return session.hasRows("SELECT 1 FROM " + loneMirrors(table) + " LIMIT 1");
    }

    /** Returns the SQL for the mirror rows whose table lacks the original, to follow FROM. */
    private String loneMirrors(Table table) {
        String original =
                "%s AND d.tenant_id = 'public' AND %s = %s"
                        .formatted(
                                sameKey(table.name(), "d"),
                                table.otherGrayName(),
                                table.grayName());
        return "%1$s c WHERE %2$s AND NOT EXISTS (SELECT 1 FROM %1$s d WHERE %3$s)"
                .formatted(table.name(), PublicTenant.MIRROR_OF_PUBLIC, original);
    }

    private String deletedMirror(Table table) {
        return PublicTenant.MIRROR_OF_PUBLIC + " AND " + deleted(table);
    }

    /**
     * Returns the SQL condition that the history of the row {@code c} ends with a deletion by Nacos
     * 3. A deletion under the empty tenant leaves no row behind, so the row was added later.
     */
    private String deleted(Table table) {
        String later = "SELECT 1 " + history(table, "l") + " AND l.nid > h.nid";
        return "EXISTS (SELECT 1 %s AND h.op_type = 'D' AND h.tenant_id <> '' AND NOT EXISTS (%s))"
                .formatted(history(table, "h"), later);
    }

    private String history(Table table, String row) {
        String gray = columns.has(HISTORY, "gray_name") ? row + ".gray_name" : "''";
        return "FROM his_config_info %s WHERE %s AND %s = %s AND COALESCE(%s, '') = %s"
                .formatted(
                        row,
                        sameKey(HISTORY, row),
                        tenant(row),
                        columns.comparableTo(HISTORY, "tenant_id", tenant("c")),
                        gray,
                        columns.comparableTo(HISTORY, "gray_name", table.grayName()));
    }

    private List<Finding> find(Function<Table, String> condition) throws SQLException {
        List<Finding> all = new ArrayList<>();
        for (Table table : present()) {
            List<String> ids =
                    session.query(
                            "SELECT c.id FROM %s AND (%s) ORDER BY c.id LIMIT %d"
                                    .formatted(leftOver(table), condition.apply(table), NAMED_MAX),
                            row -> row.text(1));
            if (!ids.isEmpty()) {
                all.add(
                        FindingKind.ROWS_LEFT_OVER
                                .at(table.name())
                                .with("ids", String.join(", ", ids)));
            }
        }
        return all;
    }

    /** Returns the SQL for each table's mirror rows that are not served, to follow FROM. */
    Map<String, String> unservedMirrors() {
        Map<String, String> all = new LinkedHashMap<>();
        for (Table table : present()) {
            String unserved =
                    sign().isPresent() ? PublicTenant.MIRROR_OF_PUBLIC : deletedMirror(table);
            all.put(table.name(), leftOver(table) + " AND " + unserved);
        }
        return all;
    }

    /**
     * Returns the tables to search. Nacos up to 3.2 still reads the old tables of gray releases.
     */
    private List<Table> present() {
        return TABLES.stream()
                .filter(table -> columns.has(table.name()) && columns.has(table.successor()))
                .filter(_ -> columns.has(HISTORY))
                .filter(table -> sign().isPresent() || table.name().equals(table.successor()))
                .toList();
    }

    private String leftOver(Table table) {
        String next = table.successor();
        String same =
                sameKey(next, "d")
                        + " AND d.tenant_id = "
                        + columns.comparableTo(next, "tenant_id", tenant("c"));
        if (next.equals(GrayTables.GRAY)) {
            same +=
                    " AND d.gray_name = "
                            + columns.comparableTo(next, "gray_name", table.grayName());
        }
        return "%s c WHERE c.group_id <> '' AND NOT EXISTS (SELECT 1 FROM %s d WHERE %s)"
                .formatted(table.name(), next, same);
    }
}
