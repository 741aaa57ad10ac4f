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
     * Only administrators may call the endpoint, and only from the node's own machine and without a
     * proxy. If logins are off, anyone on that machine may call it without a token. But if such a
     * caller sends a token, the token is checked.
     */
    LOCAL_ADMIN
}
