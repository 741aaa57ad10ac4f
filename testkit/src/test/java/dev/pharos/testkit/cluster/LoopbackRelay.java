package dev.pharos.testkit.cluster;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.invoke.MethodHandle;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;

/**
 * Makes a loopback port of this machine reachable at the same address in the network namespace of a
 * node. The nodes of tests allow only loopback addresses, also for the other side of a link.
 */
public final class LoopbackRelay implements AutoCloseable {
    private static final int READ_ONLY = 0;
    private static final int CLONE_NEWNET = 0x40000000;

    private final ServerSocket listener;

    public LoopbackRelay(NodeNetwork network, int place, String ip, int port) {
        listener = listen(network, place, ip, port);
        Thread.startVirtualThread(this::accept);
    }

    /** Returns a socket that listens at a loopback address in the namespace of a node. */
    public static ServerSocket listen(NodeNetwork network, int place, String ip, int port) {
        String namespace = "/var/run/netns/" + network.inside(place).getLast();
        // A socket stays in the namespace in which it was made. The thread that enters it ends.
        return CompletableFuture.supplyAsync(
                        () -> listen(namespace, ip, port), Thread.ofPlatform()::start)
                .join();
    }

    private static ServerSocket listen(String namespace, String ip, int port) {
        try (Arena arena = Arena.ofConfined()) {
            int file =
                    (int)
                            function("open", ADDRESS, JAVA_INT)
                                    .invoke(arena.allocateFrom(namespace), READ_ONLY);
            int status = (int) function("setns", JAVA_INT, JAVA_INT).invoke(file, CLONE_NEWNET);
            int _ = (int) function("close", JAVA_INT).invoke(file);
            if (status != 0) {
                throw new IOException("setns has failed");
            }
            return new ServerSocket(port, 100, InetAddress.ofLiteral(ip));
        } catch (Throwable failure) {
            throw new IllegalStateException("cannot listen in " + namespace, failure);
        }
    }

    @SuppressWarnings("restricted") // Java has no API for network namespaces
    private static MethodHandle function(String name, MemoryLayout... parameters) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name),
                FunctionDescriptor.of(JAVA_INT, parameters));
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                Thread.startVirtualThread(() -> relay(client));
            }
        } catch (IOException _) { // the relay was closed
        }
    }

    private void relay(Socket client) {
        try (client;
                Socket server = new Socket(listener.getInetAddress(), listener.getLocalPort())) {
            Thread.startVirtualThread(() -> pass(server, client));
            pass(client, server);
        } catch (IOException _) { // the server has ended
        }
    }

    private static void pass(Socket from, Socket to) {
        try (to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) { // one end has closed the connection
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
