package dev.pharos.server.spi.naming;

import dev.pharos.core.naming.Instance;

/**
 * A change of an instance, as one node has seen it.
 *
 * @param atMillis the time of the change. An event that comes from another node is converted to the
 *     wall clock of the receiving node.
 */
public record InstanceEvent(
        long atMillis, Instance.Address address, Kind kind, EventReason reason) {
    /** The kind of change. Kinds are sent to other nodes by name, so do not rename them. */
    public enum Kind {
        REGISTERED,
        REMOVED,
        HEALTHY,
        UNHEALTHY,
        ENABLED,
        DISABLED,

        /** The instance stays listed although the contact with its client is lost. */
        UNCONFIRMED,

        /** The instance is no longer unconfirmed, and is still listed. */
        CONFIRMED
    }

    public InstanceEvent at(long otherMillis) {
        return new InstanceEvent(otherMillis, address, kind, reason);
    }
}
