package dev.pharos.server.spi.naming;

import dev.pharos.core.model.ClientId;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;

/** The open connections of providers that are unusually silent. Thread-safe and non-blocking. */
public interface SilentConnections {
    /** Returns the time since the last message on each such connection of this node. */
    Map<ClientId, Duration> findSilent();

    /** Closes connections whose instances another connection has taken over. */
    void closeReplaced(Collection<ClientId> connections);
}
