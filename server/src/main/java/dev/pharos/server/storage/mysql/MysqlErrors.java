package dev.pharos.server.storage.mysql;

import dev.pharos.server.spi.finding.FindingKind;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLTransientConnectionException;
import java.util.Set;
import javax.net.ssl.SSLException;

/** Kinds of errors, by the numbers that MySQL and MariaDB share. */
public final class MysqlErrors {
    private static final int DEADLOCK = 1213;
    private static final int NO_SUCH_TABLE = 1146;

    /** A row has changed since the snapshot of the transaction (MariaDB 11). */
    private static final int CHANGED = 1020;

    private static final int ACCESS_DENIED = 1045;
    private static final String LOGIN_FAILED = "28000";
    private static final int INSECURE_TRANSPORT = 3159;

    private static final int OPTION_PREVENTS = 1290;
    private static final Set<Integer> READ_ONLY = Set.of(OPTION_PREVENTS, 1792, 1836, 3100);

    private static final Set<Integer> DENIED = Set.of(1044, 1142, 1227, 1370);

    /** A table, a column or the database is missing, or a table was replaced in the transaction. */
    private static final Set<Integer> OF_SCHEMA = Set.of(NO_SUCH_TABLE, 1046, 1049, 1054, 1412);

    /**
     * Classes of SQLSTATE that blame a value: a text that was cut, a wrong value, a broken
     * constraint, and the refusal by a trigger.
     */
    private static final Set<String> ROW_STATES = Set.of("01", "22", "23", "45");

    /**
     * Errors of a value that have a general SQLSTATE: a row that is too large, characters that a
     * column or its collation lacks, a column without a default, and a failed check.
     */
    private static final Set<Integer> OF_ROW =
            Set.of(1118, 1267, 1270, 1271, 1300, 1364, 1366, 3819, 3854, 3988);

    /** Group replication has rolled the transaction back at its commit. */
    private static final int ROLLED_BACK_AT_COMMIT = 3101;

    private MysqlErrors() {}

    /** Returns whether the whole transaction was rolled back, and may succeed if repeated. */
    public static boolean isConflict(SQLException e) {
        return Set.of(DEADLOCK, CHANGED, ROLLED_BACK_AT_COMMIT).contains(e.getErrorCode());
    }

    /** Returns whether the whole server takes no writes, as a replica does. */
    public static boolean isReadOnly(SQLException e) {
        return READ_ONLY.contains(e.getErrorCode());
    }

    /** Returns the error of a server that is read-only for all but administrators. */
    public static SQLException readOnly() {
        return new SQLException(
                "the server is running with --read-only (read_only = 1)", "HY000", OPTION_PREVENTS);
    }

    /** Returns the error of tables that are half made, as while a dump is loaded. */
    public static SQLException incomplete(String reason) {
        return new SQLException(reason, "42S02", NO_SUCH_TABLE);
    }

    /** Returns whether tables are missing or half made. */
    public static boolean isIncomplete(SQLException e) {
        return OF_SCHEMA.contains(e.getErrorCode());
    }

    /** Returns whether the account lacks a right. */
    public static boolean isDenied(SQLException e) {
        return DENIED.contains(e.getErrorCode());
    }

    /** Returns the finding of a database that fails in this way. */
    public static FindingKind findingOf(Exception failure) {
        if (!(failure instanceof SQLException e)) {
            return FindingKind.DATABASE_UNUSABLE;
        }
        if (isDenied(e)
                || e.getErrorCode() == ACCESS_DENIED
                || LOGIN_FAILED.equals(e.getSQLState())) {
            return FindingKind.DATABASE_DENIED;
        }
        // Only the server has positive codes, so it has answered: "Too many connections", say.
        return isOfConnection(e) && e.getErrorCode() <= 0
                ? FindingKind.DATABASE_UNREACHABLE
                : FindingKind.DATABASE_UNUSABLE;
    }

    /** Returns whether the connection is lost. */
    public static boolean isOfConnection(SQLException e) {
        // The driver throws the transient type for every SQLSTATE that it does not know.
        return e instanceof SQLNonTransientConnectionException
                || (e instanceof SQLTransientConnectionException
                        && !ROW_STATES.contains(stateClass(e)))
                || stateClass(e).equals("08")
                || isOfProxy(e);
    }

    /**
     * Returns whether a proxy reports that its connection to the database has failed. A commit may
     * have happened in that case. ProxySQL reports this with an error code of the MySQL client
     * library (2000 to 2999), or with one of its own codes (from 9001).
     */
    private static boolean isOfProxy(SQLException e) {
        int thousands = e.getErrorCode() / 1000;
        return thousands == 2 || thousands == 9;
    }

    private static String stateClass(SQLException e) {
        String state = e.getSQLState();
        return state == null || state.length() < 2 ? "" : state.substring(0, 2);
    }

    /** Returns the error of a change that is too large to be sent. */
    public static SQLException tooLarge(String reason) {
        return new SQLException(reason, "22001");
    }

    /**
     * Returns whether the server may accept the account over an encrypted connection only: all
     * accounts, or those that were created so and are otherwise refused like a wrong password.
     */
    static boolean mayDemandEncryption(SQLException e) {
        return Set.of(INSECURE_TRANSPORT, ACCESS_DENIED).contains(e.getErrorCode());
    }

    /** Returns whether the server cannot encrypt, or has only versions of TLS that are broken. */
    static boolean isEncryptionMissing(SQLException e) {
        return e.getCause() instanceof SSLException
                || String.valueOf(e.getMessage()).contains("ssl not enabled in the server");
    }

    /**
     * Returns whether the values of one row caused the error, so that others can be written: a text
     * is too long, or has a character that the column cannot hold. An unknown error counts as
     * trouble of the database, so that callers try again and health shows it.
     */
    public static boolean isOfRow(SQLException e) {
        return !isConflict(e)
                && !isOfConnection(e)
                && (ROW_STATES.contains(stateClass(e)) || OF_ROW.contains(e.getErrorCode()));
    }

    /**
     * Returns the reason in the words of the database. For a lost connection, the driver has the
     * reason only in the innermost cause.
     */
    public static String message(SQLException e) {
        String message = firstLine(e);
        Throwable cause = e;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        String reason = firstLine(cause);
        return !isOfConnection(e) || reason.isEmpty() || message.contains(reason)
                ? message
                : message + ": " + reason;
    }

    private static String firstLine(Throwable e) {
        return String.valueOf(e.getMessage())
                .lines()
                .findFirst()
                .orElse("")
                .replaceFirst("^\\(conn=-?\\d+\\) ", "");
    }
}
