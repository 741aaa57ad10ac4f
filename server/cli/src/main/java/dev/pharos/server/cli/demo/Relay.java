package dev.pharos.server.cli.demo;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;

/** Forwards the providers' connections to one node, and can fail like a network. Thread-safe. */
final class Relay {
    private static final int BUFFER_BYTES = 8192;

    private final ServerSocket server;
    private final int target;

    /** Is incomplete while the relay is cut. */
    private volatile CompletableFuture<Boolean> repaired = CompletableFuture.completedFuture(true);

    private Relay(int target) throws IOException {
        this.server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        this.target = target;
    }

    /** Forwards connections to a port on loopback until the JVM ends. */
    static Relay to(int target) throws IOException {
        Relay relay = new Relay(target);
        Thread.startVirtualThread(relay::accept);
        return relay;
    }

    int port() {
        return server.getLocalPort();
    }

    /**
     * Lets all connections hang. Neither side gets data, or learns that the other side has closed.
     */
    synchronized void cut() {
        if (!isCut()) {
            repaired = new CompletableFuture<>();
        }
    }

    synchronized void repair() {
        repaired.complete(true);
    }

    boolean isCut() {
        return !repaired.isDone();
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket client = server.accept();
                Thread.startVirtualThread(() -> connect(client));
            } catch (IOException _) {
                // The client has hung up.
            }
        }
    }

    private void connect(Socket client) {
        try (client) {
            if (isCut()) {
                // In a broken network, the node would never learn of this attempt.
                client.getInputStream().transferTo(OutputStream.nullOutputStream());
                return;
            }
            Socket node = new Socket(InetAddress.getLoopbackAddress(), target);
            Thread.startVirtualThread(() -> forward(node, client));
            forward(client, node);
        } catch (IOException _) {
            // The node is dead, or the client has given up.
        }
    }

    private void forward(Socket from, Socket to) {
        try (to) {
            to.setTcpNoDelay(true);
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int count = read(from, buffer); count >= 0; count = read(from, buffer)) {
                to.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException _) {
            // One side has hung up, and the other side is now closed too.
        }
    }

    /** Reads from a socket, and holds back the data or the failure while the relay is cut. */
    private int read(Socket from, byte[] buffer) throws IOException {
        try {
            return from.getInputStream().read(buffer);
        } finally {
            repaired.join();
        }
    }
}
