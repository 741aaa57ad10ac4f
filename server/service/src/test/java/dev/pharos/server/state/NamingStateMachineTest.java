package dev.pharos.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.PersistentCommand.CreateService;
import dev.pharos.core.naming.ServiceDefinition;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.core.naming.state.NamingState;
import dev.pharos.core.replication.EphemeralSnapshot;
import dev.pharos.core.replication.NodeIncarnation;
import dev.pharos.core.replication.ReplicatedNamingState;
import dev.pharos.core.replication.VersionVector;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Isolated("reads a logger")
final class NamingStateMachineTest {
    private static final ServiceName ORDERS = service("public", "g", "orders");

    private final ManualRuntime runtime = new ManualRuntime();
    private final NamingStateMachine stateMachine =
            new NamingStateMachine(
                    runtime,
                    StateSettings.STANDARD,
                    new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh()));

    @Test
    void publishesBeforeItCompletesACommand() {
        Outcome outcome = register(ORDERS, "10.0.0.1");
        assertThat(outcome).isEqualTo(Outcome.DONE);
        assertThat(stateMachine.find(ORDERS).orElseThrow().value().instances()).hasSize(1);
    }

    @Test
    void reusesAViewUntilSomethingChanges() {
        register(ORDERS, "10.0.0.1");
        var before = stateMachine.find(ORDERS).orElseThrow();
        register(ORDERS, "10.0.0.1");
        assertThat(stateMachine.find(ORDERS).orElseThrow()).isSameAs(before);
        register(ORDERS, "10.0.0.2");
        assertThat(stateMachine.find(ORDERS).orElseThrow()).isNotSameAs(before);
    }

    /** Each new view is a push to every subscriber. */
    @Test
    void reusesAViewWhenAClientReturnsOnANewConnection() {
        register(ORDERS, "10.0.0.1");
        List<Instance> moving = List.of(Instance.at(ORDERS, "10.0.0.2", 80));
        ClientId old = ClientId.connection("old");
        var _ = stateMachine.submit(new EphemeralCommand.Register(ORDERS, old, moving, false, 0));
        var before = stateMachine.find(ORDERS).orElseThrow();

        var _ =
                stateMachine.submit(
                        new EphemeralCommand.Register(
                                ORDERS, ClientId.connection("new"), moving, false, 0));
        var _ = stateMachine.submit(new EphemeralCommand.Disconnect(old, 0));

        assertThat(stateMachine.find(ORDERS).orElseThrow()).isSameAs(before);
        assertThat(instances(ORDERS)).hasSize(2);
    }

    @Test
    void removesInstancesWithoutHeartbeats() {
        stateMachine.start();
        register(ORDERS, "10.0.0.1");
        runtime.pass(Duration.ofSeconds(17));
        assertThat(instances(ORDERS)).allMatch(instance -> !instance.healthy());
        runtime.pass(Duration.ofSeconds(15));
        assertThat(instances(ORDERS)).isEmpty();
        runtime.pass(Duration.ofSeconds(62));
        assertThat(stateMachine.find(ORDERS)).isEmpty();
    }

    @Test
    void logsChangesWithoutARequestWithTheirReason() {
        ServiceName service = service("public", "g", "told");
        assertThat(
                        lines(
                                () -> {
                                    stateMachine.start();
                                    register(service, "10.0.0.1");
                                    runtime.pass(Duration.ofSeconds(17));
                                    runtime.pass(Duration.ofSeconds(15));
                                }))
                .filteredOn(line -> line.contains("told"))
                .containsExactly(
                        "unhealthy service=public/g@@told instance=10.0.0.1:80 reason=\"silent\""
                                + " instances=1 healthy=0",
                        "removed service=public/g@@told instance=10.0.0.1:80 reason=\"silent\""
                                + " instances=0 healthy=0");
    }

    @Test
    void logsTheNodeOfReplicatedChanges() {
        stateMachine.replica().joinCluster(new NodeIncarnation(new NodeId("here"), 1));
        ReplicatedNamingState there = new ReplicatedNamingState(new NamingState(60_000, true));
        there.joinCluster(new NodeIncarnation(new NodeId("there"), 1), 0);
        ServiceName service = service("public", "g", "spread");
        ClientId client = ClientId.connection("c");
        List<Instance> one = List.of(Instance.at(service, "10.0.0.1", 80));
        assertThat(
                        lines(
                                () -> {
                                    there.apply(
                                            new EphemeralCommand.Register(
                                                    service, client, one, false, 0));
                                    var _ = stateMachine.replica().applyInOrder(there.drain());
                                    there.apply(new EphemeralCommand.Disconnect(client, 0));
                                    var _ =
                                            stateMachine
                                                    .replica()
                                                    .merge(
                                                            new NodeId("there"),
                                                            there.stateFor(new VersionVector()));
                                }))
                .filteredOn(line -> line.contains("spread"))
                .containsExactly(
                        "added service=public/g@@spread instance=10.0.0.1:80"
                                + " reason=\"told by node there\" instances=1 healthy=1",
                        "removed service=public/g@@spread instance=10.0.0.1:80"
                                + " reason=\"told by node there\" instances=0 healthy=0");
    }

    private static List<String> lines(Runnable work) {
        Logger logger = (Logger) LoggerFactory.getLogger(NamingStateMachine.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        logger.setLevel(Level.INFO);
        try {
            work.run();
        } finally {
            logger.detachAppender(lines);
        }
        return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    @Test
    void keepsInstancesWhenTheWallClockIsSet() {
        stateMachine.start();
        register(ORDERS, "10.0.0.1");
        runtime.setClock(Duration.ofHours(1));
        runtime.pass(Duration.ofSeconds(14));
        assertThat(instances(ORDERS)).hasSize(1).allMatch(Instance::healthy);
        runtime.setClock(Duration.ofHours(-1));
        runtime.pass(Duration.ofSeconds(18));
        assertThat(instances(ORDERS)).isEmpty();
    }

    @Test
    void listsServicesOfANamespaceInOrder() {
        for (String name : List.of("b", "a", "c")) {
            create(service("x", "g", name));
            create(service("x1", "g", name));
        }
        assertThat(stateMachine.services(new Namespace("x")))
                .extracting(view -> view.value().name().name())
                .containsExactly("a", "b", "c");
    }

    @Test
    void stampsListsLaterThanThoseOfOtherNodes() {
        long theirs = runtime.millis() + Duration.ofMinutes(10).toMillis();
        stateMachine.replica().raiseRefMillis(theirs);
        runtime.setClock(Duration.ofHours(-1));
        register(ORDERS, "10.0.0.1");
        assertThat(stateMachine.list(ORDERS).stamp()).isEqualTo(theirs);
        runtime.pass(Duration.ofSeconds(1));
        stateMachine.replica().raiseRefMillis(theirs);
        assertThat(stateMachine.replica().refMillis()).isEqualTo(theirs + 1_000);
    }

    @Test
    void stampsEachListOfAServiceLaterThanTheLast() {
        List<Long> stamps = new ArrayList<>(List.of(stateMachine.list(ORDERS).stamp()));
        for (int i = 1; i <= 20; i++) {
            register(ORDERS, "10.0.0." + i);
            stamps.add(stateMachine.list(ORDERS).stamp());
            stamps.add(stateMachine.list(ORDERS).stamp());
        }
        assertThat(stamps).as("within one millisecond").isSorted().doesNotHaveDuplicates();
        runtime.pass(Duration.ofSeconds(1));
        assertThat(stateMachine.list(ORDERS).stamp()).isEqualTo(stateMachine.replica().refMillis());
    }

    @Test
    void keepsTheStampsOfAnUnchangedListNearTheClock() {
        register(ORDERS, "10.0.0.1");
        for (int i = 0; i < 10_000; i++) {
            stateMachine.list(ORDERS);
        }
        long last = stateMachine.list(ORDERS).stamp();
        assertThat(last - stateMachine.replica().refMillis()).isLessThan(1_000);
        register(ORDERS, "10.0.0.2");
        assertThat(stateMachine.list(ORDERS).stamp()).isGreaterThan(last);
    }

    @Test
    void showsRestoredInstancesUntilTheirTimeIsOver() {
        register(ORDERS, "10.0.0.1");
        runtime.setClock(Duration.ofHours(1));
        register(ORDERS, "10.0.0.2");
        // A second registration counts as a heartbeat, so these clients are protected.
        register(ORDERS, "10.0.0.1");
        register(ORDERS, "10.0.0.2");
        ServiceView seen = stateMachine.find(ORDERS).orElseThrow().value();
        EphemeralSnapshot ephemeralSnapshot =
                stateMachine.replica().ephemeralSnapshot().toCompletableFuture().join();
        runtime.setClock(Duration.ZERO);
        NamingStateMachine next = restored(ephemeralSnapshot);
        next.start();
        assertThat(next.find(ORDERS).orElseThrow().value()).isEqualTo(seen);
        assertThat(next.replica().refMillis()).isEqualTo(stateMachine.replica().refMillis());
        runtime.pass(Duration.ofSeconds(29));
        assertThat(next.find(ORDERS).orElseThrow().value().instances()).hasSize(2);

        runtime.pass(Duration.ofSeconds(3));
        assertThat(next.unconfirmed().list()).as("no client has come back").hasSize(2);
        runtime.pass(Duration.ofMinutes(5));
        assertThat(next.find(ORDERS).orElseThrow().value().instances()).isEmpty();
    }

    @Test
    void startsTheGracePeriodAfterASlowStart() {
        register(ORDERS, "10.0.0.1");
        Instance connected = Instance.at(ORDERS, "10.0.0.1", 81);
        ClientId local = ClientId.connection(ClientId.connectionId(1, "127.0.0.1", 1));
        stateMachine.submit(
                new EphemeralCommand.Register(ORDERS, local, List.of(connected), false, 0));
        NamingStateMachine next =
                restored(stateMachine.replica().ephemeralSnapshot().toCompletableFuture().join());
        runtime.pass(Duration.ofSeconds(25));
        next.start();
        runtime.pass(Duration.ofSeconds(14));
        ServiceView view = next.find(ORDERS).orElseThrow().value();
        assertThat(view.instances()).hasSize(2).allMatch(Instance::healthy);
        runtime.pass(Duration.ofSeconds(15));
        assertThat(next.find(ORDERS).orElseThrow().value().instances()).hasSize(2);
        runtime.pass(Duration.ofSeconds(12));
        assertThat(next.find(ORDERS).orElseThrow().value().instances()).isEmpty();
    }

    private NamingStateMachine restored(EphemeralSnapshot ephemeralSnapshot) {
        NamingStateMachine next =
                new NamingStateMachine(
                        runtime,
                        StateSettings.STANDARD,
                        new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh()));
        next.replica().restore(ephemeralSnapshot).toCompletableFuture().join();
        return next;
    }

    @Test
    void removesAClientOfManyServicesInSteps() {
        ClientId leaving = ClientId.connection("leaving");
        for (int i = 0; i < 1_000; i++) {
            ServiceName name = service("public", "g", "many-" + i);
            stateMachine.submit(
                    new EphemeralCommand.Register(
                            name, leaving, List.of(Instance.at(name, "10.0.0.1", 80)), false, 0));
        }
        List<Integer> left = new ArrayList<>();
        stateMachine.replica().onChange(writes -> left.add(writes.size()));
        stateMachine
                .submit(new EphemeralCommand.Disconnect(leaving, 0))
                .toCompletableFuture()
                .join();
        assertThat(left).hasSizeGreaterThan(2).allMatch(services -> services < 500);
        assertThat(stateMachine.services())
                .hasSize(1_000)
                .allMatch(view -> view.value().instances().isEmpty());
    }

    @Test
    void removesManyExpiredInstancesInSteps() {
        stateMachine.start();
        for (int i = 0; i < 2_000; i++) {
            register(ORDERS, "10.0." + i / 200 + "." + i % 200);
        }
        List<Integer> changes = new ArrayList<>();
        stateMachine.replica().onChange(writes -> changes.add(writes.size()));
        runtime.pass(Duration.ofSeconds(17));
        assertThat(instances(ORDERS)).hasSize(2_000).noneMatch(Instance::healthy);
        runtime.pass(Duration.ofSeconds(15));
        assertThat(instances(ORDERS)).isEmpty();
        assertThat(changes).hasSizeGreaterThan(6).allMatch(size -> size <= 500);
    }

    @Test
    void notifiesTheListenerOfChangesOnly() {
        int[] notifications = {0};
        stateMachine.replica().onChange(_ -> notifications[0]++);
        register(ORDERS, "10.0.0.1");
        register(ORDERS, "10.0.0.1");
        assertThat(notifications[0]).as("the client is no longer a script").isEqualTo(2);
        register(ORDERS, "10.0.0.1");
        assertThat(notifications[0]).isEqualTo(2);
    }

    private void create(ServiceName name) {
        stateMachine
                .committed(new CreateService(name, ServiceDefinition.DEFAULT))
                .toCompletableFuture()
                .join();
    }

    private Outcome register(ServiceName name, String ip) {
        return stateMachine
                .submit(
                        new EphemeralCommand.Register(
                                name,
                                ClientId.address(ip, 80, true),
                                List.of(Instance.at(name, ip, 80)),
                                true,
                                runtime.steadyMillis()))
                .toCompletableFuture()
                .join();
    }

    private List<Instance> instances(ServiceName name) {
        return stateMachine.find(name).orElseThrow().value().instances();
    }

    private static ServiceName service(String namespace, String group, String name) {
        return new ServiceName(new Namespace(namespace), group, name);
    }
}
