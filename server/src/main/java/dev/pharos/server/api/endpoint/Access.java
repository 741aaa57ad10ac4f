package dev.pharos.server.api.endpoint;

/** Callers that an endpoint admits, where its API has logins switched on. */
public enum Access {
    /** Anyone, also before a login. */
    ANYONE,
    /** Any user who has logged in; the use case checks the user's permissions. */
    USER,
    /** Administrators. */
    ADMIN,
    /**
     * Administrators on the machine of the node, and not through a proxy. Where logins are off,
     * anyone on that machine; a token that is sent counts then too.
     */
    LOCAL_ADMIN
}
