package dev.pharos.server.spi.store;

import dev.pharos.core.config.ConfigState;
import java.util.concurrent.CompletionStage;

/**
 * Configurations in the memory of this node, as a copy of a store that has them all, such as a
 * database. Thread: any; never blocks.
 */
public interface ConfigReplica {
    /** Returns the state after all commands passed in so far. */
    CompletionStage<ConfigState.Snapshot> snapshot();

    /** Returns the memory that the configurations take. Unit: bytes. */
    long bytes();

    /** Returns the decryption of its contents. */
    Decryption decryption();

    /** Replaces the state. Subscribers are notified of the differences. */
    CompletionStage<Long> restore(ConfigState.Snapshot snapshot);
}
