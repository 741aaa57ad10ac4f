package dev.pharos.server.storage.primary;

import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.dialect.Dialect;
import dev.pharos.server.storage.dialect.SqlErrors;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Whether a writable server still applies the changes of another server. */
enum Replication {
    /** The server is a replica on which nobody has set {@code read_only}. */
    RUNNING,

    /** The server was promoted, or has never been a replica. */
    STOPPED,

    /** The server does not tell the account. */
    UNKNOWN;

    /** The column Replica_SQL_Running. */
    private static final int IS_APPLYING = 12;

    /** Asks a writable server, and may end the transaction. */
    static Replication of(Session session) throws SQLException {
        if (session.dialect() == Dialect.POSTGRESQL) {
            return STOPPED; // A standby accepts writes only after its promotion.
        }
        // MariaDB tells every account.
        Optional<String> appliers =
                ServerName.find(session, "SHOW GLOBAL STATUS LIKE 'Slaves_running'");
        if (appliers.isPresent()) {
            return appliers.get().equals("0") ? STOPPED : RUNNING;
        }
        // MySQL requires the privilege REPLICATION CLIENT. MySQL 8.0.22 has renamed the statement.
        for (String query : List.of("SHOW REPLICA STATUS", "SHOW SLAVE STATUS")) {
            try {
                List<String> channels = session.query(query, row -> row.text(IS_APPLYING));
                return channels.contains("Yes") ? RUNNING : STOPPED;
            } catch (SQLException e) {
                if (!SqlErrors.isRefusedQuery(e)) {
                    throw e;
                }
            }
        }
        // MySQL 8 tells every account that somebody has switched read_only off, as a promotion
        // does.
        String source =
                "SELECT variable_name, variable_source FROM performance_schema.variables_info"
                        + " WHERE variable_name = 'read_only'";
        return ServerName.find(session, source).equals(Optional.of("DYNAMIC")) ? STOPPED : UNKNOWN;
    }
}
