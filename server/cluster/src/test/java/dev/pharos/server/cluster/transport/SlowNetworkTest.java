package dev.pharos.server.cluster.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.PeerNetwork.Topic;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A slow network and a busy node both delay pings, but only the network is reported. */
final class SlowNetworkTest {
    private static final Duration DELAY = Duration.ofMillis(600);
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final SystemRuntime runtime = new SystemRuntime((_, _) -> {});
    private final PeerConnections one = node("one");
    private final PeerConnections two = node("two");

    @AfterEach
    void close() {
        one.close();
        two.close();
        runtime.close();
    }

    @Test
    void reportsANetworkThatDelaysThePings() throws IOException {
        try (ServerSocket relay = new ServerSocket(0, 1, LOOPBACK)) {
            connect(relay.getLocalPort());
            try (Socket from = relay.accept();
                    Socket to = new Socket(LOOPBACK, two.port())) {
                Thread.startVirtualThread(() -> copy(from, to, Duration.ZERO));
                Thread.startVirtualThread(() -> copy(to, from, DELAY));

                await().until(
                                () -> one.status().getFirst().problem(),
                                seen -> seen.equals(PeerProblem.SLOW));
                assertThat(one.reaches(new NodeId("two"))).isTrue();
            }
        }
    }

    @Test
    void doesNotBlameTheNetworkForABusyNode() {
        two.handle(
                Topic.MEMBERSHIP,
                (_, message) -> {
                    pass(DELAY); // blocks the event loop that answers the pings
                    return CompletableFuture.completedFuture(message);
                });
        connect(two.port());
        await().until(() -> one.reaches(new NodeId("two")));

        for (int i = 0; i < 5; i++) {
            one.request(new NodeId("two"), Topic.MEMBERSHIP, new byte[0], Duration.ofMinutes(1))
                    .toCompletableFuture()
                    .join();
        }

        assertThat(one.status().getFirst().problem()).isEqualTo(PeerProblem.NONE);
    }

    private void connect(int port) {
        one.setTargets(List.of(new PeerTarget(new NodeAddress("127.0.0.1", port), port)));
    }

    private static void copy(Socket from, Socket to, Duration delay) {
        byte[] bytes = new byte[4096];
        try {
            for (int count = 0; count >= 0; count = from.getInputStream().read(bytes)) {
                pass(delay);
                to.getOutputStream().write(bytes, 0, count);
            }
        } catch (IOException _) {
            // The test has closed the sockets.
        }
    }

    private static void pass(Duration time) {
        await().pollDelay(time).until(() -> true);
    }

    private PeerConnections node(String id) {
        var settings =
                new PeerSettings(
                        new InetSocketAddress(LOOPBACK, 0),
                        Phrase.of("test.port"),
                        Optional.empty(),
                        Duration.ofMillis(50),
                        Duration.ofMinutes(1),
                        Optional.empty());
        var self =
                new Handshake(
                        new NodeId(id),
                        id.hashCode(),
                        Optional.empty(),
                        new NodeAddress("127.0.0.1", 1),
                        2,
                        3);
        try {
            return PeerConnections.open(runtime, settings, self);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
