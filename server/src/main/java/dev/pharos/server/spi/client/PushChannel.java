package dev.pharos.server.spi.client;

import dev.pharos.core.model.ConfigKey;

/**
 * Push channel to one waiting client: a gRPC connection, a pending long poll or a UDP receiver.
 * Compared by identity.
 */
public interface PushChannel {
    /**
     * Queues a change event. It may replace an earlier event about the same subject that has not
     * been sent yet.
     *
     * <p>Returns false if the client is gone for good. Thread: any; never blocks.
     */
    boolean offer(ChangeEvent event);

    /** Describes the client for operators. */
    Subscriber subscriber();

    /**
     * Returns the md5 of the content that the client has for this configuration; empty if it has
     * none.
     */
    default String md5(ConfigKey key) {
        return "";
    }

    /** Returns whether this is the poll that follows a notification about a configuration. */
    default boolean hasReturned(ConfigKey key) {
        return false;
    }

    /**
     * Subscription of a client to a service. {@code clusters} lists the clusters of the service
     * that the client chose, as it spells them.
     */
    record Subscription(PushChannel channel, String clusters) {
        /** Describes the client for operators. */
        public Subscriber subscriber() {
            return channel.subscriber();
        }
    }
}
