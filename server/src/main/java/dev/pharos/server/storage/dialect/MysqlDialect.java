package dev.pharos.server.storage.dialect;

import java.time.Duration;
import java.util.Collection;
import java.util.StringJoiner;

/** The SQL that only MySQL and MariaDB understand. */
public final class MysqlDialect {
    /**
     * The statement that sets up a new session. Strict mode makes the database reject a text that
     * is too long, instead of truncating it. The timeouts are short, so that a hanging node cannot
     * hold its database locks for long.
     */
    public static final String SET_UP_SESSION =
            "SET SESSION sql_mode = 'STRICT_TRANS_TABLES,NO_ENGINE_SUBSTITUTION',"
                    + " innodb_lock_wait_timeout = 2, lock_wait_timeout = 2, wait_timeout = 5";

    /** Lets a session be idle for a minute before the database closes it. */
    public static final String ALLOW_IDLING = "SET SESSION wait_timeout = 60";

    public static final String READ_COMMITTED =
            "SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED";
    public static final String READ_ONLY = "SET SESSION TRANSACTION READ ONLY";

    /**
     * A query for the format of the binary log. The format is in the second column of the result.
     * The query uses SHOW, which does not fail if a later MySQL version removes the variable.
     */
    public static final String BINLOG_FORMAT = "SHOW VARIABLES LIKE 'binlog_format'";

    /**
     * An SQL condition that is true if the server is not read-only. It accepts both 0 and OFF,
     * because newer servers report {@code read_only} as OFF.
     */
    public static final String IS_WRITABLE = "CONCAT(@@global.read_only) IN ('0', 'OFF')";

    /**
     * A query for the name of the database server, and for whether the server accepts writes. It
     * also checks {@code innodb_read_only}, because Aurora replicas set that variable instead of
     * {@code read_only}.
     */
    public static final String DESCRIBE_SERVER =
            "SELECT CONCAT_WS(' ', @@server_id, @@hostname, @@port), CONCAT(@@global.read_only,"
                    + " @@global.innodb_read_only) IN ('00', 'OFF0', 'OFFOFF')";

    /**
     * A query that tries to take a named lock without waiting. The result is 1 on success. Lock
     * names are shared by all databases on a server, so the query appends the name of the current
     * database.
     */
    public static final String TRY_LOCK = "SELECT GET_LOCK(LEFT(CONCAT(?, DATABASE()), 60), 0)";

    /**
     * A query that takes a server-wide named lock, and waits at most the given number of seconds.
     * The result is 1 on success.
     */
    public static final String LOCK = "SELECT GET_LOCK(?, ?)";

    public static final String UNLOCK = "SELECT RELEASE_LOCK(?)";
    public static final String PACKET_MAX = "SELECT @@max_allowed_packet";

    /** The condition for the rows of {@code information_schema} that describe this database. */
    public static final String IN_THIS_SCHEMA = "table_schema = DATABASE()";

    /**
     * A query that returns a row if the content column of config_info cannot store four-byte
     * characters.
     */
    public static final String NARROW_CONTENT =
            "SELECT 1 FROM information_schema.columns WHERE "
                    + IN_THIS_SCHEMA
                    + " AND table_name = 'config_info' AND column_name = 'content' AND"
                    + " character_set_name <> 'utf8mb4'";

    /** The time of the database, in seconds since 1970. */
    public static final String NOW_SECONDS = "UNIX_TIMESTAMP()";

    /** A query for the offset of the database's time zone from UTC, in seconds. */
    public static final String ZONE_OFFSET = "SELECT TIMESTAMPDIFF(SECOND, UTC_TIMESTAMP(), NOW())";

    /** Converts a parameter in seconds since 1970 to a time in the database's zone. */
    public static final String TIME_OF_SECONDS = "FROM_UNIXTIME(?)";

    /**
     * The step between two auto-increment ids. It is greater than 1 in setups with several masters.
     */
    public static final String ID_STEP = "@@auto_increment_increment";

    public static final String CREATE_CHANGE_TABLE =
            """
                            CREATE TABLE IF NOT EXISTS pharos_change (
                              revision bigint NOT NULL PRIMARY KEY,
                              operation_id binary(16) NOT NULL,
                              config_id bigint NOT NULL,
                              history_id bigint NOT NULL,
                              gmt_create datetime NOT NULL,
                              command longblob NOT NULL,
                              UNIQUE KEY uk_operation (operation_id)
                            ) ENGINE=InnoDB\
                            """;
    public static final String CREATE_STATE_TABLE =
            """
                            CREATE TABLE IF NOT EXISTS pharos_state (
                              id tinyint NOT NULL PRIMARY KEY,
                              script int NOT NULL,
                              revision bigint NOT NULL
                            ) ENGINE=InnoDB\
                            """;

    /**
     * Creates the table that records which namespaces are protected or have a syntax check. Its
     * only unique key is a random id. So loading a SQL dump cannot fail with a duplicate key, even
     * if a node adds a row at the same time.
     */
    public static final String CREATE_SAFEGUARD_TABLE =
            "CREATE TABLE IF NOT EXISTS pharos_safeguard (id bigint NOT NULL PRIMARY KEY, kind"
                    + " varchar(32) NOT NULL, namespace_id varchar(128) NOT NULL) ENGINE=InnoDB"
                    + " CHARACTER SET utf8mb4 COLLATE utf8mb4_bin";

    private MysqlDialect() {}

    /**
     * Returns an expression that converts a column in the database's zone to seconds since 1970.
     */
    public static String seconds(String column) {
        return "UNIX_TIMESTAMP(" + column + ")";
    }

    /**
     * Returns an expression that converts a column to seconds since 1970, as if the column were in
     * UTC.
     */
    public static String secondsInUtc(String column) {
        return "TIMESTAMPDIFF(SECOND, '1970-01-01', " + column + ")";
    }

    public static String hoursAgo(int hours) {
        return "NOW() - INTERVAL " + hours + " HOUR";
    }

    /** Returns a condition that compares a column with a parameter, case-sensitively. */
    public static String equalsExactly(String column) {
        return "CAST(" + column + " AS BINARY) = ?";
    }

    /** Returns an equality test whose result is never null, even if a value is null. */
    public static String nullSafeEquals(String column, String value) {
        return column + " <=> " + value;
    }

    /**
     * Returns an INSERT statement that skips rows whose key already exists. {@code rest} starts
     * with the table name.
     */
    public static String insertIfAbsent(String rest) {
        return "INSERT IGNORE INTO " + rest;
    }

    /**
     * Returns the clause that makes an INSERT update these columns if a row with the same key
     * already exists.
     */
    public static String replacing(Collection<String> columns) {
        StringJoiner changes = new StringJoiner(", ", " ON DUPLICATE KEY UPDATE ", "");
        columns.forEach(column -> changes.add(column + " = VALUES(" + column + ")"));
        return changes.toString();
    }

    /**
     * Returns a statement that deletes at most {@code limit} rows. The condition may end with ORDER
     * BY.
     */
    public static String deleteSome(String table, String condition, int limit) {
        return "DELETE FROM " + table + " WHERE " + condition + " LIMIT " + limit;
    }

    /** Returns a statement that sets how long the session waits for a table that is locked. */
    public static String waitForTables(Duration time) {
        return "SET SESSION lock_wait_timeout = " + time.toSeconds();
    }

    /**
     * Returns the name of a session variable that stores the first id that an INSERT has generated.
     *
     * @param insert the position of the INSERT within its batch
     */
    public static String idVariable(int insert) {
        return "@first" + insert;
    }

    /** Returns a statement that saves the first id that the last insert has generated. */
    public static String saveLastId(String variable) {
        return "SET " + variable + " = LAST_INSERT_ID()";
    }
}
