package dev.pharos.server.spi.client;

import dev.pharos.core.model.ConfigKey;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The contents that one client has cached for its listeners. Thread-safe and non-blocking. */
public interface ClientCache {
    /**
     * Asks the client for its content of a configuration. The result is empty if the client has no
     * content, or does not answer within a few seconds. The client may return any text, so the
     * caller must verify the result.
     */
    CompletionStage<Optional<String>> content(ConfigKey key);

    /**
     * Asks the client for the snapshot on its disk. The text is empty if the client has no
     * snapshot. The result is absent if the client does not answer within a second.
     *
     * @param tenant the namespace as the client has sent it
     */
    CompletionStage<Optional<String>> snapshot(ConfigKey key, String tenant);
}
