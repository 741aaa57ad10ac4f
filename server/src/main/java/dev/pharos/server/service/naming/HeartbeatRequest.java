package dev.pharos.server.service.naming;

import dev.pharos.core.naming.Instance;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Heartbeat of a 1.x client.
 *
 * @param instance the instance to register if it is unknown; absent in a light heartbeat, which
 *     only contains the address
 */
public record HeartbeatRequest(Instance.Address address, Optional<Instance> instance) {
    /**
     * Response to a heartbeat.
     *
     * @param known false if the client has to register again
     * @param intervalMillis time until the next heartbeat, for instances with an interval of their
     *     own; unit: milliseconds
     */
    public record Response(boolean known, OptionalLong intervalMillis) {}
}
