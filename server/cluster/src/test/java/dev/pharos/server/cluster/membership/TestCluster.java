package dev.pharos.server.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.report.HttpProbe;
import dev.pharos.server.cluster.seed.SeedListReader;
import dev.pharos.server.cluster.seed.SeedListWatcher;
import dev.pharos.server.cluster.transport.Handshake;
import dev.pharos.server.cluster.transport.PeerConnections;
import dev.pharos.server.cluster.transport.PeerSettings;
import dev.pharos.server.fixtures.ReservedPorts;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.log.StateMemoryLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/** Nodes with real connections between them, and a fake Raft group. */
public final class TestCluster implements AutoCloseable {
    static final Duration SETTLED = Duration.ofSeconds(4);

    private static final ClusterMembership.Timing PACE =
            new ClusterMembership.Timing(
                    -1000,
                    Duration.ofMillis(50),
                    Duration.ofSeconds(2),
                    Duration.ofSeconds(2),
                    Duration.ofMillis(300),
                    Duration.ofSeconds(3),
                    SETTLED);

    /** The port of nodes that have an address of their own. */
    private static final int PORT = 1;

    private final Path folder;
    private final SystemRuntime runtime;
    private final List<Throwable> broken = new CopyOnWriteArrayList<>();
    private final List<NodeId> begun = new CopyOnWriteArrayList<>();
    private final List<Integer> ports = new ArrayList<>();
    private final Map<Integer, Integer> grpcPorts = new HashMap<>();
    private final Map<NodeId, FakeGroup> groups = FakeGroup.none();
    private final List<TestNode> running = new ArrayList<>();
    private final Map<NodeAddress, HttpProbe.Answer> httpAnswers = new ConcurrentHashMap<>();

    /** One running node. */
    public record TestNode(
            NodeId id,
            PeerConnections connections,
            ClusterMembership membership,
            FakeGroup group,
            ClusterStateFile stateFile) {
        String refusal() {
            return membership.noLeader().message();
        }

        List<NodeId> voters() {
            return group.members();
        }

        Optional<String> cluster() {
            return stateFile.content().cluster();
        }
    }

    public TestCluster(Path folder) {
        this.folder = folder;
        this.runtime = new SystemRuntime((_, failure) -> broken.add(failure));
        for (int i = 0; i < 4; i++) {
            ports.add(ReservedPorts.one());
        }
    }

    List<Throwable> broken() {
        return broken;
    }

    /** Returns the node list entry of the node with this number. */
    String entry(int place) {
        return "127.0.0.1:" + (place + 1) + "?raft_port=" + ports.get(place);
    }

    public String list(int... places) {
        return Arrays.stream(places).mapToObj(this::entry).collect(Collectors.joining("\n"));
    }

    /** Returns the gRPC port that a node announces. Nothing listens there. */
    public int grpcPort(int place) {
        return grpcPorts.computeIfAbsent(place, _ -> ReservedPorts.one());
    }

    /** Sets what the HTTP port of a node answers. */
    void answerOverHttp(int place, Optional<HttpProbe.Answer> answer) {
        httpAnswers.compute(new NodeAddress("127.0.0.1", place + 1), (_, _) -> answer.orElse(null));
    }

    Path file(int place) {
        return folder.resolve("node" + place).resolve("cluster.conf");
    }

    void write(int place, String list) {
        try {
            Files.createDirectories(folder.resolve("node" + place));
            Files.writeString(file(place), list);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts a node with this number, id and node list. */
    public TestNode start(int place, String id, String list) throws IOException {
        return start(place, id, list, false);
    }

    TestNode start(int place, String id, String list, boolean hasData) throws IOException {
        write(place, list);
        SeedListWatcher seedWatcher =
                new SeedListWatcher(
                        runtime,
                        new SeedListReader(
                                new SeedListReader.InFile(file(place)),
                                1,
                                0,
                                Optional.empty(),
                                _ -> List.of()));
        return start(place, id, seedWatcher, hasData);
    }

    TestNode start(int place, String id, SeedListWatcher seedWatcher, boolean hasData)
            throws IOException {
        return start(place, id, seedWatcher, hasData, new NodeAddress("127.0.0.1", place + 1));
    }

    /** Starts a node with an IP address of its own, to which a DNS name can resolve. */
    TestNode startApart(int place, String id, SeedListWatcher seedWatcher) throws IOException {
        return start(place, id, seedWatcher, false, new NodeAddress(host(place), PORT));
    }

    /** Returns the address of a node that {@link #startApart} starts. */
    static String host(int place) {
        return "127.0.0." + (place + 1);
    }

    /** Returns a DNS name for such nodes, as an entry of a node list. */
    String name() {
        return "nodes.example:" + PORT + "?raft_port=" + ports.getFirst();
    }

    private TestNode start(
            int place, String id, SeedListWatcher seedWatcher, boolean hasData, NodeAddress address)
            throws IOException {
        boolean isApart = address.port() == PORT;
        int peerPort = ports.get(isApart ? 0 : place);
        NodeId self = new NodeId(id);
        Handshake handshake =
                new Handshake(
                        self,
                        runtime.random().nextLong(),
                        Optional.empty(),
                        address,
                        grpcPort(place),
                        peerPort);
        PeerSettings settings =
                new PeerSettings(
                        new InetSocketAddress(address.host(), peerPort),
                        Phrase.of("test"),
                        Optional.empty(),
                        Duration.ofMillis(200),
                        Duration.ofSeconds(5),
                        Optional.empty());
        PeerConnections connections = PeerConnections.open(runtime, settings, handshake);
        Path data = Files.createDirectories(folder.resolve("node" + place));
        ClusterStateFile stateFile = ClusterStateFile.open(data.resolve("cluster"));
        ClusterMembership membership =
                new ClusterMembership(
                        runtime,
                        new ClusterMembership.Dependencies(
                                connections,
                                handshake,
                                seedWatcher,
                                stateFile,
                                () -> begun(self, stateFile),
                                memory(id),
                                asked -> Optional.ofNullable(httpAnswers.get(asked))),
                        PACE);
        FakeGroup group = FakeGroup.of(self, groups);
        TestNode testNode = new TestNode(self, connections, membership, group, stateFile);
        running.add(testNode);
        membership.start(group, hasData);
        return testNode;
    }

    /** Returns memory limits that are higher for later ids. */
    static StateMemoryLimits memory(String id) {
        long bytes = 100 + id.charAt(0);
        return new StateMemoryLimits(bytes, bytes, bytes);
    }

    private void begun(NodeId node, ClusterStateFile stateFile) {
        assertThat(stateFile.content().stage()).isEqualTo(ClusterStateFile.Stage.NONE);
        begun.add(node);
    }

    /** Returns the nodes that have started to found a cluster. */
    List<NodeId> begun() {
        return begun;
    }

    void stop(TestNode testNode) {
        testNode.membership.close();
        testNode.connections.close();
        running.remove(testNode);
    }

    /** Empties a node's data folder. */
    void wipe(int place) throws IOException {
        Files.deleteIfExists(folder.resolve("node" + place).resolve("cluster"));
    }

    public SystemRuntime runtime() {
        return runtime;
    }

    @Override
    public void close() {
        for (TestNode testNode : List.copyOf(running)) {
            stop(testNode);
        }
        runtime.close();
    }
}
