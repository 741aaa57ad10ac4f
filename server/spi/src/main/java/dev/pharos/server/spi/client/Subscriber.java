package dev.pharos.server.spi.client;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pharos.core.model.IpAddresses;
import java.util.Set;

/**
 * A client that waits for changes, as shown to operators.
 *
 * @param port the client's port, or 0 if it has none
 * @param agent the client library and its version
 * @param app the application name, or empty if the client has sent no name
 */
@JsonTypeName("ConnectedClient")
public record Subscriber(@JsonIgnore String id, String ip, int port, String agent, String app) {
    private static final int TEXT_MAX = 100;

    /**
     * Returns whether the client uses gRPC. The id of a gRPC connection has the form {@code
     * MILLIS_IP_PORT}.
     */
    public boolean isGrpc() {
        return id.indexOf('_') > 0;
    }

    /** Shortens the names, because the client chooses their length. */
    public Subscriber brief() {
        return new Subscriber(id, ip, port, brief(agent), brief(app));
    }

    private static String brief(String text) {
        return text.substring(0, Math.min(text.length(), TEXT_MAX));
    }

    /** Returns whether the set contains the canonical IP address or the id of this client. */
    public boolean isIn(Set<String> ipsOrIds) {
        return ipsOrIds.contains(IpAddresses.canonical(ip)) || ipsOrIds.contains(id);
    }
}
