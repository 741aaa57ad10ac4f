package dev.pharos.testkit.simulation;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.fixtures.VirtualTime;
import dev.pharos.server.state.StateSettings;
import dev.pharos.testkit.simulation.SimProvider.Life;
import dev.pharos.testkit.simulation.SimProvider.Role;
import dev.pharos.testkit.simulation.SimProvider.Sdk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A fleet that suffers faults and deaths. A seed gives the same events with and without the
 * protection. With the protection, the run also checks the promises of the manual. It reads only
 * the lists that the nodes give to consumers.
 */
final class OutageRun {
    private static final List<Integer> REPLICAS = List.of(1, 2, 3, 3, 4, 6);
    private static final List<ServiceName> SERVICES =
            IntStream.range(0, REPLICAS.size()).mapToObj(EphemeralRun::service).toList();
    static final List<String> CLUSTERS = List.of("A", "B");
    private static final Duration LONGEST_FAULT = ofSeconds(240);

    /** The longest times until a dead provider leaves: two seconds more than with Nacos. */
    private static final Duration AFTER_KILL = ofMillis(2_700);

    private static final Duration AFTER_NO_HEARTBEAT = ofSeconds(17);
    private static final Duration AFTER_SILENCE = ofSeconds(27);
    private static final Duration AFTER_NODE_FAILURE = ofSeconds(45);

    /** The HTTP clients that wait for a paused node stay listed during a pause of this length. */
    private static final Duration SHORT_PAUSE = ofSeconds(25);

    private enum Event {
        PROXY_RESTARTS,
        PROXY_HANGS,
        PROXY_DROPS_ONE_NODE,
        ONE_SERVICE_IS_CUT_OFF,
        NODES_PAUSE,
        NODE_PAUSES,
        NODES_RESTART_BEHIND_A_DEAD_PROXY,
        NODE_IS_KILLED,
        NODE_IS_DRAINED,
        NODE_IS_CUT_OFF,
        ROOMS_ARE_CUT,
        PROVIDERS_DIE,
        SERVICE_DIES,
        ADDRESSES_ARE_REUSED,
        MACHINE_REBOOTS,
        PROVIDERS_DIE_DURING_A_FAULT,
        PROVIDER_DIES_WITH_ITS_NODE
    }

    private final OutageWorld world;
    private final VirtualTime time;
    private final Random script;
    private final boolean isProtected;
    private final boolean hasOneRoute;
    private final boolean hasPython;
    private final boolean hasRust;
    private final boolean hasHeartbeats;

    /** The time to return of the slowest SDK, plus the interval of heartbeats and checks. */
    private final Duration returnTime;

    /** The pause after an event, in which all clients return. */
    private final Duration calm;

    private final FailedCalls calls;
    private final List<String> history = new ArrayList<>();

    /** The providers that were alive at the start of the current event. */
    private List<SimProvider> before = List.of();

    /** The providers that every node must list, as long as they live. */
    private List<SimProvider> expected = List.of();

    /** The services that must keep a living provider in every list. */
    private List<ServiceName> served = List.of();

    /** 35 consecutive seeds cover all combinations of routes and SDKs. */
    OutageRun(long seed, boolean isProtected) {
        this.isProtected = isProtected;
        Duration max = isProtected ? StateSettings.STANDARD.unconfirmedMax() : Duration.ZERO;
        world = new OutageWorld(seed, seed % 6 == 4 ? 1 : 3, max);
        time = world.time;
        script = new Random(new Random(seed).nextLong());
        List<Route> routes = List.of(Route.values());
        int layout = (int) (seed % (routes.size() + 1));
        hasOneRoute = layout < routes.size();
        List<Sdk> sdks =
                switch ((int) (seed % 5)) {
                    case 0 -> List.of(Sdk.JAVA_GRPC);
                    case 1 -> List.of(Sdk.JAVA_HTTP);
                    case 2 -> List.of(Sdk.JAVA_GRPC, Sdk.JAVA_HTTP);
                    case 3 -> List.of(Sdk.JAVA_GRPC, Sdk.PYTHON_GRPC);
                    default -> List.of(Sdk.JAVA_GRPC, Sdk.RUST_GRPC);
                };
        hasPython = sdks.contains(Sdk.PYTHON_GRPC);
        hasHeartbeats = sdks.contains(Sdk.JAVA_HTTP);
        hasRust = sdks.contains(Sdk.RUST_GRPC);
        returnTime = ofSeconds(hasRust ? 79 : hasPython ? 44 : hasHeartbeats ? 18 : 14);
        calm = ofSeconds(hasRust ? 180 : 100);
        addProviders(hasOneRoute ? List.of(routes.get(layout)) : routes, sdks);
        calls = new FailedCalls(world, SERVICES, returnTime);
    }

    private void addProviders(List<Route> routes, List<Sdk> sdks) {
        boolean isProxyMachineFree = true;
        for (int s = 0; s < SERVICES.size(); s++) {
            for (int replica = 0; replica < REPLICAS.get(s); replica++) {
                Route route = routes.get(world.providers.size() % routes.size());
                Role role =
                        new Role(
                                SERVICES.get(s),
                                any(sdks),
                                route,
                                replica % 2,
                                CLUSTERS.get(replica / 4));
                if (route == Route.PROXY_ON_A_PROVIDER && isProxyMachineFree) {
                    isProxyMachineFree = false;
                    world.add(role, Route.PROXY_MACHINE);
                } else {
                    world.add(role);
                }
            }
        }
    }

    List<String> history() {
        return history;
    }

    FailedCalls run(int events) {
        time.pass(calm);
        world.onPush(this::judge);
        poll();
        List<Event> left = new ArrayList<>();
        for (int i = 0; i < events; i++) {
            if (left.isEmpty()) {
                left.addAll(List.of(Event.values()));
                Collections.shuffle(left, script);
            }
            before = world.living();
            expected = before;
            served = SERVICES;
            Event event = left.removeLast();
            history.add(time.millis() / 1_000 + " s: " + event);
            happen(event, between(ofMillis(100), any(List.of(ofSeconds(30), LONGEST_FAULT))));
            history.add(time.millis() / 1_000 + " s: repair");
            world.repair();
            replace();
            time.pass(calm);
            settle();
        }
        return calls;
    }

    /** Starts new providers until each service has its former size. */
    private void replace() {
        for (SimProvider one : before) {
            ServiceName service = one.role.service();
            if (!one.isAlive()
                    && world.living(service).size() < REPLICAS.get(SERVICES.indexOf(service))) {
                world.add(one.role);
            }
        }
    }

    /** Checks that each node lists exactly the living providers. */
    private void settle() {
        for (SimNode node : isProtected ? world.serving() : List.<SimNode>of()) {
            for (ServiceName service : SERVICES) {
                assertThat(node.instances(service).stream().map(Instance::ip))
                        .as("%s at %s", service, node.id)
                        .containsExactlyInAnyOrderElementsOf(
                                world.living(service).stream()
                                        .map(one -> one.instance.ip())
                                        .toList());
            }
            assertThat(node.unconfirmed().list()).isEmpty();
        }
    }

    private void happen(Event event, Duration length) {
        NodeId node = any(world.ids);
        boolean isCluster = world.ids.size() > 1;
        Route route = any(world.living()).role.route();
        switch (event) {
            case PROXY_RESTARTS -> failRoute(route, true, length);
            case PROXY_HANGS -> failRoute(route, false, length);
            case PROXY_DROPS_ONE_NODE -> dropNode(node, length);
            case ONE_SERVICE_IS_CUT_OFF -> cutOffService(any(SERVICES), length);
            case NODES_PAUSE -> pause(world.ids, length);
            case NODE_PAUSES -> pause(List.of(node), length);
            case NODES_RESTART_BEHIND_A_DEAD_PROXY -> restartBehindDeadProxy(length);
            case NODE_IS_KILLED -> stop(node, length);
            case NODE_IS_DRAINED -> {
                if (isCluster) {
                    world.drain(node);
                    time.pass(ofSeconds(5));
                    stop(node, length);
                }
            }
            case NODE_IS_CUT_OFF -> cutOff(node, length);
            case ROOMS_ARE_CUT -> cutRooms(length);
            case PROVIDERS_DIE -> die(some(1 + script.nextInt(8)), anyDeath());
            case SERVICE_DIES -> die(world.living(any(SERVICES)), anyDeath());
            case ADDRESSES_ARE_REUSED -> reuseAddresses();
            case MACHINE_REBOOTS -> reboot(some(3), length);
            case PROVIDERS_DIE_DURING_A_FAULT -> dieDuringFault(route, length);
            case PROVIDER_DIES_WITH_ITS_NODE -> dieWithNode(node, length);
        }
    }

    private void mayHideProviders() {
        expected = List.of();
    }

    private void failRoute(Route route, boolean closes, Duration length) {
        // With one address for each provider, nothing shows that they share a load balancer.
        // Heartbeats do not notice a short restart, so they prove that a replica is in contact.
        if (!hasOneRoute || route == Route.DIRECT || (closes && hasHeartbeats)) {
            mayHideProviders();
        }
        Predicate<SimProvider> isOnRoute = one -> one.role.route() == route;
        if (closes && route != Route.DIRECT) {
            world.providers.stream().filter(isOnRoute).forEach(SimProvider::loseConnection);
        }
        world.block((one, _) -> isOnRoute.test(one));
        time.pass(length);
    }

    /** The proxies give up one node, as after a failed health check. */
    private void dropNode(NodeId id, Duration length) {
        mayHideProviders();
        List<SimProvider> proxied =
                world.living().stream()
                        .filter(
                                one ->
                                        one.role.route() != Route.DIRECT
                                                && one.isConnectedTo(world.node(id)))
                        .toList();
        proxied.forEach(SimProvider::loseConnection);
        time.pass(length);
    }

    private void cutOffService(ServiceName service, Duration length) {
        mayHideProviders();
        world.block((one, _) -> one.role.service().equals(service));
        time.pass(length);
    }

    private void pause(List<NodeId> some, Duration length) {
        boolean othersJudge = some.size() < world.ids.size();
        if (othersJudge && (hasPython || hasHeartbeats) && length.compareTo(SHORT_PAUSE) > 0) {
            mayHideProviders();
        }
        some.forEach(id -> world.pause(id, length));
        time.pass(length);
    }

    private void restartBehindDeadProxy(Duration length) {
        world.block((_, _) -> true);
        world.ids.forEach(world::kill);
        time.pass(ofSeconds(3));
        world.startStopped();
        time.pass(length);
    }

    private void stop(NodeId id, Duration length) {
        if (script.nextBoolean()) {
            world.kill(id);
        } else {
            world.powerOff(id);
            // The Python client notices a silent node late, and then waits for its timer.
            if (hasPython) {
                mayHideProviders();
            }
        }
        time.pass(length);
    }

    private void cutOff(NodeId lonely, Duration length) {
        mayHideProviders();
        world.cutOff(lonely);
        time.pass(ofSeconds(8));
        for (SimProvider one : world.living()) {
            if (script.nextBoolean() && one.isConnectedTo(world.node(lonely))) {
                one.move();
            }
        }
        time.pass(length);
    }

    private void cutRooms(Duration length) {
        if (world.ids.size() > 1) {
            mayHideProviders();
            // A provider of the other room may stay listed, but no consumer can call it.
            served = List.of();
            world.cutRooms();
            time.pass(length);
        }
    }

    private void die(List<SimProvider> victims, Life death) {
        kill(victims, death);
        for (SimProvider one : victims) {
            Duration usual = usualTime(one, death);
            boolean isClose = usual.equals(AFTER_KILL);
            if (isClose && one.role.route().keepsAddress()) {
                expectGone(one, usual);
            } else if (hasReplicaLeft(one, other -> !isClose || !other.sendsHeartbeats())) {
                expectGone(one, usual);
            } else if (hasReplicaLeft(one, _ -> true) || (isClose && hasWorkingPath(one))) {
                expectGone(one, returnTime);
            }
        }
        time.pass(ofSeconds(hasRust ? 90 : 60));
    }

    private void kill(List<SimProvider> victims, Life death) {
        for (SimProvider one : victims) {
            one.die(death);
        }
        history.add(victims.toString());
        served = served.stream().filter(service -> !world.living(service).isEmpty()).toList();
    }

    private static Duration usualTime(SimProvider dead, Life death) {
        if (dead.sendsHeartbeats()) {
            return AFTER_NO_HEARTBEAT;
        }
        return death == Life.KILLED ? AFTER_KILL : AFTER_SILENCE;
    }

    private boolean hasReplicaLeft(SimProvider dead, Predicate<SimProvider> counts) {
        return world.living(dead.role.service()).stream()
                .filter(one -> one.role.cluster().equals(dead.role.cluster()))
                .anyMatch(counts);
    }

    private boolean hasWorkingPath(SimProvider dead) {
        return world.living().stream().anyMatch(other -> other.path().equals(dead.path()));
    }

    /** Another service gets the addresses of all replicas, and later gives them up. */
    private void reuseAddresses() {
        List<SimProvider> old = world.living(SERVICES.get(1));
        kill(old, anyDeath());
        time.pass(ofSeconds(30));
        List<SimProvider> tenants = new ArrayList<>();
        for (SimProvider one : old) {
            Role role =
                    new Role(
                            SERVICES.getLast(),
                            one.sdk,
                            one.role.route(),
                            one.role.room(),
                            one.role.cluster());
            tenants.add(world.add(role, one.instance.ip()));
            expectGone(one, ofSeconds(7));
        }
        time.pass(calm);
        die(tenants, Life.KILLED);
    }

    /** The providers of a machine fall silent, and later start again at their addresses. */
    private void reboot(List<SimProvider> victims, Duration length) {
        kill(victims, Life.SILENT);
        time.pass(length);
        victims.forEach(one -> world.add(one.role, one.instance.ip()));
    }

    private void dieDuringFault(Route route, Duration length) {
        failRoute(route, script.nextBoolean(), length);
        List<SimProvider> victims = some(3);
        // The deaths can take the last listed providers of a service whose others are hidden.
        served = expected.isEmpty() ? List.of() : served;
        kill(victims, anyDeath());
        time.pass(ofSeconds(5));
        world.repair();
        for (SimProvider one : victims) {
            if (hasReplicaLeft(one, _ -> true)) {
                // The living providers return, and then the dead provider has its time to return.
                expectGone(one, returnTime.multipliedBy(2).plusSeconds(2));
            }
        }
        time.pass(calm);
    }

    private void dieWithNode(NodeId id, Duration length) {
        List<SimProvider> victims = some(4);
        boolean isCluster = world.ids.size() > 1;
        if (hasPython) {
            mayHideProviders();
        }
        world.powerOff(id);
        kill(victims, Life.SILENT);
        for (SimProvider one : victims) {
            if (isCluster && !hasPython && !hasRust && hasReplicaLeft(one, _ -> true)) {
                expectGone(one, AFTER_NODE_FAILURE);
                expectGone(one, AFTER_NODE_FAILURE.plus(length).plusSeconds(3));
            }
        }
        time.pass(length);
        world.repair();
        time.pass(ofSeconds(50));
    }

    private void expectGone(SimProvider dead, Duration within) {
        if (isProtected) {
            time.after(
                    within,
                    () ->
                            assertThat(
                                            world.serving().stream()
                                                    .filter(node -> isCallable(dead, node))
                                                    .map(node -> node.id))
                                    .as("nodes that list %s after %s", dead, within)
                                    .isEmpty());
        }
    }

    /** Judges every list that a node pushes, so that even the shortest gap is found. */
    private void judge(SimNode node) {
        if (!isProtected) {
            return;
        }
        for (SimProvider one : expected) {
            if (one.isAlive() && !isCallable(one, node)) {
                fail("%s is missing at %s at %d ms", one, node.id, time.millis());
            }
        }
        for (ServiceName service : served) {
            for (String cluster : CLUSTERS) {
                List<SimProvider> living =
                        world.living(service).stream()
                                .filter(
                                        one ->
                                                one.role.cluster().equals(cluster)
                                                        && before.contains(one))
                                .toList();
                if (!living.isEmpty() && living.stream().noneMatch(one -> isCallable(one, node))) {
                    fail("%s are all missing at %s at %d ms", living, node.id, time.millis());
                }
            }
        }
    }

    /** Judges the answers to queries, which also covers nodes that have just started. */
    private void poll() {
        world.serving().forEach(this::judge);
        time.after(ofSeconds(1), this::poll);
    }

    private static boolean isCallable(SimProvider provider, SimNode node) {
        return node.isCallable(provider.role.service(), provider.instance.address());
    }

    private List<SimProvider> some(int count) {
        List<SimProvider> all = new ArrayList<>(world.living());
        Collections.shuffle(all, script);
        return all.subList(0, count);
    }

    private Life anyDeath() {
        return any(List.of(Life.KILLED, Life.SILENT));
    }

    private Duration between(Duration least, Duration most) {
        return ofMillis(script.nextLong(least.toMillis(), most.toMillis()));
    }

    private <T> T any(List<T> choices) {
        return choices.get(script.nextInt(choices.size()));
    }
}
