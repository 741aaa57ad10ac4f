package dev.pharos.server.service.naming;

import dev.pharos.core.naming.Instance;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A heartbeat from a Nacos 1.x client.
 *
 * @param instance the instance to register if it is unknown. It is empty in a light heartbeat,
 *     which contains only the address.
 */
public record HeartbeatRequest(Instance.Address address, Optional<Instance> instance) {
    /**
     * The response to a heartbeat.
     *
     * @param known false if the client has to register again
     * @param intervalMillis the time until the next heartbeat, if the instance has its own
     *     heartbeat interval
     */
    public record Response(boolean known, OptionalLong intervalMillis) {}
}
