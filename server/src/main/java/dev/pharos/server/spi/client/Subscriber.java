package dev.pharos.server.spi.client;

/** Waiting client, as shown to operators. {@code port} is 0 if the client has none. */
public record Subscriber(String id, String ip, int port, String agent, String app) {
    /** Returns whether this is a gRPC connection, whose id is {@code MILLIS_IP_PORT}. */
    public boolean isGrpc() {
        return id.indexOf('_') > 0;
    }
}
