package dev.pharos.server.spi.login;

/** The reason why a node has refused a client's request. */
public enum RefusalCause {
    /** The request has no valid login, and comes from a web page of another origin. */
    ORIGIN,

    /** The request has no valid login, and comes from outside the trusted networks. */
    NETWORK,

    /** The request needs a login, and its login is missing or invalid. */
    LOGIN,

    /** The client logs in with an account that does not exist. */
    ACCOUNT,

    /** The client is logged in, but lacks a permission. */
    PERMISSION;

    /** The number of requests that a node has refused for one cause and one client. */
    public record Count(RefusalCause cause, String app, String address, long requests) {}
}
