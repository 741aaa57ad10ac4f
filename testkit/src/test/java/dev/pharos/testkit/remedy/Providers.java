package dev.pharos.testkit.remedy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.client.GrpcTestClient;
import dev.pharos.testkit.cluster.TestNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Three gRPC clients that each provide the only instance of a service. */
final class Providers implements AutoCloseable {
    private static final int COUNT = 3;

    private final List<GrpcTestClient> clients = new ArrayList<>();

    private static int grpcPort(TestNode node) {
        return URI.create("http://" + node.address()).getPort() + 1000;
    }

    void register(TestNode node) {
        register(grpcPort(node));
    }

    /** Registers the instances through a proxy, which then closes all connections. */
    void registerAndLoseContact(TestNode node) throws IOException {
        List<Socket> sockets = new CopyOnWriteArrayList<>();
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket proxy = new ServerSocket(0, COUNT, loopback)) {
            Thread.ofVirtual().start(() -> relay(proxy, grpcPort(node), sockets));
            register(proxy.getLocalPort());
        }
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    private static void relay(ServerSocket proxy, int port, List<Socket> sockets) {
        try {
            while (true) {
                Socket client = proxy.accept();
                Socket server = new Socket(proxy.getInetAddress(), port);
                sockets.addAll(List.of(client, server));
                Thread.ofVirtual().start(() -> pass(client, server));
                Thread.ofVirtual().start(() -> pass(server, client));
            }
        } catch (IOException _) {
            // The proxy is closed.
        }
    }

    private static void pass(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // The proxy is closed.
        }
    }

    private void register(int grpcPort) {
        for (int i = 1; i <= COUNT; i++) {
            String ip = "127.0.0.2" + i;
            GrpcTestClient client = GrpcTestClient.open(grpcPort, ip);
            clients.add(client);
            String request =
                    """
                    {"type": "registerInstance", "groupName": "G", "serviceName": "s%d",
                     "instance": {"ip": "%s", "port": 80}}"""
                            .formatted(i, ip);
            assertThat(client.ask("InstanceRequest", request)).contains("\"resultCode\":200");
        }
    }

    @Override
    public void close() {
        clients.forEach(GrpcTestClient::close);
    }
}
