package dev.pharos.server.storage.primary;

import dev.pharos.server.storage.Primary;
import dev.pharos.server.storage.connection.Server;

/**
 * The state of the server at one address of the database.
 *
 * @param address the index of the address
 * @param name the {@link ServerName}
 * @param recorded the primary that the tables of this server name
 * @param progress the server's revision, up to the highest revision that a node has applied
 * @param writers the number of other nodes that write to this server
 */
record ServerState(
        int address,
        Server server,
        Role role,
        long name,
        Primary recorded,
        Data data,
        long progress,
        long writers) {

    /** Which changes a server has. The values are sorted from the best to the worst. */
    enum Data {
        COMPLETE,
        /** The server has no configurations, and no node knows a change that it lacks. */
        EMPTY,
        /** The server lacks a change that a node has applied. */
        BEHIND
    }

    long process() {
        return ServerName.hash(server.process());
    }

    /** Returns whether this server was the primary before a failover, and does not know of it. */
    boolean wasReplacedBy(Primary newest) {
        return recorded.names(name) && recorded.term() < newest.term() && !newest.names(name);
    }

    /** Returns the record that makes this server the primary. */
    Primary asPrimary(long term) {
        return new Primary(
                recorded.databaseId(), recorded.predecessorId(), term, name, role == Role.REPLICA);
    }
}
