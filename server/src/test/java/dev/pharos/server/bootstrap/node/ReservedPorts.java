package dev.pharos.server.bootstrap.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/**
 * Reserves free ports for listeners that a test starts later or restarts. Each port is held until
 * this process ends by a bound socket that does not listen and allows address reuse: the system
 * gives the port to no other process, and the test's listener can still bind it.
 */
public final class ReservedPorts {
    private static final int ATTEMPTS = 200;

    private ReservedPorts() {}

    public static int one() {
        return first(0);
    }

    /** Returns a port whose neighbour at this distance is reserved too. */
    public static int first(int distance) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            List<Socket> held = new ArrayList<>();
            try {
                int port = hold(0, held);
                if (distance != 0) {
                    hold(port + distance, held);
                }
                Runtime.getRuntime().addShutdownHook(new Thread(() -> release(held)));
                return port;
            } catch (IOException
                    | IllegalArgumentException _) { // the neighbour is taken or above 65535
                release(held);
            }
        }
        throw new IllegalStateException("no free ports");
    }

    private static int hold(int port, List<Socket> held) throws IOException {
        Socket socket = new Socket();
        held.add(socket);
        socket.bind(new InetSocketAddress(port)); // fails unless the port is free
        socket.setReuseAddress(
                true); // lets the test's listener, which sets this too, bind the port
        return socket.getLocalPort();
    }

    private static void release(List<Socket> held) {
        for (Socket socket : held) {
            try {
                socket.close();
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }
}
