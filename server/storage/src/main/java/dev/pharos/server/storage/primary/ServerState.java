package dev.pharos.server.storage.primary;

import dev.pharos.server.spi.store.ClusterStore.Position;
import dev.pharos.server.storage.Primary;
import dev.pharos.server.storage.changelog.ChangeLog;
import dev.pharos.server.storage.changelog.OwnTables;
import dev.pharos.server.storage.changelog.PrimaryRows;
import dev.pharos.server.storage.connection.Server;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import java.sql.SQLException;
import java.util.List;

/**
 * The state of the server at one address of the database.
 *
 * @param address the index of the address
 * @param recorded the primary that the tables of this server name
 * @param lacksChanges whether the server lacks a change that a node has applied
 * @param progress the server's revision, up to the highest revision that a node has applied
 */
record ServerState(
        int address,
        Server server,
        ServerName name,
        Replication replication,
        Primary recorded,
        boolean lacksChanges,
        long progress) {

    /** Examines a server without writing to it. {@code applied} has the positions of the nodes. */
    static ServerState read(int address, Session session, List<Position> applied)
            throws SQLException {
        Server server = Server.of(session);
        ServerName name = ServerName.of(session);
        Replication replication =
                server.isWritable() && !name.isGroup()
                        ? Replication.of(session)
                        : Replication.STOPPED;
        Primary recorded = Primary.NONE;
        boolean lacksChanges = false;
        long progress = 0;
        if (OwnTables.exist(session, TableColumns.read(session))) {
            recorded = PrimaryRows.read(session);
            lacksChanges = lacks(session, recorded.databaseId(), applied);
            long newest = applied.stream().mapToLong(Position::revision).max().orElse(0);
            progress = Math.min(newest, ChangeLog.end(session).revision());
        }
        session.rollback();
        return new ServerState(
                address, server, name, replication, recorded, lacksChanges, progress);
    }

    /** Returns whether the server lacks a position. Positions in other databases do not count. */
    static boolean lacks(Session session, long databaseId, List<Position> applied)
            throws SQLException {
        for (Position one : applied) {
            if (one.databaseId() == databaseId && !ChangeLog.contains(session, one)) {
                return true;
            }
        }
        return false;
    }

    long process() {
        return ServerName.hash(server.process());
    }

    boolean isNamedBy(Primary primary) {
        return primary.names(name.hash());
    }

    /** Returns whether this server was the primary before a failover, and does not know of it. */
    boolean wasReplacedBy(Primary newest) {
        return isNamedBy(recorded) && recorded.term() < newest.term() && !isNamedBy(newest);
    }

    /** Returns the record that makes this server the primary. */
    Primary asPrimary(long term, boolean isReplica) {
        return new Primary(
                recorded.databaseId(), recorded.predecessorId(), term, name.hash(), isReplica);
    }
}
