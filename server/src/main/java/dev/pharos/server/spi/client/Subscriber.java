package dev.pharos.server.spi.client;

import java.util.Optional;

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

    /**
     * Returns the IP address in the id of a gRPC connection, or empty for the id of any other
     * client.
     */
    public static Optional<String> ipOfConnection(String id) {
        String[] parts = id.split("_", -1);
        return parts.length == 3 && !id.contains("#") ? Optional.of(parts[1]) : Optional.empty();
    }
}
