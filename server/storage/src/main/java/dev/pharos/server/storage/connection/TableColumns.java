package dev.pharos.server.storage.connection;

import dev.pharos.core.config.Author;
import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.storage.dialect.Dialect;
import dev.pharos.server.storage.dialect.SqlErrors;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The tables and columns that a database actually has. They differ between Nacos versions.
 * Operators often upgrade Nacos without upgrading the tables, so a database can mix columns from
 * several versions.
 */
public final class TableColumns {
    private static final List<String> REQUIRED =
            List.of("config_info", "his_config_info", "config_tags_relation", "tenant_info");

    /** The length of the column {@code encrypted_data_key} in the tables of Nacos 2.4 and later. */
    public static final long KEY_LENGTH = 1024;

    /** The tables whose rows Pharos replaces by their id. */
    private static final List<String> KEYED =
            List.of(
                    "config_info",
                    "config_info_gray",
                    "config_info_beta",
                    "config_info_tag",
                    "pharos_state");

    private static final String CUT = "...";

    /**
     * The type of a column, and its maximum number of characters. The length is 0 if there is no
     * limit.
     *
     * @param charset the character set of a text column in MySQL, and otherwise empty
     */
    private record Column(
            long length, String type, boolean isKey, String charset, String collation) {
        static final Column MISSING = new Column(0, "", false, "", "");
    }

    private final Map<String, Map<String, Column>> tables = new HashMap<>();
    private final ColumnZone urlZone;
    private final boolean storesAnyBytes;

    private TableColumns(ColumnZone urlZone, boolean storesAnyBytes) {
        this.storesAnyBytes = storesAnyBytes;
        this.urlZone = urlZone;
    }

    /** Reads the tables of the current database. */
    public static TableColumns read(Session session) throws SQLException {
        boolean storesAnyBytes =
                session.dialect() == Dialect.POSTGRESQL
                        && session.hasRows(Dialect.STORES_ANY_BYTES);
        TableColumns all = new TableColumns(session.urlZone(), storesAnyBytes);
        session.eachSmall(session.dialect().columns(), all::add);
        return all;
    }

    private void add(ResultRow row) throws SQLException {
        tables.computeIfAbsent(row.text(1).toLowerCase(Locale.ROOT), _ -> new HashMap<>())
                .put(
                        row.text(2).toLowerCase(Locale.ROOT),
                        new Column(
                                row.number(3),
                                row.text(4),
                                row.number(5) > 0,
                                row.text(6),
                                row.text(7)));
    }

    /** Returns the column of a Nacos table for which the database generates values. */
    public static String idColumn(String table) {
        return table.equals("his_config_info") || table.equals("config_tags_relation")
                ? "nid"
                : "id";
    }

    public Dialect dialect() {
        return urlZone.dialect();
    }

    /** Returns a message if a required table or key is missing, and otherwise empty. */
    public Optional<Phrase> lack() {
        for (String table : REQUIRED) {
            if (!has(table)) {
                return Optional.of(
                        new Phrase("has no table {table} (expected: the tables of Nacos; {remedy})")
                                .with("table", table)
                                .with("remedy", dialect().missingTablesRemedy()));
            }
        }
        return missingKey();
    }

    private Optional<Phrase> missingKey() {
        return KEYED.stream()
                .filter(table -> has(table) && !column(table, "id").isKey())
                .findFirst()
                .map(
                        table ->
                                new Phrase(
                                                "has no primary key in the table {table} (if a dump"
                                                        + " is being loaded, wait until it has"
                                                        + " finished; otherwise run ALTER TABLE"
                                                        + " {table} ADD PRIMARY KEY (id))")
                                        .with("table", table));
    }

    /** Fails if a required table or key is missing, as happens while somebody loads a dump. */
    public void requireComplete() throws SQLException {
        failIfPresent(lack());
    }

    /**
     * Fails if a primary key is missing. A PostgreSQL dump adds the keys after all rows, so such
     * tables may be incomplete.
     */
    public void requireKeys() throws SQLException {
        failIfPresent(missingKey());
    }

    private static void failIfPresent(Optional<Phrase> lack) throws SQLException {
        if (lack.isPresent()) {
            throw SqlErrors.incomplete(new Phrase("it {lack}").with("lack", lack.get()));
        }
    }

    /**
     * Returns the time zone of the times in the history and capacity tables. This is the zone from
     * the JDBC URL, because all Nacos versions compute these times in Java and send them through
     * the JDBC driver.
     */
    public ColumnZone urlZone() {
        return urlZone;
    }

    /**
     * Returns the time zone of the timestamps of configurations and gray releases. For tables of
     * Nacos 2.4.0 and later, this is the database's zone, because the database sets the timestamps.
     * For older tables, it is the zone from the JDBC URL.
     */
    public ColumnZone configZone() {
        boolean isSince24 =
                has("config_info_gray")
                        || length("config_info", "encrypted_data_key") == KEY_LENGTH;
        return isSince24 ? ColumnZone.ofDatabase(dialect()) : urlZone;
    }

    /** Returns whether this is a PostgreSQL database with the encoding SQL_ASCII. */
    public boolean storesAnyBytes() {
        return storesAnyBytes;
    }

    /**
     * Returns the SQL for the rows of a table that are valid UTF-8, to follow FROM. PostgreSQL
     * fails the whole query if one row of the result is not valid UTF-8.
     */
    public String readable(String table) {
        return storesAnyBytes
                ? "(SELECT * FROM %1$s WHERE %2$s) %1$s".formatted(table, Dialect.isUtf8(table))
                : table;
    }

    /**
     * Converts an SQL expression, so that it can be compared with a column of another table. MySQL
     * refuses to compare texts with different collations. The collation of the column is used,
     * because only then can its index be searched.
     */
    public String comparableTo(String table, String column, String expression) {
        Column other = column(table, column);
        return other.charset().isEmpty()
                ? expression
                : "CONVERT(%s USING %s) COLLATE %s"
                        .formatted(expression, other.charset(), other.collation());
    }

    public boolean has(String table) {
        return tables.containsKey(table);
    }

    public boolean has(String table, String column) {
        return tables.getOrDefault(table, Map.of()).containsKey(column);
    }

    /**
     * Returns the name of the column if the table has it, and otherwise the given SQL expression.
     */
    public String orElse(String table, String column, String otherwise) {
        return has(table, column) ? column : otherwise;
    }

    /** Returns the SQL that selects the key of encrypted contents, which old tables lack. */
    public String dataKey(String table) {
        return orElse(table, "encrypted_data_key", "''");
    }

    /** Returns the SQL that selects the two times of a configuration or gray release. */
    public String configTimes() {
        return configZone().select("gmt_create") + ", " + configZone().select("gmt_modified");
    }

    /**
     * Returns the maximum number of characters of a column, or 0 if the column has no limit or does
     * not exist.
     */
    public long length(String table, String column) {
        return column(table, column).length();
    }

    /**
     * Returns the type of a column without its length, or an empty string if the column does not
     * exist.
     */
    public String type(String table, String column) {
        return column(table, column).type();
    }

    private Column column(String table, String column) {
        return tables.getOrDefault(table, Map.of()).getOrDefault(column, Column.MISSING);
    }

    /** Returns why a column cannot store a text, or empty if no reason is known. */
    Optional<Phrase> refusal(String table, String column, String text) {
        long limit = length(table, column);
        if (storesAnyBytes && limit > 0 && MemorySize.utf8(text) > limit) {
            return Optional.of(
                    new Phrase(
                                    "a text of {length} bytes is too long for a column of {limit},"
                                            + " because the encoding SQL_ASCII counts bytes")
                            .with("length", MemorySize.utf8(text))
                            .with("limit", limit));
        }
        int length = text.codePointCount(0, text.length());
        return limit > 0 && length > limit
                ? Optional.of(
                        new Phrase(
                                        "a text of {length} characters is too long for a column of"
                                                + " {limit}")
                                .with("length", length)
                                .with("limit", limit))
                : dialect().refusal(text);
    }

    /**
     * Shortens an address that is too long for its column. The result ends with three dots, so that
     * it cannot be mistaken for another address.
     */
    public String cut(String table, String column, String text) {
        long length = length(table, column);
        return length > CUT.length() && text.length() > length
                ? text.substring(0, (int) length - CUT.length()) + CUT
                : text;
    }

    /**
     * Returns the value of the column {@code src_ip}. If both addresses of the author do not fit,
     * it has the address of the connection, which the author cannot forge.
     */
    public String addresses(String table, Author author) {
        String both = cut(table, "src_ip", author.addresses());
        String one = author.isRecovering() ? author.ip() : author.connectionIp();
        return both.equals(author.addresses()) ? both : cut(table, "src_ip", one);
    }
}
