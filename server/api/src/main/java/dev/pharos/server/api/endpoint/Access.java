package dev.pharos.server.api.endpoint;

/** Says who may call an endpoint when its API requires a login. */
public enum Access {
    /** Anyone may call the endpoint, even without a login. */
    ANYONE,
    /**
     * Any logged-in user may call the endpoint. The service layer then checks the user's
     * permissions.
     */
    USER,
    /** Only administrators may call the endpoint. */
    ADMIN,
    /**
     * Only administrators may call the endpoint, and only directly from the node's own machine (not
     * through a proxy). If logins are off, a caller on that machine needs no token. A token that it
     * sends anyway must be valid.
     */
    LOCAL_ADMIN
}
