package dev.pharos.testkit.contract;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.transport.Handshake;
import dev.pharos.server.cluster.transport.PeerConnections;
import dev.pharos.server.cluster.transport.PeerSettings;
import dev.pharos.server.cluster.transport.PeerTarget;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.spi.NodeAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.awaitility.Awaitility;

/**
 * Opens connections between nodes in one process, over sockets of this machine. Their other
 * addresses are invented.
 */
public final class InProcessPeers {
    private InProcessPeers() {}

    /**
     * Opens the connections of a node without a cluster.
     *
     * @param port on which it accepts peers; 0 for any free one
     */
    public static PeerConnections open(SystemRuntime runtime, NodeId id, int port) {
        PeerSettings settings =
                new PeerSettings(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                        Phrase.of("test"),
                        Optional.of("secret"),
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(10),
                        Optional.empty());
        NodeAddress nowhere = new NodeAddress("127.0.0.1", 1);
        long boot = runtime.random().nextLong();
        return open(runtime, settings, new Handshake(id, boot, Optional.empty(), nowhere, 2, 3));
    }

    /**
     * Like {@link PeerConnections#open}, but repeats the attempt: a process that a test starts at
     * the same time inherits the listening socket of an earlier node, and holds its port for some
     * milliseconds.
     */
    public static PeerConnections open(
            SystemRuntime runtime, PeerSettings settings, Handshake self) {
        return Awaitility.await("a port of peers")
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> PeerConnections.open(runtime, settings, self), Objects::nonNull);
    }

    /** Returns the address by which other nodes connect to it. */
    public static PeerTarget target(PeerConnections connections) {
        return new PeerTarget(new NodeAddress("127.0.0.1", connections.port()), connections.port());
    }
}
