package dev.pharos.server.storage.primary;

import dev.pharos.server.storage.connection.Server;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.dialect.Dialect;
import dev.pharos.server.storage.dialect.SqlErrors;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** The role that a database server proves now. The roles are sorted from best to worst. */
enum Role {
    /** A synced member of a Galera cluster, or an ONLINE member of a group, with a majority. */
    MEMBER,
    /** A promoted PostgreSQL standby, or a MySQL server that is not set up to replicate. */
    PRIMARY,
    /** The server accepts writes, and proves nothing else. */
    UNKNOWN,
    /** The server accepts writes, but is set up to replicate. Its replication may be paused. */
    REPLICA,
    /** The server accepts writes, and has the settings of a group, but is no working member. */
    OUTSIDE_GROUP,
    READ_ONLY;

    static final String GALERA = "SHOW GLOBAL STATUS LIKE 'wsrep_cluster_state_uuid'";
    static final String GROUP = "SHOW GLOBAL VARIABLES LIKE 'group_replication_group_name'";

    private static final String OF_POSTGRESQL =
            """
            SELECT 1, CASE
              WHEN EXISTS (SELECT 1 FROM pg_subscription JOIN pg_database d ON d.oid = subdbid
                WHERE datname = current_database()) THEN 'REPLICA'
              WHEN left(pg_walfile_name(pg_current_wal_lsn()), 8) <> '00000001' THEN 'PRIMARY'
              ELSE 'UNKNOWN' END
            """;

    /** Asks the server, and may end the transaction. */
    static Role of(Session session, Server server) throws SQLException {
        if (!server.isWritable()) {
            return READ_ONLY;
        }
        if (session.dialect() == Dialect.POSTGRESQL) {
            // Each promotion begins a new timeline.
            return ServerName.find(session, OF_POSTGRESQL).map(Role::valueOf).orElse(UNKNOWN);
        }
        if (ServerName.find(session, GALERA).isPresent()) {
            boolean isSynced =
                    status(session, "wsrep_cluster_status").equals(Optional.of("Primary"))
                            && status(session, "wsrep_local_state").equals(Optional.of("4"));
            return isSynced ? MEMBER : OUTSIDE_GROUP;
        }
        if (ServerName.find(session, GROUP).isPresent()) {
            return isOnlineWithMajority(session) ? MEMBER : OUTSIDE_GROUP;
        }
        return ofReplication(session);
    }

    /**
     * The function fails unless the server is ONLINE and has a majority. Unlike the tables of
     * performance_schema, it needs no privilege. It exists since MySQL 8.0.16.
     */
    private static boolean isOnlineWithMajority(Session session) throws SQLException {
        try {
            return session.hasRows("SELECT group_replication_get_communication_protocol()");
        } catch (SQLException e) {
            if (!SqlErrors.FUNCTION_REFUSES.match(e) && !SqlErrors.isRefusedQuery(e)) {
                throw e;
            }
            return false;
        }
    }

    private static Role ofReplication(Session session) throws SQLException {
        // These are the statements of MariaDB, of MySQL, and of MySQL before 8.0.22.
        for (String words : List.of("ALL SLAVES", "REPLICA", "SLAVE")) {
            try {
                return session.hasRows("SHOW " + words + " STATUS") ? REPLICA : PRIMARY;
            } catch (SQLException e) {
                if (!SqlErrors.isRefusedQuery(e)) {
                    throw e;
                }
            }
        }
        // The account lacks the privilege. MariaDB still tells it about running replication.
        return status(session, "Slaves_running").orElse("0").equals("0") ? UNKNOWN : REPLICA;
    }

    private static Optional<String> status(Session session, String name) throws SQLException {
        return ServerName.find(session, "SHOW GLOBAL STATUS LIKE '" + name + "'");
    }
}
