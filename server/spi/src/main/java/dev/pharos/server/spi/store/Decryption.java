package dev.pharos.server.spi.store;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ContentMapping;
import dev.pharos.core.model.ConfigKey;
import java.util.Set;

/** Decrypts stored contents with the keys that this node has. Thread-safe. */
public interface Decryption extends ContentMapping {
    /**
     * Returns the md5s that this content can have in storage: one for the plain text, and one for
     * the cipher text under each encryption key.
     */
    default Set<String> storedMd5s(ConfigKey key, ConfigContent stored) {
        return Set.of(stored.md5());
    }
}
