package dev.pharos.server.spi.client;

/**
 * The listener of a client that subscribes to all names that match a pattern. Its methods may be
 * called on any thread, and must not block.
 *
 * @param <N> the type of the name of a service or a configuration
 */
public interface NameListener<N> {
    /**
     * Called when a matching name was added or removed. The call does not say which of the two
     * happened, so the listener must look up whether the name now exists.
     */
    void changed(N name);

    /** Called when the client has disconnected, or has cancelled or replaced the subscription. */
    void ended();
}
