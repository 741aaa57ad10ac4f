package dev.pharos.core.naming;

import dev.pharos.core.model.ServiceName;
import java.util.Optional;

/**
 * An instance that stays listed beyond its usual timeout, because the contact with its client may
 * have been lost through a fault of a node, a proxy or the network. Times are on the clock of
 * {@link EphemeralCommand#atMillis}.
 *
 * @param sinceMillis the time when the contact was lost
 * @param untilMillis the latest time at which the instance is removed, unless its client returns
 * @param proxy the address that the client connects from, if providers of other hosts use it too
 */
public record UnconfirmedInstance(
        ServiceName service,
        Instance.Address address,
        Reason reason,
        long sinceMillis,
        long untilMillis,
        Optional<String> proxy) {
    /** What has happened. Reasons are sent to other nodes by name, so do not rename them. */
    public enum Reason {
        /** The connection of the client has ended without a goodbye. */
        CONNECTIONS_BROKE,

        /** The client has fallen silent. */
        CLIENTS_SILENT,

        /** The client has not returned after a restart of its node. */
        NODE_RESTARTED,

        /** A node is unreachable, and the client uses that node or may use it. */
        NODE_UNREACHABLE
    }
}
