package dev.pharos.core.sync;

import dev.pharos.core.model.ConfigKey;

/**
 * The state in which the last sync has left a configuration.
 *
 * @param md5 the md5 of the content, or an empty string if the configuration did not exist
 * @param request the change request in which the sync has proposed another content, or 0
 * @param version counts the changes of {@code md5}. A pull is valid only while this number is
 *     unchanged.
 */
public record SyncedConfig(ConfigKey key, String md5, long request, long version) {
    /** Returns the state of a configuration without a record. */
    public static SyncedConfig none(ConfigKey key) {
        return new SyncedConfig(key, "", 0, 0);
    }

    /** Returns the state after a sync that has left this content. */
    public SyncedConfig withContent(String newMd5) {
        return new SyncedConfig(key, newMd5, 0, newMd5.equals(md5) ? version : version + 1);
    }

    public SyncedConfig withRequest(long id) {
        return new SyncedConfig(key, md5, id, version);
    }

    /** Returns whether this state is the same as having no record. */
    boolean isEmpty() {
        return equals(none(key));
    }
}
