package dev.pharos.server.service.config;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import java.util.Optional;

/**
 * A configuration that a client listens to, with its names exactly as the client sent them.
 * Responses must use the same spelling, or the client does not find its listener.
 *
 * @param tenant the namespace, or empty if the client did not send it
 * @param md5 the md5 of the client's content, or an empty string if the client has no content
 */
public record ListenedConfig(String dataId, String group, Optional<String> tenant, String md5) {
    /**
     * The limit for {@link #length}. It is large enough for any valid data id, group and namespace,
     * plus an md5.
     */
    public static final int LENGTH_MAX = 640;

    /** Twice the length of an md5. A longer text is cut, because it can match no content. */
    private static final int MD5_MAX = 64;

    /**
     * Creates an entry with interned strings, because thousands of clients listen to the same
     * configurations.
     */
    public static ListenedConfig of(
            String dataId, String group, Optional<String> tenant, String md5) {
        return new ListenedConfig(
                dataId.intern(),
                group.intern(),
                tenant.map(String::intern),
                md5.substring(0, Math.min(md5.length(), MD5_MAX)).intern());
    }

    public ConfigKey key() {
        return new ConfigKey(Namespace.of(tenant.orElse("")), group, dataId);
    }

    /** Returns the total number of characters in the names and the md5. */
    public int length() {
        return dataId.length() + group.length() + tenant.orElse("").length() + md5.length();
    }
}
