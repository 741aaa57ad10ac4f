package dev.pharos.core.contact;

/** How the contact with a client was lost. */
public enum LossCause {
    /** The heartbeats of an HTTP client are overdue. */
    NO_HEARTBEAT,

    /** A gRPC client is unusually silent, but its connection is still open. */
    CONNECTION_SILENT,

    /** The node has closed a connection, because the client did not respond. */
    CONNECTION_TIMED_OUT,

    /** A connection has ended without a goodbye. */
    CONNECTION_BROKE,

    /** A connection has ended, and the client is probably opening a new connection. */
    RECONNECTING,

    /** The client's node has restarted. */
    NODE_RESTARTED,

    /** The client's node is unreachable, and the failover grace period is still running. */
    NODE_AWAY,

    /** The client's node is unreachable, and the failover grace period is over. */
    NODE_UNREACHABLE;

    /** Returns whether the connection was closed, and has not only fallen silent. */
    boolean isClose() {
        return this == CONNECTION_BROKE || this == RECONNECTING || this == NODE_RESTARTED;
    }
}
