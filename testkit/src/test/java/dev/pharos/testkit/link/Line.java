package dev.pharos.testkit.link;

import dev.pharos.server.spi.NodeAddress;
import dev.pharos.testkit.machine.FreePorts;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The network between a link and the other side. It forwards the HTTP port and the gRPC port, and
 * can be cut.
 */
final class Line implements AutoCloseable {
    private static final int GRPC_OFFSET = 1000;
    private static final int BUFFER_BYTES = 16_384;

    private final List<String> addresses = new ArrayList<>();
    private final Set<Closeable> connections = ConcurrentHashMap.newKeySet();
    private final List<ServerSocket> listeners = new ArrayList<>();
    private volatile boolean isCut;
    private volatile boolean isSilent;

    /** Starts forwarding to the nodes of a server, each given as {@code HOST:PORT}. */
    Line(String... targets) throws IOException {
        for (String target : targets) {
            listen(FreePorts.forNode(), target);
        }
    }

    private void listen(int port, String target) throws IOException {
        addresses.add("127.0.0.1:" + port);
        NodeAddress server =
                new NodeAddress(
                        target.replaceFirst(":.*", ""),
                        Integer.parseInt(target.replaceFirst(".*:", "")));
        for (int offset : List.of(0, GRPC_OFFSET)) {
            ServerSocket listener =
                    new ServerSocket(port + offset, 100, InetAddress.getLoopbackAddress());
            listeners.add(listener);
            Thread.ofVirtual().start(() -> accept(listener, server.host(), server.port() + offset));
        }
    }

    /** Returns one address for each node, separated by commas. */
    String address() {
        return String.join(",", addresses);
    }

    /** Drops all data until {@link #cut}, and keeps the connections open. */
    void fallSilent() {
        isSilent = true;
    }

    /** Closes all connections, and closes new connections at once until {@link #repair}. */
    void cut() {
        isCut = true;
        connections.forEach(this::close);
        isSilent = false;
    }

    void repair() {
        isCut = false;
    }

    private void accept(ServerSocket listener, String host, int target) {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                Socket server = new Socket();
                connections.addAll(List.of(client, server));
                Thread.ofVirtual()
                        .start(() -> forward(client, server, new InetSocketAddress(host, target)));
            } catch (IOException _) {
                // The line was closed.
            }
        }
    }

    private void forward(Socket client, Socket server, InetSocketAddress target) {
        try {
            if (!isCut) {
                server.connect(target);
                server.setTcpNoDelay(true);
                client.setTcpNoDelay(true);
                Thread.ofVirtual().start(() -> pass(server, client));
                pass(client, server);
            }
        } catch (IOException _) {
            // The server is down.
        }
        close(client);
        close(server);
    }

    private void pass(Socket from, Socket to) {
        byte[] buffer = new byte[BUFFER_BYTES];
        try {
            int count;
            while ((count = from.getInputStream().read(buffer)) >= 0) {
                if (!isSilent) {
                    to.getOutputStream().write(buffer, 0, count);
                }
            }
        } catch (IOException _) {
            // One end has closed the connection.
        }
        close(to);
    }

    private void close(Closeable socket) {
        connections.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        listeners.forEach(this::close);
        cut();
    }
}
