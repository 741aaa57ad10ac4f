package dev.pharos.server.spi.client;

import java.util.Set;

/**
 * A client that waits for changes, as shown to operators.
 *
 * @param port the client's port, or 0 if it has none
 */
public record Subscriber(String id, String ip, int port, String agent, String app) {
    /**
     * Returns whether the client uses gRPC. The id of a gRPC connection has the form {@code
     * MILLIS_IP_PORT}.
     */
    public boolean isGrpc() {
        return id.indexOf('_') > 0;
    }

    /** Returns whether the set contains the IP address or the id of this client. */
    public boolean isIn(Set<String> ipsOrIds) {
        return ipsOrIds.contains(ip) || ipsOrIds.contains(id);
    }
}
