package dev.pharos.server.api.endpoint;

/**
 * Says who may call an endpoint or send a type of gRPC request. Each constant belongs to one row of
 * the {@link AccessTable}, which decides about requests without a login.
 */
public enum Access {
    /** Health checks, the login and the console's files. Anybody may call them from anywhere. */
    ANYONE(1),

    /** Metrics and the version. They need a login only outside the trusted networks. */
    NEIGHBOUR(4),

    /**
     * The members and their roles. They need an administrator's login outside the trusted networks,
     * and if their API requires logins.
     */
    MEMBERS(4),

    /**
     * An application's request. If it needs a login, the service layer checks the user's
     * permissions. At the paths of the admin API and the console API, this means {@link #USER}.
     */
    APPLICATION(5),

    /** An operator's request. The service layer checks the user's permissions. */
    USER(6),

    /** An operator's request that only administrators may send. */
    ADMIN(6),

    /** An operator's request that needs an administrator's login with all settings. */
    ALWAYS_ADMIN(6);

    private final int row;

    Access(int row) {
        this.row = row;
    }

    /** Returns the number of the row in the manual's access table. */
    public int row() {
        return row;
    }

    /** Returns whether a caller who must log in must also be an administrator. */
    public boolean needsAdmin() {
        return this == MEMBERS || this == ADMIN || this == ALWAYS_ADMIN;
    }

    /** Returns the rule at a path of this API. Applications do not use the operators' APIs. */
    Access in(Api api) {
        return this == APPLICATION && (api == Api.ADMIN_V3 || api == Api.CONSOLE_V3) ? USER : this;
    }
}
