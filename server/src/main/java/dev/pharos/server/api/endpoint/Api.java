package dev.pharos.server.api.endpoint;

/**
 * Family of paths that share their rules: how values are read, the format of responses, and the
 * setting that switches logins on. A path belongs to the first family whose prefix it has.
 */
public enum Api {
    NAMING_V1("/v1/ns", 1),
    CONFIG_V1("/v1/cs", 1),
    AUTH_V1("/v1/auth", 1),
    CONSOLE_V1("/v1/console", 1),
    /** The loader of v1 under another path. */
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

    /** Returns the family of a path without the context path. */
    public static Api of(String path) {
        for (Api api : values()) {
            int end = api.prefix.length();
            if (path.startsWith(api.prefix) && (path.length() == end || path.charAt(end) == '/')) {
                return api;
            }
        }
        throw new IllegalArgumentException("path without a slash in front: " + path);
    }

    public String prefix() {
        return prefix;
    }

    /** Returns 1, 2 or 3. */
    public int generation() {
        return generation;
    }
}
