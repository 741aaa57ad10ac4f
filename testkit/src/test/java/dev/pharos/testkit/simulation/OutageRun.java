package dev.pharos.testkit.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.naming.ConnectionEnd;
import dev.pharos.core.naming.HealthCheckState.Result;
import dev.pharos.server.fixtures.VirtualTime;
import dev.pharos.server.spi.naming.Prober;
import dev.pharos.server.spi.naming.SilentConnections;
import dev.pharos.testkit.simulation.SimNode.Folder;
import dev.pharos.testkit.simulation.SimProvider.Life;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * A fleet that suffers faults of the registry and deaths of providers. The judge knows which
 * providers are alive, and reads only the lists that the nodes give to consumers.
 */
final class OutageRun {
    private static final int SERVICES = 6;
    private static final int MACHINES = 3;
    private static final Duration POLL = ofSeconds(1);
    private static final Duration LONGEST_FAULT = ofSeconds(285);

    /** The pause after an event, in which all clients return. */
    private static final Duration CALM = ofSeconds(60);

    /** The longest times until a dead provider leaves: a second more than without protection. */
    private static final Duration AFTER_CLOSE = ofSeconds(1);

    /**
     * The documented exception: a node that has lost all its gRPC providers waits for the reports
     * of other nodes, unless the ports refuse connections.
     */
    private static final Duration AFTER_ALL_CLOSES_OF_A_NODE = ofMillis(5_500);

    private static final Duration AFTER_NO_HEARTBEAT = ofMillis(17_200);
    private static final Duration AFTER_SILENCE = ofSeconds(26);

    private enum Event {
        PROXY_RESTARTS,
        PROXY_HANGS,
        ONE_SERVICE_IS_CUT_OFF,
        NODES_PAUSE,
        NODES_RESTART_BEHIND_A_DEAD_PROXY,
        NODE_IS_KILLED,
        NODE_IS_CUT_OFF,
        PROVIDER_DIES,
        MACHINE_DIES,
        SERVICE_IS_KILLED,
        PROVIDER_LEAVES_DURING_A_FAULT,
        PROVIDER_DIES_BEFORE_A_ROLLING_RESTART
    }

    private final VirtualTime time;
    private final SimulatedNetwork network;
    private final boolean canProbe;
    private final List<NodeId> ids;
    private final Map<NodeId, SimNode> nodes = new TreeMap<>();
    private final List<SimProvider> providers = new ArrayList<>();
    private final List<String> history = new ArrayList<>();

    /** The providers that consumers must see. */
    private final List<SimProvider> expected = new ArrayList<>();

    private List<SimProvider> blocked = List.of();

    /** False in a partition without probes, in which a service only needs some living provider. */
    private boolean needsEveryProvider = true;

    private int starts;
    private int probes;

    /** Twelve consecutive seeds cover all combinations of cluster size, probes and protocols. */
    OutageRun(long seed) {
        time = new VirtualTime(seed);
        network = new SimulatedNetwork(time, new SimulatedNetwork.Reliability(0, ofMillis(20)));
        // A repeated heartbeat would look like a later sign of life.
        network.stopRepeating();
        canProbe = seed % 2 == 0;
        int size = seed / 2 % 2 == 0 ? 3 : 1;
        ids = IntStream.range(0, size).mapToObj(i -> new NodeId("n" + i)).toList();
        ids.forEach(this::start);
        for (int i = 0; i < SERVICES * MACHINES; i++) {
            boolean beats = seed % 3 == 0 || (seed % 3 == 1 && i % 5 < 2);
            var service = EphemeralRun.service(i % SERVICES);
            providers.add(new SimProvider(this, time, service, "10.0.0." + i, beats));
        }
    }

    List<String> history() {
        return history;
    }

    void run(Duration length) {
        time.pass(CALM);
        poll();
        while (time.millis() < length.toMillis()) {
            expected.clear();
            expected.addAll(providers);
            Event event = any(List.of(Event.values()));
            history.add(time.millis() + " " + event);
            happen(event);
            history.add(time.millis() + " repair");
            blocked = List.of();
            network.heal();
            providers.forEach(one -> one.become(Life.ALIVE));
            time.pass(CALM);
            needsEveryProvider = true;
            nodes.values().forEach(node -> assertThat(node.unconfirmed().list()).isEmpty());
        }
    }

    private void happen(Event event) {
        Duration length = time.between(ofMillis(100), any(List.of(ofSeconds(30), LONGEST_FAULT)));
        switch (event) {
            case PROXY_RESTARTS -> killProxy(length);
            case PROXY_HANGS -> block(providers, length);
            case ONE_SERVICE_IS_CUT_OFF -> block(serviceOf(any(providers)), length);
            case NODES_PAUSE -> {
                nodes.values().forEach(node -> node.pause(length));
                time.pass(length);
            }
            case NODES_RESTART_BEHIND_A_DEAD_PROXY -> {
                blocked = providers;
                restart(ids, ofSeconds(3));
                time.pass(length);
            }
            case NODE_IS_KILLED -> restart(List.of(any(ids)), length);
            case NODE_IS_CUT_OFF -> cutOff(any(ids), length);
            case PROVIDER_DIES -> {
                int before = probes;
                die(List.of(any(providers)), anyDeath());
                assertThat(probes).as("probes for a lone client").isEqualTo(before);
            }
            case MACHINE_DIES -> {
                int first = SERVICES * time.random().nextInt(MACHINES);
                die(providers.subList(first, first + SERVICES), anyDeath());
            }
            case SERVICE_IS_KILLED ->
                    die(canProbe ? serviceOf(any(providers)) : List.of(), Life.KILLED);
            case PROVIDER_LEAVES_DURING_A_FAULT -> leaveDuringFault();
            case PROVIDER_DIES_BEFORE_A_ROLLING_RESTART -> dieBeforeRollingRestart();
        }
    }

    private void killProxy(Duration length) {
        providers.forEach(one -> one.close(ConnectionEnd.BROKEN));
        block(providers, length);
    }

    private void block(List<SimProvider> some, Duration length) {
        blocked = some;
        time.pass(length);
    }

    /**
     * Cuts a node off from its peers. Some of its clients move, and the others know no other node.
     */
    private void cutOff(NodeId lonely, Duration length) {
        needsEveryProvider = canProbe;
        for (NodeId other : ids) {
            if (!other.equals(lonely)) {
                network.cut(lonely, other, SimulatedNetwork.Cut.DEAF);
                network.cut(other, lonely, SimulatedNetwork.Cut.DEAF);
            }
        }
        time.pass(ofSeconds(8));
        for (SimProvider one : providers) {
            if (one.isConnectedTo(nodes.get(lonely)) && time.random().nextBoolean()) {
                one.close(ConnectionEnd.MOVED);
            }
        }
        time.pass(length);
    }

    private void die(List<SimProvider> victims, Life death) {
        history.add(death + " " + victims.stream().map(one -> one.instance.ip()).toList());
        for (SimProvider one : victims) {
            Duration overGrpc = death == Life.KILLED ? afterClose(one, victims) : AFTER_SILENCE;
            expectGone(one, one.sendsHeartbeats ? AFTER_NO_HEARTBEAT : overGrpc);
        }
        victims.forEach(one -> one.become(death));
        time.pass(CALM);
    }

    private Duration afterClose(SimProvider killed, List<SimProvider> victims) {
        List<SimProvider> ofItsNode =
                nodes.values().stream()
                        .filter(killed::isConnectedTo)
                        .flatMap(node -> providers.stream().filter(one -> one.isConnectedTo(node)))
                        .toList();
        boolean isWholeNode = ofItsNode.size() >= 3 && victims.containsAll(ofItsNode);
        return isWholeNode && !canProbe ? AFTER_ALL_CLOSES_OF_A_NODE : AFTER_CLOSE;
    }

    private void leaveDuringFault() {
        block(providers, time.between(ofSeconds(10), CALM));
        SimProvider leaving = any(providers);

        expectGone(leaving, ofMillis(100));
        expectGone(leaving, CALM);
        leaving.deregisterAt(nodes.get(any(ids)));
        time.pass(CALM);
    }

    /**
     * Each restart changes the owners twice. If each change restarted the timeout, it would not
     * end.
     */
    private void dieBeforeRollingRestart() {
        SimProvider victim = any(providers);
        if (victim.sendsHeartbeats && ids.size() > 1) {
            victim.become(Life.FROZEN);
            expectGone(victim, ofSeconds(27));
            time.pass(ofSeconds(10));
            for (NodeId id : ids) {
                restart(List.of(id), ofSeconds(5));
                time.pass(ofSeconds(10));
            }
        }
    }

    private void expectGone(SimProvider dead, Duration within) {
        expected.remove(dead);
        time.after(
                within,
                () ->
                        assertThat(serving())
                                .as("dead %s at %d ms", dead.instance.ip(), time.millis())
                                .noneMatch(node -> isCallable(dead, node)));
    }

    /** Judges every list that a node pushes, so that even the shortest gap is found. */
    private void judge(SimNode node) {
        if (!node.isFilled()) {
            return;
        }
        for (SimProvider living : expected) {
            if (!isCallable(living, node)
                    && (needsEveryProvider
                            || serviceOf(living).stream()
                                    .noneMatch(one -> isCallable(one, node)))) {
                fail("%s is missing at %s at %d ms", living.instance.ip(), node.id, time.millis());
            }
        }
    }

    /** Judges the answers to queries, which also covers nodes that have just started. */
    private void poll() {
        serving().forEach(this::judge);
        time.after(POLL, this::poll);
    }

    private static boolean isCallable(SimProvider provider, SimNode node) {
        return node.isCallable(provider.service, provider.instance.address());
    }

    boolean isOpen(SimProvider provider) {
        return !blocked.contains(provider);
    }

    /** Returns the node to which the proxy passes a new connection. */
    Optional<SimNode> route(SimProvider provider) {
        return Optional.of(serving())
                .filter(all -> isOpen(provider) && !all.isEmpty())
                .map(this::any);
    }

    private List<SimNode> serving() {
        return nodes.values().stream().filter(node -> node.isFilled() && !node.isPaused()).toList();
    }

    private void restart(List<NodeId> some, Duration down) {
        for (NodeId id : some) {
            nodes.get(id).kill(true);
            network.leave(id, true);
        }
        time.pass(down);
        some.forEach(this::start);
    }

    private void start(NodeId id) {
        var saved = Optional.ofNullable(nodes.get(id)).map(SimNode::latestSnapshot);
        SimNode node = new SimNode(time, network, ids, id, new Folder(saved, starts++));
        node.observe((_, ip, _, timeout) -> probe(ip, timeout), new Connections(node, providers));
        node.onPush(_ -> judge(node));
        nodes.put(id, node.replicateAfter(Duration.ZERO));
    }

    private CompletionStage<Prober.Outcome> probe(String ip, Duration timeout) {
        probes++;
        SimProvider provider =
                providers.stream()
                        .filter(one -> one.instance.ip().equals(ip))
                        .findAny()
                        .orElseThrow();
        Result result = canProbe ? provider.life().port : Result.NOT_ALLOWED;
        var outcome = new CompletableFuture<Prober.Outcome>();
        time.after(
                result == Result.NO_RESPONSE ? timeout : ofMillis(2),
                () -> outcome.complete(new Prober.Outcome(result)));
        return outcome;
    }

    record Connections(SimNode node, List<SimProvider> providers) implements SilentConnections {
        @Override
        public Map<ClientId, Duration> findSilent() {
            Map<ClientId, Duration> silent = new TreeMap<>();
            for (SimProvider one : providers) {
                if (one.isConnectedTo(node)) {
                    one.unusualSilence().ifPresent(time -> silent.put(one.connection(), time));
                }
            }
            return silent;
        }

        @Override
        public void closeReplaced(Collection<ClientId> connections) {
            providers.stream()
                    .filter(
                            one ->
                                    one.isConnectedTo(node)
                                            && connections.contains(one.connection()))
                    .forEach(one -> one.close(ConnectionEnd.REPLACED));
        }
    }

    private List<SimProvider> serviceOf(SimProvider provider) {
        return providers.stream().filter(one -> one.service.equals(provider.service)).toList();
    }

    private Life anyDeath() {
        return any(List.of(Life.KILLED, Life.FROZEN, Life.MACHINE_DEAD));
    }

    private <T> T any(List<T> choices) {
        return choices.get(time.random().nextInt(choices.size()));
    }
}
