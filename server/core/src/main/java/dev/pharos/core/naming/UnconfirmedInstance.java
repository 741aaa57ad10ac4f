package dev.pharos.core.naming;

import dev.pharos.core.model.ServiceName;

/**
 * An instance that stays listed beyond its usual timeout, because the contact with its client may
 * have been lost through a fault of a node, a proxy or the network. Times are on the clock of
 * {@link EphemeralCommand#atMillis}.
 *
 * @param sinceMillis the time when the contact was lost
 * @param untilMillis the latest time at which the instance is removed, unless its client returns
 */
public record UnconfirmedInstance(
        ServiceName service,
        Instance.Address address,
        Reason reason,
        long sinceMillis,
        long untilMillis) {

    /** What has happened. Reasons are sent to other nodes by name, so do not rename them. */
    public enum Reason {
        /** The connections of several clients broke together. */
        CONNECTIONS_BROKE,

        /** Several clients fell silent together. */
        CLIENTS_SILENT,

        /** Several clients have not returned after a restart of their node. */
        NODE_RESTARTED,

        /** A node is unreachable, and the client uses that node or may use it. */
        NODE_UNREACHABLE
    }
}
