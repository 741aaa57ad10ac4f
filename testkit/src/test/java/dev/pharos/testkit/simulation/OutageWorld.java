package dev.pharos.testkit.simulation;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.fixtures.VirtualTime;
import dev.pharos.testkit.simulation.SimNode.Folder;
import dev.pharos.testkit.simulation.SimProvider.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Nodes and providers in two rooms, and the state of the network between them. The third node is in
 * the second room. The world has no ports to probe, because the nodes never connect to providers.
 */
final class OutageWorld {
    static final Duration TICK = Duration.ofMillis(250);

    /** A node needs this time to notice that a peer is silent. */
    private static final Duration NOTICE = Duration.ofSeconds(6);

    final VirtualTime time;
    final List<NodeId> ids;

    /** All providers that have ever run, from the oldest to the newest. */
    final List<SimProvider> providers = new ArrayList<>();

    private final long seed;
    private final Duration unconfirmedMax;
    private final SimulatedNetwork network;
    private final Map<NodeId, SimNode> nodes = new TreeMap<>();
    private final List<SimConnection> connections = new ArrayList<>();
    private final Set<NodeId> poweredOff = new HashSet<>();
    private final Set<NodeId> drained = new HashSet<>();
    private final Set<NodeId> cutOff = new HashSet<>();
    private BiPredicate<SimProvider, NodeId> blocked = (_, _) -> false;
    private Consumer<SimNode> pushListener = _ -> {};
    private boolean areRoomsCut;
    private long lastReturnMillis;
    private int starts;
    private int ports;

    OutageWorld(long seed, int size, Duration unconfirmedMax) {
        this.seed = seed;
        time = new VirtualTime(seed);
        network =
                new SimulatedNetwork(
                        time, new SimulatedNetwork.Reliability(0, Duration.ofMillis(20)));
        // A repeated heartbeat would look like a later sign of life.
        network.stopRepeating();
        this.unconfirmedMax = unconfirmedMax;
        ids = IntStream.range(0, size).mapToObj(i -> new NodeId("n" + i)).toList();
        ids.forEach(this::start);
        tick();
    }

    private void tick() {
        time.after(TICK, this::tick);
        providers.forEach(one -> one.tick(time.millis()));
        connections.removeIf(one -> !one.isOpen());
        List.copyOf(connections).forEach(SimConnection::checkSilence);
    }

    SimProvider add(Role role, String ip) {
        providers.add(
                new SimProvider(
                        this, role, ip, new Random(1_000 * seed + providers.size()).nextLong()));
        return providers.getLast();
    }

    SimProvider add(Role role) {
        return add(
                role, "10.0.%d.%d".formatted(1 + providers.size() / 200, providers.size() % 200));
    }

    List<SimProvider> living() {
        return providers.stream().filter(SimProvider::isAlive).toList();
    }

    List<SimProvider> living(ServiceName service) {
        return providers.stream()
                .filter(one -> one.isAlive() && one.role.service().equals(service))
                .toList();
    }

    SimNode node(NodeId id) {
        return nodes.get(id);
    }

    /** Returns the nodes that answer consumers. */
    List<SimNode> serving() {
        return nodes.values().stream().filter(node -> node.isFilled() && !node.isPaused()).toList();
    }

    /** Calls the listener whenever a serving node would push a list. */
    void onPush(Consumer<SimNode> listener) {
        pushListener = listener;
    }

    /** Records that a provider has registered again after a loss. */
    void recordReturn() {
        lastReturnMillis = time.millis();
    }

    long lastReturnMillis() {
        return lastReturnMillis;
    }

    /** Returns whether a node is down, paused or cut off from its peers. */
    boolean hasFailedNode() {
        return !cutOff.isEmpty() || serving().size() < ids.size();
    }

    int room(NodeId node) {
        return ids.indexOf(node) / 2;
    }

    /** Returns whether a consumer of this node can call the provider. */
    boolean canCall(SimNode node, SimProvider provider) {
        return provider.isAlive() && !(areRoomsCut && provider.role.room() != room(node.id));
    }

    boolean reaches(SimProvider provider, SimNode node) {
        return node.isAlive() && !node.isPaused() && hasLine(provider, node.id);
    }

    boolean noticesClose(SimProvider provider, SimNode node) {
        return hasLine(provider, node.id);
    }

    private boolean hasLine(SimProvider provider, NodeId node) {
        return !blocked.test(provider, node)
                && !poweredOff.contains(node)
                && !(areRoomsCut && provider.role.room() != room(node));
    }

    /** Returns the node that gets a new connection. The kernel of a paused node accepts it too. */
    Optional<SimNode> route(SimProvider provider, Random random, boolean includesPaused) {
        List<SimNode> all =
                nodes.values().stream()
                        .filter(node -> node.isFilled() && (includesPaused || !node.isPaused()))
                        .filter(node -> hasLine(provider, node.id) && !drained.contains(node.id))
                        .toList();
        int choice = random.nextInt(6);
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(choice % all.size()));
    }

    SimConnection connect(SimProvider provider, SimNode node, String path) {
        connections.add(new SimConnection(provider, node, path, ++ports, time));
        return connections.getLast();
    }

    /** Drops the packets between some providers and some nodes. */
    void block(BiPredicate<SimProvider, NodeId> lines) {
        blocked = lines;
    }

    void drain(NodeId id) {
        drained.add(id);
        providers.stream().filter(one -> one.isConnectedTo(node(id))).forEach(SimProvider::move);
    }

    /** Cuts a node off from its peers. Its clients still reach all nodes. */
    void cutOff(NodeId lonely) {
        cutOff.add(lonely);
        for (NodeId other : ids) {
            if (!other.equals(lonely)) {
                network.cut(lonely, other, SimulatedNetwork.Cut.DEAF);
                network.cut(other, lonely, SimulatedNetwork.Cut.DEAF);
            }
        }
    }

    void cutRooms() {
        areRoomsCut = true;
        cutOff(ids.getLast());
    }

    void kill(NodeId id) {
        node(id).kill(true);
        network.leave(id, true);
    }

    /** Stops a node without any packet. */
    void powerOff(NodeId id) {
        poweredOff.add(id);
        node(id).kill(false);
        network.leave(id, false);
        noticeSilence(id);
    }

    void pause(NodeId id, Duration length) {
        node(id).pause(length);
        noticeSilence(id);
    }

    private void noticeSilence(NodeId id) {
        time.after(
                NOTICE,
                () -> network.setSilent(id, poweredOff.contains(id) || node(id).isPaused()));
    }

    /** Ends all faults, and starts the stopped nodes. */
    void repair() {
        blocked = (_, _) -> false;
        areRoomsCut = false;
        List.of(poweredOff, drained, cutOff).forEach(Set::clear);
        network.heal();
        ids.forEach(id -> network.setSilent(id, false));
        startStopped();
    }

    void startStopped() {
        ids.stream().filter(id -> !node(id).isAlive()).forEach(this::start);
    }

    private void start(NodeId id) {
        var saved = Optional.ofNullable(nodes.get(id)).map(SimNode::latestSnapshot);
        SimNode node =
                new SimNode(time, network, ids, id, new Folder(saved, starts++), unconfirmedMax);
        node.observe(new SimConnection.OfNode(node, connections));
        node.onPush(
                _ -> {
                    if (node.isFilled()) {
                        pushListener.accept(node);
                    }
                });
        nodes.put(id, node.replicateAfter(Duration.ZERO));
    }
}
