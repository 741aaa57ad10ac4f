package dev.pharos.server.spi.store;

import dev.pharos.core.config.ConfigState;
import dev.pharos.core.model.ConfigKey;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * This node's in-memory copy of the configurations in an external store, such as a database.
 * Thread-safe and non-blocking.
 */
public interface ConfigReplica {
    /** Returns the state after all commands submitted so far. */
    CompletionStage<ConfigState.Snapshot> snapshot();

    /**
     * Returns whether the main versions have these md5s in their stored form, after all commands
     * submitted so far. An empty md5 stands for a missing configuration.
     */
    CompletionStage<Boolean> has(Map<ConfigKey, String> md5s);

    /** Returns the memory that the configurations use, in bytes. */
    long bytes();

    /** Returns the object that decrypts the stored contents. */
    Decryption decryption();

    /** Returns the time for a change, in whole seconds, given the time of the database. */
    default long changeMillis(long databaseMillis) {
        return databaseMillis;
    }

    /** Replaces the state. Subscribers are notified of the differences. */
    CompletionStage<Long> restore(ConfigState.Snapshot snapshot);
}
