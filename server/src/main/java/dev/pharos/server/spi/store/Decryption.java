package dev.pharos.server.spi.store;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ContentMapping;
import dev.pharos.core.model.ConfigKey;
import java.util.Set;

/** Decrypts stored contents with the keys that this node has. Thread-safe. */
public interface Decryption extends ContentMapping {
    /**
     * Returns every md5 that a content may have in the store. There is one md5 for the unencrypted
     * form, and one for each key.
     */
    default Set<String> storedMd5s(ConfigKey key, ConfigContent stored) {
        return Set.of(stored.md5());
    }
}
