package dev.pharos.server.spi.store;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ContentMapping;
import dev.pharos.core.model.ConfigKey;
import java.util.Set;

/** Decryption of stored contents, with the keys that this node has. Thread: any. */
public interface Decryption extends ContentMapping {
    /**
     * Returns the md5 of each form in which a content may be stored: in clear, and with each key.
     */
    default Set<String> storedMd5s(ConfigKey key, ConfigContent stored) {
        return Set.of(stored.md5());
    }
}
