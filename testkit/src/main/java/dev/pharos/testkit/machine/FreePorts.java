package dev.pharos.testkit.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * Finds ports of the loopback address for a node, which needs several at fixed distances.
 *
 * <p>They lie below the range from which the system assigns ports to outgoing connections, so that
 * no connection takes one before the node has started, or while it restarts; and above the ports in
 * golden scenarios. No port is returned twice, since another test may not have started its node
 * yet: until this process ends, a socket holds each port. It does not listen, and allows a
 * listening socket beside it. (To test a port by listening on it would not do: a process that is
 * started at that moment inherits the socket for some milliseconds, and keeps the port from the
 * node.)
 */
public final class FreePorts {
    private static final int FROM = 20_000;
    private static final int TO = 31_000;
    private static final int ATTEMPTS = 200;

    private FreePorts() {}

    /**
     * Returns a free main port for a node, whose ports for gRPC and peers (± 1000) are free too.
     */
    public static int forNode() {
        return forNodes(1);
    }

    /**
     * Returns the first of {@code count} adjacent main ports, each as {@link #forNode} finds it.
     */
    public static int forNodes(int count) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            int first = ThreadLocalRandom.current().nextInt(FROM, TO - count);
            if (takes(IntStream.range(first, first + count))) {
                return first;
            }
        }
        throw new IllegalStateException("no free ports from " + FROM + " to " + TO);
    }

    private static boolean takes(IntStream nodes) {
        List<Socket> held = new ArrayList<>();
        try {
            for (int port : nodes.flatMap(FreePorts::ofNode).toArray()) {
                take(port, held);
            }
        } catch (IOException _) { // a port is taken
            held.forEach(FreePorts::release);
            return false;
        }
        Runtime.getRuntime().addShutdownHook(new Thread(() -> held.forEach(FreePorts::release)));
        return true;
    }

    private static IntStream ofNode(int port) {
        return IntStream.of(port - 1000, port, port + 1000);
    }

    private static void take(int port, List<Socket> held) throws IOException {
        Socket socket = new Socket();
        held.add(socket);
        socket.setReuseAddress(false); // fails unless the port is free
        socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        socket.setReuseAddress(true); // listening sockets set this too, and can now bind the port
    }

    private static void release(Socket socket) {
        try {
            socket.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
