package dev.pharos.testkit.simulation;

import dev.pharos.core.contact.ConnectionEnd;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.replication.VersionVector;
import dev.pharos.server.fixtures.VirtualTime;
import dev.pharos.server.service.naming.HeartbeatRequest;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.spi.Caller;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A client that publishes one address: over HTTP with heartbeats to any node, or over one gRPC
 * connection. It registers, deregisters, moves and dies at random, and knows what the nodes must
 * show of it.
 */
final class SimClient {
    static final Caller CALLER = new Caller("10.9.9.9", "Nacos-Java-Client:v1.4.8", "", "");
    private static final Duration NETWORK_MAX = Duration.ofMillis(10);
    private static final Duration PATIENCE = Duration.ofSeconds(4);

    /** State of the client that the nodes must show. */
    enum Wanted {
        /** Nothing: the client is not registered, or has deregistered. */
        OUT,
        /**
         * Nothing after the expiry: the client has deregistered at a node that had not received one
         * of its registrations, because of a cut; or the node that knew of the deregistration was
         * killed.
         */
        FADING,
        /** Its address. */
        IN,
        /** Either: the client is registering or deregistering, or has just died. */
        OPEN
    }

    /** The answer of a node. */
    private record Answer(SimNode at, boolean yes) {}

    final ServiceName name;
    final String ip;
    final boolean beats;

    /** Whether a client with heartbeats sends them all to one node as long as that lives. */
    final boolean faithful;

    private final EphemeralRun run;
    private final VirtualTime time;
    private Wanted wanted = Wanted.OUT;
    private long sinceMillis;
    private boolean dead;
    private boolean busy;
    private boolean wasUnheard;
    private int connections;
    private int registrations;
    private VersionVector known = new VersionVector();
    private Optional<SimNode> node = Optional.empty();
    private Optional<ClientId> connection = Optional.empty();

    SimClient(EphemeralRun run, VirtualTime time, int number) {
        this.run = run;
        this.time = time;
        this.beats = number % 2 == 0;
        this.faithful = number % 4 == 0;
        this.name = EphemeralRun.service(number % EphemeralRun.SERVICES);
        this.ip = "10.0.0." + number;
        time.after(time.between(Duration.ZERO, Duration.ofSeconds(3)), this::register);
        if (beats) {
            time.after(time.between(Duration.ZERO, Duration.ofSeconds(5)), this::beat);
        } else {
            time.after(Duration.ofMillis(500), this::watchConnection);
        }
        time.after(time.between(Duration.ofSeconds(5), Duration.ofSeconds(30)), this::live);
    }

    Wanted wanted() {
        return wanted;
    }

    /**
     * Returns whether a node has received everything that was known where the client last
     * deregistered.
     */
    boolean isKnownToHaveLeft(SimNode at) {
        return at.digest().versions().covers(known);
    }

    /** Returns the number of registrations. */
    int registrations() {
        return registrations;
    }

    /** Returns the time since the last change of {@link #wanted}. Unit: milliseconds. */
    long sinceMillis() {
        return time.millis() - sinceMillis;
    }

    boolean isDead() {
        return dead;
    }

    /** Returns whether an instance is that of the latest registration. */
    boolean isNewest(Instance instance) {
        return instance.weight() == registrations;
    }

    boolean isShown(List<Instance> instances) {
        return instances.stream().anyMatch(instance -> instance.ip().equals(ip));
    }

    private void become(Wanted now) {
        if (wanted != now) {
            run.note(ip + " " + wanted + " -> " + now);
            wanted = now;
            sinceMillis = time.millis();
        }
    }

    /** Registers, deregisters, moves or dies at random intervals. */
    private void live() {
        if (dead || run.isQuiet()) {
            return;
        }
        int dice = time.random().nextInt(10);
        if (busy) {
            dice = 10;
        }
        if (dice < 3 && wanted == Wanted.IN) {
            go();
        } else if (dice < 7 && isOut()) {
            register();
        } else if (dice == 7 && wanted == Wanted.IN && !beats) {
            move();
        } else if (dice == 8 && wanted == Wanted.IN && run.isVisited() && !beats) {
            visit();
        } else if (dice == 9 && time.random().nextInt(8) == 0) {
            die();
        }
        time.after(time.between(Duration.ofSeconds(1), Duration.ofSeconds(12)), this::live);
    }

    /** Notes that the deregistration may be lost. */
    void mayBeLost() {
        become(Wanted.FADING);
    }

    boolean isOut() {
        return wanted == Wanted.OUT || wanted == Wanted.FADING;
    }

    private void register() {
        if (dead || busy || wanted == Wanted.IN) {
            return;
        }
        become(Wanted.OPEN);
        busy = true;
        register(
                _ -> {
                    busy = false;
                    become(Wanted.IN);
                });
    }

    private void register(Consumer<SimNode> then) {
        Instance instance = Instance.at(name, ip, 80).withWeight(++registrations);
        if (beats) {
            call(at -> at.service().register(CALLER, name, instance).thenApply(_ -> true), then);
        } else {
            overConnection(
                    (service, mine) -> service.register(CALLER, name, mine, List.of(instance)),
                    then);
        }
    }

    private void go() {
        become(Wanted.OPEN);
        busy = true;
        time.after(Duration.ofSeconds(1), this::deregister);
    }

    private void deregister() {
        if (beats) {
            call(this::deregisterAt, this::left);
        } else {
            List<Instance.Address> address = List.of(Instance.at(name, ip, 80).address());
            overConnection(
                    (service, mine) -> service.deregister(CALLER, name, mine, address), this::left);
        }
    }

    private CompletionStage<Boolean> deregisterAt(SimNode at) {
        // The node may receive the missing registration while its answer is under way.
        wasUnheard = run.hasUnheard(this, at);
        return at.service().deregister(CALLER, name, ip, 80, true).thenApply(_ -> true);
    }

    private void left(SimNode at) {
        busy = false;
        known = at.digest().versions();
        become(wasUnheard || run.hasUnheard(this, at) ? Wanted.FADING : Wanted.OUT);
    }

    /** Calls over the client's connection, or over a new one when its node does not answer. */
    private void overConnection(
            BiFunction<InstanceService, ClientId, CompletionStage<Void>> what,
            Consumer<SimNode> then) {
        if (dead) {
            return;
        }
        connect();
        boolean[] over = {false};
        time.after(
                node.isEmpty() ? Duration.ofMillis(300) : PATIENCE,
                () -> {
                    if (!over[0]) {
                        over[0] = true;
                        overConnection(what, then);
                    }
                });
        if (node.isEmpty()) {
            return;
        }
        SimNode at = node.get();
        ClientId mine = connection.orElseThrow();
        time.after(
                time.between(Duration.ZERO, NETWORK_MAX),
                () -> {
                    if (at.isFilled()) {
                        run.note(ip + " calls " + at.id + " by " + mine);
                        what.apply(at.service(), mine)
                                .thenRun(
                                        () ->
                                                answered(
                                                        at,
                                                        () -> {
                                                            if (!over[0]) {
                                                                over[0] = true;
                                                                then.accept(at);
                                                            }
                                                        }));
                    }
                });
    }

    /** The client dies together with its node. */
    void perish() {
        dead = true;
        become(Wanted.OUT);
    }

    /** Returns whether the client is registered over a connection to this node. */
    boolean isOn(SimNode at) {
        return !beats && !busy && wanted == Wanted.IN && node.equals(Optional.of(at));
    }

    private void die() {
        dead = true;
        become(Wanted.OPEN);
        ClientId mine = connection.orElse(ClientId.connection("none"));
        SimNode at = node.orElse(null);
        time.after(
                time.between(Duration.ZERO, Duration.ofSeconds(4)),
                () -> {
                    if (at != null && at.isFilled()) {
                        at.service().disconnect(mine, ConnectionEnd.BROKEN);
                    }
                });
    }

    /** Connects to any node, if there is no connection. */
    private void connect() {
        if (node.isEmpty() || node.get().isMissed()) {
            node = run.anyNode();
            connection = node.map(_ -> ClientId.connection(ip + "-" + ++connections));
        }
    }

    /** Detects that the node of the connection has died, and registers at another one. */
    private void watchConnection() {
        if (dead) {
            return;
        }
        if (node.isPresent() && node.get().isMissed() && !busy && wanted == Wanted.IN) {
            node = Optional.empty();
            connection = Optional.empty();
            busy = true;
            time.after(
                    time.between(Duration.ZERO, Duration.ofSeconds(2)),
                    () -> register(_ -> busy = false));
        }
        time.after(Duration.ofMillis(500), this::watchConnection);
    }

    private void move() {
        SimNode before = node.orElseThrow();
        ClientId old = connection.orElseThrow();
        busy = true;
        node = Optional.empty();
        connection = Optional.empty();
        Runnable leave =
                () -> {
                    if (before.isFilled()) {
                        before.service().disconnect(old, ConnectionEnd.ORDERLY);
                    }
                };
        register(
                _ ->
                        time.after(
                                time.between(Duration.ZERO, Duration.ofSeconds(1)),
                                () -> {
                                    leave.run();
                                    busy = false;
                                }));
    }

    /** Registers briefly over a second connection, while the first one stays open. */
    private void visit() {
        Optional<SimNode> other = run.anyNode().filter(one -> !Optional.of(one).equals(node));
        if (other.isEmpty()) {
            return;
        }
        InstanceService there = other.get().service();
        ClientId second = ClientId.connection(ip + "-visit-" + ++connections);
        Instance instance = Instance.at(name, ip, 80).withWeight(registrations);
        run.note(ip + " visits " + other.get().id);
        var _ = there.register(CALLER, name, second, List.of(instance));
        time.after(
                time.between(Duration.ofMillis(100), Duration.ofMillis(900)),
                () -> {
                    if (other.get().isFilled()) {
                        there.disconnect(second, ConnectionEnd.ORDERLY);
                    }
                });
    }

    private void beat() {
        if (dead) {
            return;
        }
        if (wanted == Wanted.IN && !busy) {
            busy = true;
            HeartbeatRequest light =
                    new HeartbeatRequest(
                            new Instance.Address(ip, 80, Instance.DEFAULT_CLUSTER),
                            Optional.empty());
            once(
                    at ->
                            at.service()
                                    .heartbeat(CALLER, name, light)
                                    .thenApply(HeartbeatRequest.Response::known),
                    answer -> {
                        if (answer.filter(known -> !known.yes()).isPresent()) {
                            run.note(ip + " is unknown");
                            run.unknown(this, answer.get().at());
                            register(_ -> busy = false);
                        } else {
                            busy = false;
                        }
                    });
        }
        time.after(Duration.ofSeconds(5), this::beat);
    }

    /** Calls any node, repeatedly until one has answered. */
    private void call(Function<SimNode, CompletionStage<Boolean>> what, Consumer<SimNode> then) {
        run.note(ip + " calls");
        once(
                what,
                answer -> {
                    if (dead) {
                        return;
                    }
                    if (answer.isPresent()) {
                        then.accept(answer.get().at());
                    } else {
                        time.after(Duration.ofSeconds(1), () -> call(what, then));
                    }
                });
    }

    /** Calls any node once; the answer is absent when that node is down, or dies meanwhile. */
    private void once(
            Function<SimNode, CompletionStage<Boolean>> what, Consumer<Optional<Answer>> then) {
        boolean[] over = {false};
        Consumer<Optional<Answer>> first =
                answer -> {
                    if (!over[0]) {
                        over[0] = true;
                        then.accept(answer);
                    }
                };
        time.after(PATIENCE, () -> first.accept(Optional.empty()));
        Optional<SimNode> any = nodeToCall();
        if (any.isEmpty()) {
            return;
        }
        SimNode at = any.get();
        time.after(
                time.between(Duration.ZERO, NETWORK_MAX),
                () -> {
                    if (at.isFilled()) {
                        run.note(ip + " at " + at.id);
                        what.apply(at).whenComplete((answer, _) -> answered(at, answer, first));
                    }
                });
    }

    private Optional<SimNode> nodeToCall() {
        if (!faithful) {
            return run.anyNode();
        }
        if (node.isEmpty() || node.get().isMissed()) {
            node = run.anyNode();
        }
        return node;
    }

    private void answered(SimNode at, @Nullable Boolean answer, Consumer<Optional<Answer>> then) {
        answered(
                at, () -> then.accept(Optional.ofNullable(answer).map(yes -> new Answer(at, yes))));
    }

    private void answered(SimNode at, Runnable then) {
        time.after(
                time.between(Duration.ZERO, NETWORK_MAX),
                () -> {
                    if (at.isAlive()) {
                        then.run();
                    }
                });
    }
}
