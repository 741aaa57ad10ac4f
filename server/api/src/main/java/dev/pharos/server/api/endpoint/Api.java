package dev.pharos.server.api.endpoint;

/**
 * The HTTP APIs. Each API is a group of paths that follow the same rules.
 *
 * <p>The API determines how parameters are parsed, how responses are formatted, and which setting
 * turns logins on. A path belongs to the first constant whose prefix matches.
 */
public enum Api {
    NAMING_V1("/v1/ns", 1),
    CONFIG_V1("/v1/cs", 1),
    AUTH_V1("/v1/auth", 1),
    CONSOLE_V1("/v1/console", 1),
    /**
     * Nacos' endpoints for balancing client connections between nodes. Their paths start with
     * {@code /v2}, but they follow the conventions of API v1.
     */
    LOADER_V2("/v2/core/loader", 1),
    CONSOLE_V2("/v2/console", 2),
    V2("/v2", 2),
    AUTH_V3("/v3/auth", 3),
    ADMIN_V3("/v3/admin", 3),
    CONSOLE_V3("/v3/console", 3),
    CLIENT_V3("/v3", 3),
    PROMETHEUS("/prometheus", 1),
    OTHER("", 1);

    private final String prefix;
    private final int generation;

    Api(String prefix, int generation) {
        this.prefix = prefix;
        this.generation = generation;
    }

    /** Returns the API that a path belongs to. The path must not include the context path. */
    public static Api of(String path) {
        for (Api api : values()) {
            int end = api.prefix.length();
            if (path.startsWith(api.prefix) && (path.length() == end || path.charAt(end) == '/')) {
                return api;
            }
        }
        throw new IllegalArgumentException("the path must start with a slash: " + path);
    }

    public String prefix() {
        return prefix;
    }

    /** Returns the version of the API, which is 1, 2 or 3. */
    public int generation() {
        return generation;
    }
}
