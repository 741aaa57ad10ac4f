package dev.pharos.server.spi.client;

import dev.pharos.core.model.ConfigKey;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The contents that the clients of one node have cached. Thread-safe and non-blocking. A stage
 * fails if the node does not answer.
 */
public interface NodeCaches {
    /**
     * The listeners of a node that have announced the same md5 for a configuration.
     *
     * @param isReturnable whether any of these clients has a {@link ClientCache}
     * @param named the first {@link #NAMED_MAX} clients
     */
    record Holders(
            ConfigKey key, String md5, int count, boolean isReturnable, List<Subscriber> named) {
        public static final int NAMED_MAX = 5;
    }

    /** Identifies one content of a configuration. */
    record Wanted(ConfigKey key, String md5) {}

    /**
     * Groups the listeners of these configurations by md5. Leaves out listeners without content.
     */
    CompletionStage<List<Holders>> holders(List<ConfigKey> keys);

    /** Asks the clients that have announced the md5, until one of them returns that content. */
    CompletionStage<Optional<String>> content(Wanted wanted);
}
