package dev.pharos.core.sync;

import dev.pharos.core.model.ConfigKey;

/**
 * The state in which the last sync has left a configuration.
 *
 * @param md5 the md5 of the content, or an empty string if the configuration did not exist
 * @param request the change request in which the sync has proposed another content, or 0
 */
public record SyncedConfig(ConfigKey key, String md5, long request) {
    /** Returns whether this state is the same as having no record. */
    boolean isEmpty() {
        return md5.isEmpty() && request == 0;
    }
}
