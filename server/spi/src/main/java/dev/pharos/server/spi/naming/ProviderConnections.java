package dev.pharos.server.spi.naming;

import dev.pharos.core.model.ClientId;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Set;

/** The open connections of this node's providers. Thread-safe and non-blocking. */
public interface ProviderConnections {
    /** Returns the time since the last message on each connection that is unusually silent. */
    Map<ClientId, Duration> findSilent();

    /**
     * Pings connections, without waiting for the answers. Returns for each connection how long ago
     * its last answered ping was sent. A connection that has never answered is left out.
     */
    Map<ClientId, Duration> ping(Set<ClientId> connections);

    /** Closes connections whose instances another connection has taken over. */
    void closeReplaced(Collection<ClientId> connections);
}
