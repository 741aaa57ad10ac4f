package dev.pharos.server.bootstrap.node;

import dev.pharos.server.api.grpc.GrpcConnection;
import dev.pharos.server.api.node.ConnectedClients;
import dev.pharos.server.spi.NodeAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;

/**
 * A connected gRPC client. Operators can ask this client to reconnect to another node, through the
 * endpoints below {@code /core/loader}.
 */
record ReconnectableClient(GrpcConnection connection) implements ConnectedClients.Client {
    @Override
    public String id() {
        return connection.id();
    }

    @Override
    public InetSocketAddress remote() {
        return connection.remote();
    }

    @Override
    public ConnectedClients.ClientInfo clientInfo() {
        return new ConnectedClients.ClientInfo(
                connection.clientIp(),
                connection.clientVersion(),
                connection.namespace(),
                connection.labels(),
                connection.abilities().orElse(Map.of()));
    }

    @Override
    public void reset(Optional<NodeAddress> target) {
        connection.reset(
                target.map(NodeAddress::host).orElse(""), target.map(NodeAddress::port).orElse(0));
    }
}
