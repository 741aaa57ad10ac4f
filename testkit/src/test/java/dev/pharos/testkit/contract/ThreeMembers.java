package dev.pharos.testkit.contract;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.membership.ClusterMembership;
import dev.pharos.server.cluster.membership.ClusterStateFile;
import dev.pharos.server.cluster.raft.RaftLog;
import dev.pharos.server.cluster.raft.member.ClusterAccess;
import dev.pharos.server.cluster.report.HttpProbe;
import dev.pharos.server.cluster.seed.SeedListReader;
import dev.pharos.server.cluster.seed.SeedListWatcher;
import dev.pharos.server.cluster.transport.Handshake;
import dev.pharos.server.cluster.transport.PeerConnections;
import dev.pharos.server.cluster.transport.PeerSettings;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.log.StateMemoryLimits;
import dev.pharos.testkit.machine.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three nodes of one node list with their logs and connections, but without state machines. */
final class ThreeMembers implements AutoCloseable {
    private static final int SIZE = 3;
    private static final int PORT_OFFSET = -1000;

    private final SystemRuntime runtime =
            new SystemRuntime((_, failure) -> failure.printStackTrace());
    private final Path folder;
    private final int firstPort = FreePorts.forNodes(SIZE);
    private final Map<Integer, Node> running = new HashMap<>();
    private int started;

    private record Node(PeerConnections connections, ClusterMembership membership, RaftLog log) {
        void close() {
            membership.close();
            log.close();
            connections.close();
        }
    }

    ThreeMembers(Path folder) {
        this.folder = folder;
    }

    NodeAddress address(int place) {
        return new NodeAddress("127.0.0.1", firstPort + place);
    }

    private String list() {
        return IntStream.range(0, SIZE)
                .mapToObj(place -> address(place).toString())
                .collect(Collectors.joining("\n"));
    }

    /** Starts a new node at a place in the list, and returns its view of the cluster. */
    ClusterView start(int place) throws IOException {
        NodeId id = new NodeId(UUID.randomUUID().toString());
        Path home = Files.createDirectories(folder.resolve("n" + ++started));
        Handshake self =
                new Handshake(
                        id,
                        runtime.random().nextLong(),
                        Optional.empty(),
                        address(place),
                        address(place).port() + 1000,
                        address(place).port() + PORT_OFFSET);
        PeerConnections connections = InProcessPeers.open(runtime, links(self.peerPort()), self);
        SeedListWatcher seedWatcher =
                new SeedListWatcher(
                        runtime,
                        new SeedListReader(
                                new SeedListReader.InKey(Phrase.of("test"), list()),
                                1,
                                0,
                                Optional.empty(),
                                _ -> List.of()));
        ClusterStateFile stateFile = ClusterStateFile.open(home.resolve("cluster"));
        ClusterMembership membership =
                new ClusterMembership(
                        runtime,
                        new ClusterMembership.Dependencies(
                                connections,
                                self,
                                seedWatcher,
                                stateFile,
                                () -> {},
                                StateMemoryLimits.NONE,
                                HttpProbe.NONE),
                        ClusterMembership.Timing.standard(PORT_OFFSET));
        RaftLog log =
                RaftLogs.member(
                        runtime,
                        id.value(),
                        home.resolve("raft"),
                        new GroupOfThree.Quiet(),
                        new ClusterAccess(connections, membership::noLeader));
        running.put(place, new Node(connections, membership, log));
        membership.start(log.group(), false);
        return membership.view();
    }

    private static PeerSettings links(int port) {
        return new PeerSettings(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                Phrase.of("test"),
                Optional.of("secret"),
                Duration.ofMillis(200),
                Duration.ofSeconds(5),
                Optional.empty());
    }

    /** Stops the node at a place in the list. */
    void stop(int place) {
        Optional.ofNullable(running.remove(place)).ifPresent(Node::close);
    }

    @Override
    public void close() {
        running.values().forEach(Node::close);
        runtime.close();
    }
}
