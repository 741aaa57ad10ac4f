package dev.pharos.server.service.config;

import dev.pharos.core.model.ConfigKey;

/**
 * Tells which listeners must not hear from the store, because they may have the last copy of a
 * configuration. Thread-safe and non-blocking.
 */
public interface Holds {
    /** Holds nothing. */
    Holds NONE =
            new Holds() {
                @Override
                public void offer(ConfigKey key, String md5) {}

                @Override
                public boolean isHeld(ConfigKey key, String md5) {
                    return false;
                }

                @Override
                public boolean isLost(ConfigKey key) {
                    return false;
                }
            };

    /**
     * Begins a hold if the store may have lost the content that a listener has. Call this only when
     * this node has caught up, and only for a listener that may read the configuration.
     */
    void offer(ConfigKey key, String md5);

    /** Returns whether a listener with this content must be told nothing. */
    boolean isHeld(ConfigKey key, String md5);

    /** Returns whether the configuration is held, and the store has no main version of it. */
    boolean isLost(ConfigKey key);
}
