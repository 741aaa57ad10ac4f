package dev.pharos.server.spi.store;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ContentMapping;
import dev.pharos.core.model.ConfigKey;
import java.util.Set;

/** Decrypts stored contents with the keys that this node has. Thread-safe. */
public interface Decryption extends ContentMapping {
    /**
     * Returns every md5 under which a content may be stored. The md5 depends on the encryption key,
     * so there is one md5 for each key, and one for the unencrypted form.
     */
    default Set<String> storedMd5s(ConfigKey key, ConfigContent stored) {
        return Set.of(stored.md5());
    }
}
