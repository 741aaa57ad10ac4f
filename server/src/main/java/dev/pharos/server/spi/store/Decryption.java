package dev.pharos.server.spi.store;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ContentMapping;
import dev.pharos.core.model.ConfigKey;
import java.util.Set;

/** Decrypts stored contents with the keys that this node has. Thread-safe. */
public interface Decryption extends ContentMapping {
    /**
     * Returns every md5 that the given content can have in storage. The md5 is computed from the
     * stored text, which differs for each encryption key. So there is one md5 for each key, and one
     * for the unencrypted text.
     */
    default Set<String> storedMd5s(ConfigKey key, ConfigContent stored) {
        return Set.of(stored.md5());
    }
}
