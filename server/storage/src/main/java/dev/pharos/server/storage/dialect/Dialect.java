package dev.pharos.server.storage.dialect;

import dev.pharos.core.model.Phrase;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The SQL that differs between MySQL and PostgreSQL. {@link SqlErrors} has the differences in error
 * codes, and {@link DatabaseAddress} has the differences in URLs. Many methods only test for {@link
 * #MYSQL}, so check each method if you add a dialect.
 */
public enum Dialect {
    /** MySQL and MariaDB. */
    MYSQL,

    /** No statement has an effect on the session after its transaction has ended. */
    POSTGRESQL;

    private static final String ENGINE = " ENGINE=InnoDB";

    /**
     * The step between two auto-increment ids. It is greater than 1 in setups with several masters.
     */
    private static final String ID_STEP = "@@auto_increment_increment";

    /** A query that finds a row if the database stores any bytes as text, without a check. */
    public static final String STORES_ANY_BYTES =
            "SELECT 1 WHERE current_setting('server_encoding') = 'SQL_ASCII'";

    /** Matches the bytes of one character in UTF-8, as RFC 3629 defines them. */
    private static final String UTF8 =
            String.join(
                            "|",
                            "[\\x01-\\x7f]",
                            "[\\xc2-\\xdf]T",
                            "\\xe0[\\xa0-\\xbf]T",
                            "[\\xe1-\\xec\\xee\\xef]TT",
                            "\\xed[\\x80-\\x9f]T",
                            "\\xf0[\\x90-\\xbf]TT",
                            "[\\xf1-\\xf3]TTT",
                            "\\xf4[\\x80-\\x8f]TT")
                    .replace("T", "[\\x80-\\xbf]");

    /** The key of a named lock. It includes the schema, because clusters can share a database. */
    private static final String LOCK_KEY = "hashtext(concat(?, current_schema()))";

    /** The columns of the tables that a statement can name without their schema. */
    private static final String VISIBLE_COLUMNS =
            "pg_class c JOIN pg_attribute ON attrelid = c.oid WHERE relkind IN ('r', 'p', 'v') AND"
                    + " relnamespace <> 'pg_catalog'::regnamespace AND pg_table_is_visible(c.oid)"
                    + " AND attnum > 0 AND NOT attisdropped";

    /** Returns the condition that a whole row is valid UTF-8, for the encoding SQL_ASCII. */
    public static String isUtf8(String table) {
        return "(" + table + "::text ~ $$^(?:" + UTF8 + ")*\\Z$$)";
    }

    // ---- Sessions and locks ----

    /**
     * Returns whether settings last until the connection is closed. Otherwise each transaction must
     * repeat them.
     */
    public boolean keepsSettings() {
        // PgBouncer may run each transaction on a different server connection.
        return this == MYSQL;
    }

    /** Returns the statements that apply an option. */
    public List<String> set(SessionOption option) {
        return this == MYSQL ? List.of(setInMysql(option)) : setInPostgresql(option);
    }

    private static String setInMysql(SessionOption option) {
        // Strict mode rejects a text that is too long, instead of truncating it.
        return switch (option) {
            case REPEATABLE_READ -> "SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ";
            case SHORT_TIMEOUTS ->
                    "SET SESSION sql_mode = 'STRICT_TRANS_TABLES,NO_ENGINE_SUBSTITUTION',"
                            + " innodb_lock_wait_timeout = 2, lock_wait_timeout = 2, wait_timeout ="
                            + " 5";
            case BRIEF_IDLING -> "SET SESSION wait_timeout = 2";
            case ALLOW_IDLING -> "SET SESSION wait_timeout = 60";
            case WAIT_FOR_TABLES -> "SET SESSION lock_wait_timeout = 600";
            case READ_COMMITTED -> "SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED";
            case READ_ONLY -> "SET SESSION TRANSACTION READ ONLY";
            case CURRENT_READS -> "SET SESSION wsrep_sync_wait = 1";
        };
    }

    private static List<String> setInPostgresql(SessionOption option) {
        return switch (option) {
            case REPEATABLE_READ -> List.of("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ");
            case SHORT_TIMEOUTS ->
                    List.of(
                            "SET LOCAL lock_timeout = '2s'",
                            "SET LOCAL idle_in_transaction_session_timeout = '5s'");
            case BRIEF_IDLING -> List.of("SET LOCAL idle_in_transaction_session_timeout = '2s'");
            case ALLOW_IDLING -> List.of("SET LOCAL idle_in_transaction_session_timeout = '60s'");
            case WAIT_FOR_TABLES -> List.of("SET LOCAL lock_timeout = '600s'");
            case READ_COMMITTED -> List.of("SET TRANSACTION ISOLATION LEVEL READ COMMITTED");
            case READ_ONLY -> List.of("SET TRANSACTION READ ONLY");
            case CURRENT_READS -> List.of();
        };
    }

    /** Returns a query that finds a row if the server refuses writes under READ COMMITTED. */
    public Optional<String> refusesReadCommitted() {
        return this == MYSQL
                // SHOW does not fail if a later MySQL version removes the variable.
                ? Optional.of(
                        "SHOW VARIABLES WHERE Variable_name = 'binlog_format' AND Value ="
                                + " 'STATEMENT'")
                : Optional.empty();
    }

    /**
     * Returns the statements that must precede a row lock in this table, so that the transaction
     * sees the changes of the previous lock holder.
     */
    public List<String> beforeRowLock(String table) {
        return this == MYSQL
                // InnoDB takes its snapshot at the first read that does not lock.
                ? List.of()
                // A query takes its snapshot before it waits for a row. LOCK TABLE takes no
                // snapshot, and this mode does not block readers.
                : List.of("LOCK TABLE " + table + " IN EXCLUSIVE MODE");
    }

    /**
     * Returns the statement after which a transaction hardly waits for locked rows. MySQL still
     * waits for a second, unless a query has {@link #noWait}.
     */
    public String stopWaitingForRows() {
        return this == MYSQL
                ? "SET SESSION innodb_lock_wait_timeout = 0"
                : "SET LOCAL lock_timeout = '10ms'";
    }

    /**
     * Returns the statement that undoes {@link #stopWaitingForRows}, unless the end of the
     * transaction does that.
     */
    public Optional<String> resumeWaitingForRows() {
        return this == MYSQL
                ? Optional.of("SET SESSION innodb_lock_wait_timeout = 2")
                : Optional.empty();
    }

    /**
     * Returns the suffix of FOR UPDATE that MySQL 8 needs in addition to {@link
     * #stopWaitingForRows}.
     */
    public String noWait() {
        return this == MYSQL ? " /*!80001 NOWAIT */" : "";
    }

    /** Returns a statement that waits until no lock on the whole table prevents writes. */
    public String awaitTable(String table) {
        return this == MYSQL
                ? "SELECT 1 FROM " + table + " LIMIT 0 FOR UPDATE"
                : "LOCK TABLE " + table + " IN ROW EXCLUSIVE MODE";
    }

    /** Like {@link #beforeRowLock}, for a named lock. */
    public List<String> beforeNamedLock() {
        return this == MYSQL ? List.of() : set(SessionOption.READ_COMMITTED);
    }

    /**
     * Returns a query that tries to take the lock that its parameter names. The result is 1 on
     * success. MySQL holds the lock until the session ends, and PostgreSQL holds it until the
     * transaction ends.
     */
    public String tryLock() {
        return this == MYSQL
                // All databases of a server share the lock names, so the database name is appended.
                ? "SELECT GET_LOCK(LEFT(CONCAT(?, DATABASE()), 60), 0)"
                : "SELECT pg_try_advisory_xact_lock(" + LOCK_KEY + ")::int";
    }

    /**
     * Returns a query that waits some seconds for the lock that its parameter names. The result is
     * 1 on success.
     */
    public String lock() {
        return this == MYSQL
                ? "SELECT GET_LOCK(?, 20)"
                : "SELECT 1 FROM pg_advisory_xact_lock(" + LOCK_KEY + ")";
    }

    /**
     * Returns the query that undoes {@link #lock}, or empty if the end of the transaction releases
     * the lock.
     */
    public Optional<String> unlock() {
        return this == MYSQL ? Optional.of("SELECT RELEASE_LOCK(?)") : Optional.empty();
    }

    /**
     * Returns a query that ends the sessions of hanging nodes that have locked this table. Returns
     * empty if the timeouts of the server end all such sessions.
     */
    public Optional<String> endHangingSessions(String table) {
        // No timeout of PostgreSQL covers a client that stops in the middle of a request or an
        // answer.
        String sql =
                """
                SELECT pg_terminate_backend(pid) FROM pg_locks JOIN pg_stat_activity USING (pid)
                WHERE relation = to_regclass('%s') AND mode = 'ExclusiveLock' AND granted
                  AND datname = current_database() AND usename = current_user
                  AND state = 'active' AND wait_event_type = 'Client'
                  AND state_change < now() - INTERVAL '5' SECOND
                """
                        .formatted(table);
        return this == MYSQL ? Optional.empty() : Optional.of(sql);
    }

    /** Returns how many rows of a result the driver may fetch at once. */
    public int fetchRowsMax() {
        // MySQL streams the whole result, so single rows cost no extra round trips.

        return this == MYSQL ? 1 : 256;
    }

    // ---- The server and its tables ----

    /** Returns an expression that is 1 if the server accepts writes, and otherwise 0. */
    public String isWritable() {
        return this == MYSQL
                // Newer servers report read_only as OFF instead of 0.
                ? "CONCAT(@@global.read_only) IN ('0', 'OFF')"
                : "(current_setting('transaction_read_only') = 'off')::int";
    }

    /**
     * Returns a query for a text that identifies the server, and for whether the server accepts
     * writes.
     */
    public String describeServer() {
        return this == MYSQL
                // Aurora replicas set innodb_read_only instead of read_only.
                ? "SELECT CONCAT_WS(' ', @@server_id, @@hostname, @@port),"
                        + " CONCAT(@@global.read_only, @@global.innodb_read_only) IN ('00', 'OFF0',"
                        + " 'OFFOFF')"
                : "SELECT pg_postmaster_start_time()::text, " + isWritable();
    }

    /**
     * Returns queries for a name of the server that a restart does not change, with the best query
     * first. The name is in the second column. Not every server can answer each query.
     */
    public List<String> serverNames() {
        return this == MYSQL
                ? List.of(
                        "SHOW GLOBAL VARIABLES LIKE 'server_uuid'",
                        "SELECT 1, CONCAT_WS(' ', @@server_id, @@hostname, @@port)")
                // A standby has the identifier of its primary, but each promotion begins a new
                // timeline.
                : List.of(
                        "SELECT 1, system_identifier || ' ' ||"
                                + " left(pg_walfile_name(pg_current_wal_lsn()), 8) || ' ' ||"
                                + " current_setting('port') FROM pg_control_system() WHERE NOT"
                                + " pg_is_in_recovery()",
                        "SELECT 1, current_setting('port')");
    }

    /** Returns a query that finds a row if the server needs {@link SessionOption#CURRENT_READS}. */
    public Optional<String> findGalera() {
        return this == MYSQL
                ? Optional.of("SHOW VARIABLES WHERE Variable_name = 'wsrep_on' AND Value = 'ON'")
                : Optional.empty();
    }

    /** Returns a query for the version of the server. */
    public String version() {
        return this == MYSQL
                ? "SELECT VERSION()"
                : "SELECT 'PostgreSQL ' || current_setting('server_version')";
    }

    /** Returns a query for the size in bytes of the largest statement. */
    public String packetMax() {
        return this == MYSQL
                ? "SELECT @@max_allowed_packet"
                // The protocol allows 1 GB. A lower limit keeps each round trip short.
                : "SELECT " + (128 << 20);
    }

    /**
     * Returns a query for the table, name, maximum length and type of each column. A fifth value is
     * 0 if {@link #replacing} would fail with that column as the id. The character set and the
     * collation follow, but only in MySQL.
     */
    public String columns() {
        // Unlike information_schema, the catalog also shows tables that the account may not use.
        String catalog =
                """
                SELECT relname, attname,
                  information_schema._pg_char_max_length(atttypid, atttypmod),
                  format_type(atttypid, NULL),
                  (SELECT COUNT(*) FROM pg_index
                    WHERE indrelid = c.oid AND indisunique AND indkey::text = attnum::text),
                  NULL, NULL
                FROM %s
                """
                        .formatted(VISIBLE_COLUMNS);
        return this == MYSQL
                ? "SELECT table_name, column_name, character_maximum_length, data_type, 1,"
                        + " character_set_name, collation_name FROM"
                        + " information_schema.columns WHERE table_schema = DATABASE()"
                : catalog;
    }

    /**
     * Returns a query for each table that has a unique key with this first column, and for the hint
     * that selects the key. Returns empty if a query locks only the rows that it finds.
     */
    public Optional<String> indexHints(String column) {
        String sql =
                "SELECT table_name, CONCAT(' FORCE INDEX (`',"
                        + " REPLACE(index_name, '`', '``'), '`)') FROM"
                        + " information_schema.statistics WHERE table_schema = DATABASE()"
                        + " AND non_unique = 0 AND seq_in_index = 1 AND column_name ="
                        + " '"
                        + column
                        + "'";
        return this == MYSQL ? Optional.of(sql) : Optional.empty();
    }

    /** Returns a query that finds a row if the table exists. */
    public String findTable(String table) {
        return this == MYSQL
                ? "SELECT 1 FROM information_schema.tables WHERE table_schema = DATABASE() AND"
                        + " table_name = '%s'".formatted(table)
                : "SELECT 1 WHERE to_regclass('" + table + "') IS NOT NULL";
    }

    /**
     * Returns a query for the table, column and name of each sequence. It leaves out the identity
     * columns whose sequence the account may not read, because inserts work without that privilege.
     * Returns empty if the database always generates ids above the highest stored id.
     */
    public Optional<String> sequences() {
        // Tools for migrations often create a sequence that only the column's default refers to.
        String sql =
                """
                SELECT * FROM (
                  SELECT relname, attname, COALESCE(
                    (SELECT substring(pg_get_expr(adbin, adrelid)
                        FROM '^nextval[(]''(.*)''::regclass[)]$')
                      FROM pg_attrdef WHERE adrelid = attrelid AND adnum = attnum),
                    pg_get_serial_sequence(attrelid::regclass::text, attname)) AS name,
                    attidentity
                  FROM %s OFFSET 0) found
                WHERE has_sequence_privilege(name, 'USAGE') OR (name <> '' AND attidentity = '')
                """
                        .formatted(VISIBLE_COLUMNS);
        return this == MYSQL ? Optional.empty() : Optional.of(sql);
    }

    /**
     * Returns a query that describes the characters that the database cannot store. It finds no row
     * if there are none.
     */
    public String refusedCharacters() {
        return this == MYSQL
                ? "SELECT 'four-byte characters such as emoji, because the content column is not"
                        + " utf8mb4' FROM information_schema.columns WHERE table_schema ="
                        + " DATABASE() AND table_name = 'config_info' AND column_name = 'content'"
                        + " AND character_set_name <> 'utf8mb4'"
                : "SELECT 'characters that the database encoding ' || name || ' lacks' FROM"
                        + " current_setting('server_encoding') name WHERE name NOT IN ('UTF8',"
                        + " 'SQL_ASCII')";
    }

    /** Returns why no text column can store this text, or empty if it can be stored. */
    public Optional<Phrase> refusal(String text) {
        return this == POSTGRESQL && text.indexOf('\0') >= 0
                ? Optional.of(new Phrase("PostgreSQL cannot store the NUL character (U+0000)"))
                : Optional.empty();
    }

    /** Returns the advice for a database that lacks Nacos' tables. */
    public Phrase missingTablesRemedy() {
        return this == MYSQL
                ? new Phrase("create them with conf/mysql-schema.sql")
                : new Phrase(
                        "create them with conf/postgresql-schema.sql. If they exist in another"
                                + " schema, add currentSchema=NAME to the URL, and grant USAGE on"
                                + " that schema");
    }

    /**
     * Returns a query that finds a row if the account may not create tables, or empty if the
     * database cannot tell.
     */
    public Optional<String> refusesCreation() {
        return this == MYSQL
                ? Optional.empty()
                : Optional.of(
                        "SELECT 1 WHERE NOT has_schema_privilege(current_schema(), 'CREATE')");
    }

    public String createChangeTable() {
        String sql =
                """
                CREATE TABLE IF NOT EXISTS pharos_change (
                  revision bigint NOT NULL PRIMARY KEY,
                  operation_id %s NOT NULL,
                  config_id bigint NOT NULL,
                  history_id bigint NOT NULL,
                  gmt_create %s NOT NULL,
                  command %s NOT NULL,
                  %s (operation_id)
                )\
                """;
        return this == MYSQL
                ? sql.formatted("binary(16)", "datetime", "longblob", "UNIQUE KEY uk_operation")
                        + ENGINE
                : sql.formatted("bytea", "timestamptz", "bytea", "UNIQUE");
    }

    public String createStateTable() {
        String sql =
                """
                CREATE TABLE IF NOT EXISTS pharos_state (
                  id %s NOT NULL PRIMARY KEY,
                  script int NOT NULL,
                  revision bigint NOT NULL
                )\
                """;
        return this == MYSQL ? sql.formatted("tinyint") + ENGINE : sql.formatted("smallint");
    }

    /** Returns the options of CREATE TABLE for a table with case-sensitive texts. */
    public String textTableOptions() {
        return this == MYSQL ? ENGINE + " CHARACTER SET utf8mb4 COLLATE utf8mb4_bin" : "";
    }

    /** Returns the statements that let a user write to tables that an administrator has created. */
    public List<String> grant(String tables, String user) {
        return this == MYSQL
                // Privileges on a database include its new tables.
                ? List.of()
                : List.of(
                        "GRANT SELECT, INSERT, UPDATE, DELETE ON " + tables + " TO " + quote(user));
    }

    // ---- Times ----

    /** Returns an expression for the time of the database, in whole seconds since 1970. */
    public String nowSeconds() {
        return this == MYSQL
                ? "UNIX_TIMESTAMP()"
                // now() would be the start of the transaction, which may have waited for a lock.
                : "floor(date_part('epoch', clock_timestamp()))::bigint";
    }

    /**
     * Returns an expression that converts a column in the session's time zone to seconds since
     * 1970.
     */
    public String seconds(String column) {
        return this == MYSQL
                ? "UNIX_TIMESTAMP(" + column + ")"
                : "date_part('epoch', " + column + "::timestamptz)";
    }

    /** Like {@link #seconds}, but treats the column as UTC. */
    public String secondsInUtc(String column) {
        return this == MYSQL
                ? "TIMESTAMPDIFF(SECOND, '1970-01-01', " + column + ")"
                : "date_part('epoch', " + column + "::timestamp)";
    }

    /**
     * Returns an expression that converts a parameter in seconds since 1970 to a time in the
     * session's zone.
     */
    public String timeOfSeconds() {
        return this == MYSQL ? "FROM_UNIXTIME(?)" : "to_timestamp(?)";
    }

    // ---- Statements ----

    /** Quotes a name that may be a reserved word. */
    public String quote(String name) {
        String mark = this == MYSQL ? "`" : "\"";
        return mark + name.replace(mark, mark + mark) + mark;
    }

    /** Returns a literal for true that fits both boolean and integer columns. */
    public String yes() {
        return this == MYSQL ? "1" : "'1'";
    }

    /** Returns a condition that compares a column with a parameter, case-sensitively. */
    public String equalsExactly(String column) {
        return this == MYSQL
                ? "CAST(CONVERT(" + column + " USING utf8mb4) AS BINARY) = ?"
                : column + "::text COLLATE \"C\" = ?";
    }

    /** Returns the keyword VALUES, with any clause that is needed to insert explicit ids. */
    public String valuesKeyword() {
        return this == MYSQL ? " VALUES " : " OVERRIDING SYSTEM VALUE VALUES ";
    }

    /**
     * Returns an INSERT that skips rows whose key already exists. {@code rest} starts with the
     * table name.
     */
    public String insertIfAbsent(String rest) {
        return this == MYSQL
                ? "INSERT IGNORE INTO " + rest
                : "INSERT INTO " + rest + " ON CONFLICT DO NOTHING";
    }

    /**
     * Returns the clause that makes an INSERT update these columns if a row with the same {@code
     * id} exists.
     */
    public String replacing(Collection<String> columns) {
        String clause =
                this == MYSQL ? " ON DUPLICATE KEY UPDATE " : " ON CONFLICT (id) DO UPDATE SET ";
        return clause + columns.stream().map(this::replacement).collect(Collectors.joining(", "));
    }

    private String replacement(String column) {
        return column + (this == MYSQL ? " = VALUES(" + column + ")" : " = EXCLUDED." + column);
    }

    /**
     * Returns a statement that deletes at most {@code limit} rows. The condition may end with ORDER
     * BY.
     */
    public String deleteSome(String table, String primaryKey, String condition, int limit) {
        String some = table + " WHERE " + condition + " LIMIT " + limit;
        return this == MYSQL
                ? "DELETE FROM " + some
                : "DELETE FROM %1$s WHERE %2$s = ANY (ARRAY(SELECT %2$s FROM %3$s))"
                        .formatted(table, primaryKey, some);
    }

    // ---- Generated ids ----

    /**
     * Extends an INSERT so that it saves the generated ids in a variable. Later statements of the
     * transaction can then use these ids without another round trip.
     */
    public String savingIds(String insert, String idColumn, String variable) {
        return this == MYSQL
                // The rows of one statement get evenly spaced ids, so the first id is enough.
                ? insert + ";SET @" + variable + " = LAST_INSERT_ID()"
                : "WITH added AS ("
                        + insert
                        + " RETURNING "
                        + idColumn
                        + " AS id) SELECT set_config('pharos."
                        + variable
                        + "', string_agg(id::text, ',' ORDER BY id), true) FROM added";
    }

    /** Returns an expression for the saved id of a row. The first row has the index 0. */
    public String savedId(String variable, int index) {
        return this == MYSQL
                ? "@" + variable + (index == 0 ? "" : " + " + index + " * " + ID_STEP)
                : "split_part(" + savedIds(variable) + ", ',', " + (index + 1) + ")::bigint";
    }

    /**
     * Returns an expression for a comma-separated list of numbers, from which {@link #idOf}
     * computes the saved ids.
     */
    public String savedIds(String variable) {
        return this == MYSQL
                ? "CONCAT(@" + variable + ", ',', " + ID_STEP + ")"
                : "current_setting('pharos." + variable + "')";
    }

    /** Returns the id of a row, given the numbers of {@link #savedIds}. */
    public long idOf(long[] saved, int index) {
        return this == MYSQL ? saved[0] + index * saved[1] : saved[index];
    }
}
