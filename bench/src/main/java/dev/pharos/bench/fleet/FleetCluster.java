package dev.pharos.bench.fleet;

import dev.pharos.bench.connection.GrpcLoadConnection;
import dev.pharos.bench.connection.ResponseBytes;
import dev.pharos.bench.server.PharosNodes;
import dev.pharos.server.diagnosis.PortOwner;
import dev.pharos.testkit.cluster.Curl;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The cluster that a fleet uses. It may be any server that speaks Nacos' protocols. Thread-safe.
 */
final class FleetCluster {
    private static final int GRPC_OFFSET = 1000;

    private final EventLoopGroup loops;
    private final List<Node> nodes;
    private final String user;
    private final String password;

    private record Node(Curl http, InetSocketAddress grpc) {
        static Node at(String address) {
            URI uri = URI.create("http://" + address);
            return new Node(
                    new Curl(address),
                    new InetSocketAddress(uri.getHost(), uri.getPort() + GRPC_OFFSET));
        }
    }

    /** Takes the HTTP addresses of the nodes, each as {@code HOST:PORT}. */
    FleetCluster(EventLoopGroup loops, List<String> addresses, String user, String password) {
        this.loops = loops;
        this.nodes = addresses.stream().map(Node::at).toList();
        this.user = user;
        this.password = password;
    }

    /** Starts three nodes of Pharos that require logins. */
    static FleetCluster start(PharosNodes nodes, EventLoopGroup loops) throws Exception {
        String password = UUID.randomUUID().toString();
        nodes.startWithLogins(password);
        return new FleetCluster(loops, PharosNodes.addresses(), "nacos", password);
    }

    /** Logs in at the node of a client, and returns the token. */
    String logIn(int client) throws IOException {
        String body =
                nodeOf(client)
                        .http
                        .send("POST", "/v1/auth/login", "username", user, "password", password)
                        .body();
        String token =
                ResponseBytes.quotedAfter(
                        body.getBytes(StandardCharsets.UTF_8), "\"accessToken\":\"");
        if (token.isEmpty()) {
            throw new IOException("the login of " + user + " was refused: " + body);
        }
        return token;
    }

    GrpcLoadConnection connect(int client, Consumer<byte[]> pushes) throws Exception {
        return GrpcLoadConnection.open(loops, nodeOf(client).grpc, pushes);
    }

    private Node nodeOf(int client) {
        return nodes.get(client % nodes.size());
    }

    /**
     * Returns the processes of the nodes. The list is empty unless all of them run on this machine.
     */
    List<Long> pids() throws IOException {
        List<Long> pids = new ArrayList<>();
        for (Node node : nodes) {
            InetAddress host = node.grpc.getAddress();
            if (host.isLoopbackAddress() || NetworkInterface.getByInetAddress(host) != null) {
                PortOwner.find(node.grpc).ifPresent(owner -> pids.add(owner.pid()));
            }
        }
        return pids.size() == nodes.size() ? pids : List.of();
    }
}
