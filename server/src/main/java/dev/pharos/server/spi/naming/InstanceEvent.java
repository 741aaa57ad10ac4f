package dev.pharos.server.spi.naming;

import dev.pharos.core.naming.Instance;

/**
 * Change of an instance, as one node has seen it.
 *
 * @param atMillis by the wall clock of the node that holds this value
 */
public record InstanceEvent(
        long atMillis, Instance.Address address, Kind kind, EventReason reason) {
    /** Kind of change. The names are part of the messages between nodes. */
    public enum Kind {
        REGISTERED,
        REMOVED,
        HEALTHY,
        UNHEALTHY,
        ENABLED,
        DISABLED
    }

    public InstanceEvent at(long otherMillis) {
        return new InstanceEvent(otherMillis, address, kind, reason);
    }
}
