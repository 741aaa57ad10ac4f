package dev.pharos.server.storage.dialect;

import dev.pharos.core.model.ForeignText;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.finding.FindingKind;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLTransientConnectionException;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLException;

/**
 * Classifies SQL errors. MySQL and MariaDB identify an error by a number, and PostgreSQL identifies
 * it by its SQLSTATE.
 */
public final class SqlErrors {
    /** The numbers of MySQL and the states of PostgreSQL that mean the same kind of error. */
    public record Codes(Set<Integer> numbers, Set<String> states) {
        public boolean match(SQLException e) {
            // The errors of PostgreSQL have no number.
            return e.getErrorCode() == 0
                    ? states.contains(String.valueOf(e.getSQLState()))
                    : numbers.contains(e.getErrorCode());
        }
    }

    private static final int NO_SUCH_TABLE = 1146;
    private static final int ACCESS_DENIED = 1045;
    private static final int UNKNOWN_PLUGIN = 1251;
    private static final int INSECURE_TRANSPORT = 3159;
    private static final int OPTION_PREVENTS = 1290;
    private static final String LOGIN_FAILED = "28";

    /**
     * The whole transaction was rolled back, and may succeed if repeated. The causes in MySQL are a
     * deadlock, a row that has changed since the snapshot (MariaDB 11), and a rollback by group
     * replication during the commit.
     */
    public static final Codes CONFLICT =
            new Codes(Set.of(1213, 1020, 3101), Set.of("40001", "40P01"));

    /**
     * A statement has waited too long for the lock of another transaction, or was told not to wait.
     */
    public static final Codes LOCK_TIMEOUT = new Codes(Set.of(1205, 3572), Set.of("55P03"));

    /**
     * PostgreSQL has refused a duplicate key. A second attempt can succeed if a sequence was
     * behind, or if Nacos has just inserted the same row.
     */
    public static final Codes DUPLICATE = new Codes(Set.of(), Set.of("23505"));

    /** A text is too long or contains NUL. PostgreSQL does not name the column in this error. */
    public static final Codes UNSTORABLE = new Codes(Set.of(), Set.of("22001"));

    /** The server is read-only, for example because it is a replica. */
    public static final Codes READ_ONLY =
            new Codes(Set.of(OPTION_PREVENTS, 1792, 1836, 3100), Set.of("25006"));

    /**
     * A MySQL server does not offer a function. Percona XtraDB Cluster uses 1105, and MariaDB 1235.
     */
    public static final Codes UNSUPPORTED = new Codes(Set.of(1105, 1235, 1305), Set.of());

    /** A loadable function of MySQL refuses to run in the present state of the server. */
    public static final Codes FUNCTION_REFUSES = new Codes(Set.of(1123), Set.of());

    /**
     * A proxy sends the statements of one connection to several servers. MySQL Router uses 4501,
     * and ProxySQL 9006.
     */
    private static final Codes SPLITS_CONNECTIONS = new Codes(Set.of(4501, 9006), Set.of());

    /** A hint names an index that somebody has dropped or renamed. */
    public static final Codes INDEX_GONE = new Codes(Set.of(1176), Set.of());

    /** The account lacks a privilege. */
    public static final Codes DENIED = new Codes(Set.of(1044, 1142, 1227, 1370), Set.of("42501"));

    /**
     * A database, schema, table, column or primary key is missing, or a table was replaced during
     * the transaction.
     */
    public static final Codes INCOMPLETE =
            new Codes(
                    Set.of(NO_SUCH_TABLE, 1046, 1049, 1054, 1412),
                    Set.of("3D000", "3F000", "42P01", "42703", "42P10"));

    /** A wrong or expired password, a locked account, or a host without any account. */
    private static final Set<Integer> ACCOUNT_UNUSABLE =
            Set.of(ACCESS_DENIED, 1130, 1698, 1820, 1862, 3118, 4151);

    /** The connection limit of the server or of the account is reached. */
    private static final Codes TOO_MANY_CONNECTIONS =
            new Codes(Set.of(1040, 1203, 1226), Set.of("53300"));

    /**
     * The SQLSTATE classes of errors that are caused by the data in a row: a truncated text, an
     * invalid value, a violated constraint, or a rejection by a trigger.
     */
    private static final Set<String> ROW_STATES = Set.of("01", "22", "23", "45");

    /**
     * The errors that are caused by the data in a row, but have only a generic SQLSTATE. Examples
     * in MySQL are a row that is too large, a character that the column or its collation does not
     * support, a missing value without a default, and a failed check constraint. In PostgreSQL,
     * they are a rejection by a trigger, and a value that is too large for its index.
     */
    private static final Codes OF_ROW =
            new Codes(
                    Set.of(1118, 1267, 1270, 1271, 1300, 1364, 1366, 3819, 3854, 3988),
                    Set.of("P0001", "54000"));

    /**
     * The server has ended the session, because of a shutdown or a timeout. The MariaDB driver uses
     * 1220 for a connection that is already closed.
     */
    private static final Codes CLOSED =
            new Codes(
                    Set.of(1053, 1220, 1927, 4031),
                    Set.of("57P01", "57P02", "57P03", "57P04", "57P05", "25P03", "25P04"));

    /** The driver or PgBouncer has refused a connection, for example because of its password. */
    private static final Codes REJECTED = new Codes(Set.of(), Set.of("08004", "08P01"));

    private static final Phrase STANDBY =
            new Phrase("the server is a standby, or is set to read-only");

    private static final List<FindingKind> MOST_USEFUL_FIRST =
            List.of(
                    FindingKind.DATABASE_DENIED,
                    FindingKind.CONNECTIONS_EXHAUSTED,
                    FindingKind.DATABASE_UNREACHABLE,
                    FindingKind.DATABASE_UNUSABLE);

    private SqlErrors() {}

    /** Creates the error for a server that accepts no writes. */
    public static SQLException readOnly(Dialect dialect) {
        Phrase reason =
                switch (dialect) {
                    case MYSQL ->
                            new Phrase("the server is running with --read-only (read_only = 1)");
                    case POSTGRESQL -> STANDBY;
                };
        return new PhrasedSqlException(reason, "HY000", OPTION_PREVENTS);
    }

    /**
     * Creates the error for missing or empty tables. This is typical while somebody restores a SQL
     * dump.
     */
    public static SQLException incomplete(Phrase reason) {
        return new PhrasedSqlException(reason, "42S02", NO_SUCH_TABLE);
    }

    /** Creates the error for an account that is missing a privilege. */
    public static SQLException denied(Phrase reason) {
        return new PhrasedSqlException(reason, "42501", 0);
    }

    /** Returns the kind of problem to report to the operator for this failure. */
    public static FindingKind findingOf(Exception failure) {
        if (!(failure instanceof SQLException e)) {
            return FindingKind.DATABASE_UNUSABLE;
        }
        if (DENIED.match(e)
                || ACCOUNT_UNUSABLE.contains(e.getErrorCode())
                || LOGIN_FAILED.equals(stateClass(e))
                || (REJECTED.match(e) && firstLine(e).contains("authentication"))) {
            return FindingKind.DATABASE_DENIED;
        }
        if (TOO_MANY_CONNECTIONS.match(e)) {
            return FindingKind.CONNECTIONS_EXHAUSTED;
        }
        // Any other positive error code comes from the database server. Such a server is reachable,
        // although it cannot be used.
        return CLOSED.match(e) || (isOfConnection(e) && e.getErrorCode() <= 0)
                ? FindingKind.DATABASE_UNREACHABLE
                : FindingKind.DATABASE_UNUSABLE;
    }

    /**
     * Chooses the failure to report when several attempts have failed. A refused account tells the
     * operator more than a server that is down. A server that is down tells more than a replica
     * that is read-only. Among equal failures, the first is chosen.
     */
    public static <E extends Exception> E mostUseful(Collection<E> failures) {
        return Collections.min(
                failures,
                Comparator.comparingInt(one -> MOST_USEFUL_FIRST.indexOf(findingOf(one))));
    }

    /**
     * Returns whether the server never answers this query, because of its version or the account's
     * privileges.
     */
    public static boolean isRefusedQuery(SQLException e) {
        return Set.of("42", "0A", "55", "XX").contains(stateClass(e)) && !LOCK_TIMEOUT.match(e);
    }

    /** Returns whether the connection is lost. */
    public static boolean isOfConnection(SQLException e) {
        // The driver throws SQLTransientConnectionException for a lost connection, but also for any
        // unknown SQLSTATE. So exclude the SQLSTATEs that mean invalid data.
        return e instanceof SQLNonTransientConnectionException
                || (e instanceof SQLTransientConnectionException
                        && !ROW_STATES.contains(stateClass(e)))
                || stateClass(e).equals("08")
                || CLOSED.match(e)
                || isOfProxy(e);
    }

    /**
     * Returns whether a proxy, such as ProxySQL, has lost its connection to the database. In that
     * case the transaction may or may not have been committed. ProxySQL uses the error codes 2000
     * to 2999, and 9001 to 9999.
     */
    private static boolean isOfProxy(SQLException e) {
        int thousands = e.getErrorCode() / 1000;
        return thousands == 2 || thousands == 9;
    }

    private static String stateClass(SQLException e) {
        String state = e.getSQLState();
        return state == null || state.length() < 2 ? "" : state.substring(0, 2);
    }

    /** Creates the error for a change whose values the database cannot store. */
    public static SQLException unstorable(Phrase reason) {
        return new PhrasedSqlException(reason, "22001", 0);
    }

    /**
     * Returns whether a login may have failed because the connection is not encrypted. This
     * includes "access denied", which MySQL returns for an account with {@code REQUIRE SSL}.
     */
    static boolean mayDemandEncryption(SQLException e) {
        return Set.of(INSECURE_TRANSPORT, ACCESS_DENIED).contains(e.getErrorCode());
    }

    /**
     * Returns whether the server does not support encryption, or supports only insecure TLS
     * versions.
     */
    static boolean isEncryptionMissing(SQLException e) {
        return e.getCause() instanceof SSLException || offersNoTls(e);
    }

    static boolean offersNoTls(SQLException e) {
        return String.valueOf(e.getMessage()).contains("ssl not enabled in the server");
    }

    /** Adds the remedy if the driver lacks the authentication plugin of a MySQL account. */
    static SQLException explainLogin(SQLException e) {
        if (e.getErrorCode() != UNKNOWN_PLUGIN) {
            return e;
        }
        Phrase reason =
                new Phrase(
                                "Pharos does not support the authentication plugin that"
                                        + " the database asks for ({reason}). Check db.user, and"
                                        + " change the account with ALTER USER … IDENTIFIED WITH"
                                        + " caching_sha2_password BY …")
                        .with("reason", firstLine(e));
        return new PhrasedSqlException(reason, "28000", UNKNOWN_PLUGIN);
    }

    /**
     * Returns whether the values of a single row caused the error, such as a text that is too long
     * or has an unsupported character. Other rows can still be written in that case.
     *
     * <p>Returns false for an unknown error. Such an error is treated as a problem of the whole
     * database, so callers retry and the health report shows the error.
     */
    public static boolean isOfRow(SQLException e) {
        return !CONFLICT.match(e)
                && !isOfConnection(e)
                && (ROW_STATES.contains(stateClass(e)) || OF_ROW.match(e));
    }

    /**
     * Returns the database's own error message. For a lost connection, the message of the innermost
     * cause is appended, because only that message contains the reason.
     */
    public static String message(SQLException e) {
        if (e.getErrorCode() == 0 && READ_ONLY.match(e)) {
            return STANDBY.english();
        }
        String message = firstLine(e);
        String reason = firstLine(StageFailures.root(e));
        return !isOfConnection(e) || reason.isEmpty() || message.contains(reason)
                ? message
                : message + ": " + reason;
    }

    /** Returns {@link #message} in both languages. */
    public static Phrase phrase(SQLException e) {
        if (e.getErrorCode() == 0 && READ_ONLY.match(e)) {
            return STANDBY;
        }
        String english = message(e);
        if (SPLITS_CONNECTIONS.match(e)) {
            return new Phrase(
                            "the proxy splits reads and writes, but Pharos needs the primary for"
                                    + " all statements ({error}). With MySQL Router, use the"
                                    + " read-write port 6446. With ProxySQL, use an account that"
                                    + " no query rule sends to a replica")
                    .with("error", english);
        }
        return e instanceof Phrase.Source own
                ? own.phrase().withEnglish(english)
                : ForeignText.of(english, e);
    }

    private static String firstLine(Throwable e) {
        return String.valueOf(e.getMessage())
                .lines()
                .findFirst()
                .orElse("")
                .replaceFirst("^(\\(conn=-?\\d+\\)|ERROR:|FATAL:) ", "");
    }
}
