package dev.pharos.server.spi.client;

/**
 * Client's side of a subscription to all names that match a pattern. Thread: any; must not block.
 *
 * @param <N> name of a service or of a configuration
 */
public interface NameListener<N> {
    /** Reports that a name was added or removed; the published state tells which of the two. */
    void changed(N name);

    /** The client has disconnected, or has cancelled or replaced the subscription. */
    void ended();
}
