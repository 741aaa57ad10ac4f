package dev.pharos.server.service.config;

import dev.pharos.core.config.ConfigCommand.Expected;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import java.util.Optional;

/**
 * Request to publish a configuration.
 *
 * @param type as sent; blank or unknown means text
 * @param encryptedKey empty for plain text
 * @param expected condition for compare-and-set; absent for an unconditional write
 * @param user the author named in the request, which counts for administrators; empty for the
 *     caller
 * @param acceptsBlank whether the text may be blank, as only imports can store it. Source: Nacos
 *     2.5.1 (golden 23-config-v1-import-export)
 */
public record PublishRequest(
        ConfigKey key,
        String text,
        String type,
        String encryptedKey,
        ConfigMetadata metadata,
        Optional<GrayRelease.Rule> gray,
        Optional<Expected> expected,
        String user,
        boolean acceptsBlank) {
    public PublishRequest(
            ConfigKey key,
            String text,
            String type,
            String encryptedKey,
            ConfigMetadata metadata,
            Optional<GrayRelease.Rule> gray,
            Optional<Expected> expected,
            String user) {
        this(key, text, type, encryptedKey, metadata, gray, expected, user, false);
    }

    /** Returns a request for a plain text without conditions. */
    public static PublishRequest of(ConfigKey key, String text) {
        return new PublishRequest(
                key, text, "", "", ConfigMetadata.NONE, Optional.empty(), Optional.empty(), "");
    }
}
