package dev.pharos.testkit.client;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/**
 * The port of a provider that has no server of its own. It accepts each connection and closes it,
 * because a node takes a refused connection as proof that the provider is dead.
 */
public final class ProviderPort implements AutoCloseable {
    private static final int BACKLOG = 50;

    private final ServerSocket listener;

    /** Takes over a socket that already listens. */
    public ProviderPort(ServerSocket listener) {
        this.listener = listener;
        Thread.startVirtualThread(this::accept);
    }

    /** Listens at an address of this machine. */
    public static ProviderPort open(String ip, int port) throws IOException {
        return new ProviderPort(new ServerSocket(port, BACKLOG, InetAddress.ofLiteral(ip)));
    }

    private void accept() {
        try {
            while (true) {
                listener.accept().close();
            }
        } catch (IOException _) { // the port was closed
        }
    }

    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
