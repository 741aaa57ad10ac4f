package dev.pharos.server.service.config;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import java.util.Optional;

/**
 * Configuration that a client listens to, spelt as in its request. Responses must use the same
 * spelling, or the client does not find its listener.
 *
 * @param tenant the namespace; absent if the client did not send it
 * @param md5 of the content that the client has; empty if it has none
 */
public record ListenedConfig(String dataId, String group, Optional<String> tenant, String md5) {
    /** Exceeds the length of all valid names with an md5. */
    public static final int LENGTH_MAX = 640;

    /** Interns the texts, because thousands of clients listen to the same configurations. */
    public static ListenedConfig of(
            String dataId, String group, Optional<String> tenant, String md5) {
        return new ListenedConfig(
                dataId.intern(), group.intern(), tenant.map(String::intern), md5.intern());
    }

    public ConfigKey key() {
        return new ConfigKey(Namespace.of(tenant.orElse("")), group, dataId);
    }

    /** Unit: characters. */
    public int length() {
        return dataId.length() + group.length() + tenant.orElse("").length() + md5.length();
    }
}
