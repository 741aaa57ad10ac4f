package dev.pharos.core.contact;

/** How the connection of a gRPC client has ended. */
public enum ConnectionEnd {
    /** The client has announced the close, or it is no longer allowed to connect. */
    ORDERLY,

    /** The connection has ended without notice. The client or a proxy may have been killed. */
    BROKEN,

    /** This node has closed the connection, because the client did not respond. */
    TIMED_OUT,

    /**
     * The client is probably opening a new connection. Either the client has closed its connection
     * just after an interruption, or this node has closed the connection of a client that may be
     * alive.
     */
    REPLACED,

    /** This node had asked the client to move to another node. */
    MOVED
}
