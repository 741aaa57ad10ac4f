package dev.pharos.testkit.simulation;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.NamingValidator;
import dev.pharos.core.replication.Digest;
import dev.pharos.core.replication.EphemeralSnapshot;
import dev.pharos.core.replication.NodeIncarnation;
import dev.pharos.core.replication.ReplicaState;
import dev.pharos.core.replication.VersionVector;
import dev.pharos.server.cluster.replication.EphemeralReplication;
import dev.pharos.server.cluster.replication.ReplicationSettings;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.fixtures.DirectCommandLog;
import dev.pharos.server.fixtures.InMemoryHistoryStore;
import dev.pharos.server.fixtures.SimulatedRuntime;
import dev.pharos.server.fixtures.VirtualTime;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.memory.MemoryMonitor;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.NamingWriter;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.PeerLiveness;
import dev.pharos.server.spi.log.StateMemoryLimits;
import dev.pharos.server.spi.naming.ProviderConnections;
import dev.pharos.server.spi.naming.UnconfirmedInstances;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.state.StateSettings;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * One process of a simulated node: the naming services and everything below them, on a simulated
 * network.
 */
final class SimNode {
    private static final Duration SNAPSHOT_INTERVAL = Duration.ofMillis(300);
    private static final int SNAPSHOTS_MAX = 20;

    final NodeId id;
    private final VirtualTime time;
    private final SimulatedRuntime runtime;
    private final SimulatedNetwork.Station station;
    private final List<NodeId> all;
    private final NamingStateMachine stateMachine;
    private final StateMachines stateMachines;
    private final Deque<EphemeralSnapshot> ephemeralSnapshots = new ArrayDeque<>();
    private final TreeSet<NodeId> reachedNodes = new TreeSet<>();
    private final long startMillis;
    private Optional<InstanceService> service = Optional.empty();
    private long missedMillis = Long.MAX_VALUE;

    /** Data of a node at its start: its snapshot, and the number of earlier starts. */
    record Folder(Optional<EphemeralSnapshot> ephemeralSnapshot, long starts) {
        static final Folder EMPTY = new Folder(Optional.empty(), 0);
    }

    /**
     * Creates a node that others can reach at once. It begins to replicate after {@link
     * #replicateAfter}.
     */
    SimNode(
            VirtualTime time,
            SimulatedNetwork network,
            List<NodeId> all,
            NodeId id,
            Folder folder) {
        this(time, network, all, id, folder, StateSettings.STANDARD.unconfirmedMax());
    }

    /** Creates a node that keeps unconfirmed instances for the given time. */
    SimNode(
            VirtualTime time,
            SimulatedNetwork network,
            List<NodeId> all,
            NodeId id,
            Folder folder,
            Duration unconfirmedMax) {
        this.id = id;
        this.time = time;
        this.all = all;
        this.startMillis = time.millis();
        // Clocks of two nodes differ by up to twenty minutes, since nothing may depend on them.
        Duration ahead = Duration.ofMinutes(10).multipliedBy(all.indexOf(id) % 3 - 1L);
        this.runtime = new SimulatedRuntime(time, ahead);
        this.station = network.join(id);
        StateSettings standard = StateSettings.STANDARD;
        StateSettings settings =
                new StateSettings(
                        standard.queueCapacity(),
                        standard.sweepInterval(),
                        standard.emptyServiceExpiry(),
                        standard.removesExpired(),
                        standard.grace(),
                        unconfirmedMax);
        PushDispatcher dispatcher =
                new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh());
        this.stateMachine = new NamingStateMachine(runtime, settings, dispatcher);
        ConfigStateMachine configs =
                new ConfigStateMachine(runtime, settings, dispatcher, new InMemoryHistoryStore());
        stateMachine
                .replica()
                .joinCluster(NodeIncarnation.of(id, folder.starts() + 1, time.nanos()));
        folder.ephemeralSnapshot().ifPresent(stateMachine.replica()::restore);
        stateMachine.start();
        station.addListener((node, _) -> reachedNodes.add(node));
        this.stateMachines = new StateMachines(stateMachine, configs, List.of());
        takeSnapshots();
    }

    /** Starts a node for each id, on a network that loses no messages. */
    static List<SimNode> cluster(VirtualTime time, List<NodeId> ids) {
        var network =
                new SimulatedNetwork(
                        time, new SimulatedNetwork.Reliability(0, Duration.ofMillis(10)));
        return ids.stream()
                .map(id -> new SimNode(time, network, ids, id, Folder.EMPTY))
                .map(node -> node.replicateAfter(Duration.ZERO))
                .toList();
    }

    /** Begins to replicate after a delay. */
    SimNode replicateAfter(Duration waking) {
        runtime.after(waking, runtime.tasks(), this::replicate);
        return this;
    }

    private void replicate() {
        EphemeralReplication.Dependencies parts =
                new EphemeralReplication.Dependencies(
                        stateMachine::submit,
                        stateMachine.replica(),
                        station,
                        this::view,
                        _ -> FeatureLevel.CURRENT.number());
        EphemeralReplication.start(runtime, ReplicationSettings.STANDARD, parts)
                .thenAccept(
                        replication -> {
                            NamingWriter writer =
                                    new NamingWriter(
                                            replication.log(),
                                            new DirectCommandLog(stateMachines),
                                            stateMachine,
                                            new NamingWriter.Limits(
                                                    "memory",
                                                    1L << 30,
                                                    new NamingWriter.Share("", 100)),
                                            new MemoryMonitor(
                                                    new FindingRegistry(),
                                                    () -> StateMemoryLimits.NONE),
                                            new AccessControl(() -> AccessView.EMPTY));
                            service =
                                    Optional.of(
                                            new InstanceService(
                                                    runtime,
                                                    new NamingValidator(1_000),
                                                    writer,
                                                    stateMachine));
                        });
    }

    private void takeSnapshots() {
        if (!runtime.isEnded()) {
            stateMachine.replica().ephemeralSnapshot().thenAccept(ephemeralSnapshots::addLast);
            if (ephemeralSnapshots.size() > SNAPSHOTS_MAX) {
                ephemeralSnapshots.removeFirst();
            }
            time.after(SNAPSHOT_INTERVAL, this::takeSnapshots);
        }
    }

    /** Returns the snapshot in its file, which may lack the latest changes. */
    Optional<EphemeralSnapshot> ephemeralSnapshot() {
        if (ephemeralSnapshots.isEmpty() || time.random().nextInt(10) == 0) {
            return Optional.empty();
        }
        List<EphemeralSnapshot> known = new ArrayList<>(ephemeralSnapshots);
        return Optional.of(
                time.random().nextInt(4) == 0
                        ? known.get(time.random().nextInt(known.size()))
                        : known.getLast());
    }

    /**
     * Kills the process. Clients notice soon when their connection breaks ({@code received}), else
     * by its silence.
     */
    void kill(boolean received) {
        runtime.end();
        missedMillis = time.millis() + (received ? 30 : 6_000);
    }

    /** Returns whether its clients have noticed its death. */
    boolean isMissed() {
        return time.millis() >= missedMillis;
    }

    boolean isAlive() {
        return !runtime.isEnded();
    }

    void pause(Duration length) {
        runtime.pause(length);
    }

    boolean isPaused() {
        return runtime.isPaused();
    }

    void observe(ProviderConnections connections) {
        stateMachine.observe(connections);
    }

    /** Calls the listener whenever subscribers would get a new list. */
    void onPush(Consumer<ServiceName> listener) {
        stateMachine.setChangeListener(listener);
    }

    UnconfirmedInstances unconfirmed() {
        return stateMachine.unconfirmed();
    }

    EphemeralSnapshot latestSnapshot() {
        return ephemeralSnapshots.getLast();
    }

    /** Returns whether a consumer at this node would call the address. */
    boolean isCallable(ServiceName name, Instance.Address address) {
        return stateMachine
                .view(name)
                .flatMap(view -> view.find(address))
                .filter(Instance::isCallable)
                .isPresent();
    }

    /** Returns whether the node serves clients. */
    boolean isFilled() {
        return isAlive() && service.isPresent();
    }

    InstanceService service() {
        return service.orElseThrow();
    }

    List<Instance> instances(ServiceName name) {
        return stateMachine
                .find(name)
                .<List<Instance>>map(view -> view.value().instances())
                .orElse(List.of());
    }

    /** Returns the whole state, including entries that are not shown. */
    ReplicaState state() {
        return stateMachine.replica().stateFor(new VersionVector()).toCompletableFuture().join();
    }

    Digest digest() {
        return stateMachine.replica().digest().toCompletableFuture().join();
    }

    private ClusterView.Cluster view() {
        List<ClusterView.Node> nodes = new ArrayList<>();
        for (NodeId node : all) {
            boolean here = node.equals(id);
            boolean reached = here || station.reaches(node);
            boolean known = here || reachedNodes.contains(node);
            boolean trying = time.millis() - startMillis < 900;
            nodes.add(
                    new ClusterView.Node(
                            new NodeAddress("10.1.0.1", 8848 + all.indexOf(node)),
                            known ? Optional.of(node) : Optional.empty(),
                            9848,
                            7848,
                            reached
                                    ? PeerLiveness.UP
                                    : known ? PeerLiveness.SUSPECT : PeerLiveness.UNKNOWN,
                            Duration.ZERO,
                            Phrase.of(reached || trying ? "" : "it does not answer"),
                            Optional.empty()));
        }
        return new ClusterView.Cluster(id, false, Optional.of("sim"), nodes, Optional.empty());
    }
}
