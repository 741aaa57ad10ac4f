package dev.pharos.server.spi.client;

import dev.pharos.core.model.ConfigKey;
import java.util.Optional;

/**
 * A channel for pushing changes to one client. It is a gRPC connection, a pending long poll or a
 * UDP receiver. Channels are compared by identity.
 */
public interface PushChannel {
    /**
     * Queues a change event. The event may replace an unsent event about the same service or
     * configuration. Thread-safe and non-blocking.
     *
     * @return false if the client has disconnected permanently
     */
    boolean offer(ChangeEvent event);

    /** Describes the client for operators. */
    Subscriber subscriber();

    /**
     * Returns the md5 of the content that the client has for this configuration, or an empty string
     * if it has no content.
     */
    default String md5(ConfigKey key) {
        return "";
    }

    /**
     * Returns whether this is a long poll, and the client's previous poll was answered with a
     * change of this configuration.
     */
    default boolean hasReturned(ConfigKey key) {
        return false;
    }

    /** Returns the client's cache, or empty if its SDK cannot return cached contents. */
    default Optional<ClientCache> cache() {
        return Optional.empty();
    }

    /**
     * The subscription of a client to a service.
     *
     * @param clusters the cluster list of the subscription, exactly as the client sent it
     */
    record Subscription(PushChannel channel, String clusters) {}
}
