package dev.pharos.server.bootstrap.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.core.naming.ServiceDefinition;
import dev.pharos.server.auth.PasswordHasher;
import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.bootstrap.settings.ComponentSettings;
import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.fixtures.InMemoryCommandLog;
import dev.pharos.server.fixtures.InMemoryHistoryStore;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.service.config.edit.ConfigEdit;
import dev.pharos.server.service.memory.MemoryMonitor;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.log.MemberLevels;
import dev.pharos.server.spi.log.StateMemoryLimits;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.LevelGate;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.state.StateSettings;
import dev.pharos.server.state.SubjectMachine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** Enforcement of the memory limits on all state that clients can add. */
final class ProcessMemoryBoundTest {
    private static final long MEGA = 1 << 20;
    private static final int MANY = 200;
    private static final String LARGE = "x".repeat(50_000);
    private static final Caller CALLER = new Caller("127.0.0.1", "", "", "");
    private static final ServiceName ORDERS = service("orders");

    private final ManualRuntime runtime = new ManualRuntime();
    private final FindingRegistry findings = new FindingRegistry();
    private StateMemoryLimits others = StateMemoryLimits.NONE;
    private final ComponentSettings components =
            new ComponentSettings(
                    Settings.standard()
                            .with(SettingKeys.CONFIG_MEMORY, MEGA)
                            .with(SettingKeys.HISTORY_MEMORY, MEGA)
                            .with(SettingKeys.HISTORY_SIZE, MEGA)
                            .with(SettingKeys.NAMING_MEMORY, MEGA));
    private final PushDispatcher dispatcher =
            new PushDispatcher(runtime, components.push(), PushMeter.fresh());
    private final ConfigStateMachine configs =
            new ConfigStateMachine(
                    runtime, StateSettings.STANDARD, dispatcher, new InMemoryHistoryStore());
    private final NamingStateMachine naming =
            new NamingStateMachine(runtime, StateSettings.STANDARD, dispatcher);
    private final StateMachines stateMachines =
            new StateMachines(
                    naming,
                    configs,
                    SubjectMachine.of(runtime, StateSettings.STANDARD, Subjects.STANDARD.all()));
    private final NodeServices inside =
            NodeServices.of(
                    runtime,
                    components,
                    new NodeServices.Logs(
                            naming::submit,
                            InMemoryStorage.withoutBackups(
                                    new InMemoryCommandLog(runtime, stateMachines)),
                            (_, content) -> content),
                    dispatcher,
                    new MemoryMonitor(findings, () -> others),
                    new LevelGate(MemberLevels.ALONE, stateMachines),
                    new PasswordHasher());

    @Test
    void refusesConfigurationsAboveTheLimitUntilOthersAreRemoved() {
        refusedInTheEnd(i -> publish("d" + i, LARGE), "pharos.config.memory-max");
        assertThat(configs.bytes()).isLessThanOrEqualTo(MEGA);

        assertAccepted(publish("d0", LARGE.replace('x', 'y')));
        assertRefused(publish("other", LARGE));
        assertAccepted(inside.configs().remove(CALLER, key("d0")));
        assertAccepted(publish("other", LARGE));
    }

    @Test
    void countsGrayVersionsAndNamespaces() {
        refusedInTheEnd(
                i ->
                        publish(
                                "d" + i / 10,
                                LARGE,
                                Optional.of(new GrayRelease.TagRule("t" + i % 10))),
                "pharos.config.memory-max");
        refusedInTheEnd(
                i -> inside.namespaces().create(CALLER, "n" + i, "x".repeat(250), ""),
                "pharos.config.memory-max");
        assertThat(configs.bytes()).isLessThanOrEqualTo(MEGA);
    }

    @Test
    void removesOldHistoryInsteadOfRefusingPublishes() {
        for (int i = 0; i < MANY; i++) {
            assertAccepted(publish("d", LARGE + i));
        }
        assertThat(configs.historySize()).isBetween(MEGA / 2, MEGA);
        long newest = configs.history(key("d")).getFirst().number();
        assertThat(configs.historyRow(newest).orElseThrow().body().content().text())
                .isEqualTo(LARGE + (MANY - 2));
    }

    @Test
    void limitsTheNumberOfSmallHistoryRows() {
        for (int i = 0; i < MANY * 40; i++) {
            assertAccepted(publish("d" + i % 40, "small" + i));
        }
        assertThat(configs.historySize()).isLessThan(MEGA);
        assertThat(configs.historyBytes()).isBetween(MEGA / 2, MEGA);
    }

    @Test
    void refusesPersistentInstancesAboveTheLimitUntilOthersAreRemoved() {
        refusedInTheEnd(i -> register(instance(i, false)), "pharos.registry.memory-max");
        assertThat(naming.bytes()).isLessThanOrEqualTo(MEGA);

        assertAccepted(register(instance(0, false).withWeight(2)));
        assertAccepted(inside.instances().deregister(CALLER, ORDERS, "10.0.0.0", 80, false));
        assertAccepted(register(instance(MANY, false)));
    }

    @Test
    void refusesEphemeralInstancesAboveTheLimitUntilOthersAreRemoved() {
        refusedInTheEnd(i -> register(instance(i, true)), "pharos.registry.memory-max");
        refusedInTheEnd(
                i ->
                        inside.instances()
                                .register(
                                        CALLER,
                                        ORDERS,
                                        ClientId.connection("c" + i),
                                        List.of(instance(MANY + i, true))),
                "pharos.registry.memory-max");
        assertThat(naming.bytes()).isLessThanOrEqualTo(MEGA);

        assertAccepted(register(instance(0, true)));
        assertAccepted(inside.instances().deregister(CALLER, ORDERS, "10.0.0.0", 80, true));
        assertAccepted(register(instance(MANY, true)));
    }

    @Test
    void countsServiceDefinitionsAndInstanceOverrides() {
        ServiceDefinition definition =
                new ServiceDefinition(
                        0f,
                        new TreeMap<>(Map.of("k", LARGE)),
                        ServiceDefinition.DEFAULT.selector(),
                        new TreeMap<>());
        refusedInTheEnd(
                i -> inside.catalog().create(CALLER, service("s" + i), definition),
                "pharos.registry.memory-max");
        TreeMap<String, String> metadata = new TreeMap<>(Map.of("k", LARGE));
        refusedInTheEnd(
                i ->
                        inside.catalog()
                                .mergeMetadata(
                                        CALLER,
                                        service("s0"),
                                        List.of(instance(i, true).address()),
                                        metadata),
                "pharos.registry.memory-max");
        assertThat(naming.bytes()).isLessThanOrEqualTo(MEGA);

        assertAccepted(inside.catalog().remove(CALLER, service("s0")));
        assertAccepted(inside.catalog().create(CALLER, service("more"), definition));
    }

    @Test
    void allowsSmallChangesOfExistingInstancesAtTheLimit() {
        refusedInTheEnd(i -> register(small(i)), "pharos.registry.memory-max");
        int count = inside.instances().view(CALLER, ORDERS).value().instances().size();

        for (int i = 0; i < count; i++) {
            assertAccepted(
                    inside.instances().update(CALLER, ORDERS, small(i).withEnabled(false), true));
        }

        assertThat(inside.instances().view(CALLER, ORDERS).value().instances())
                .hasSize(count)
                .noneMatch(Instance::enabled);
        assertAccepted(
                inside.instances()
                        .adjust(
                                CALLER,
                                new PersistentCommand.AdjustOverride(
                                        ORDERS,
                                        small(0).address(),
                                        Optional.empty(),
                                        Optional.of(3.0),
                                        Optional.empty())));
        assertAccepted(inside.catalog().update(CALLER, ORDERS, ServiceDefinition.DEFAULT));
        assertAccepted(inside.instances().deregister(CALLER, ORDERS, small(0).ip(), 80, true));
        assertRefused(
                inside.instances()
                        .adjust(
                                CALLER,
                                new PersistentCommand.AdjustOverride(
                                        ORDERS,
                                        small(1).address(),
                                        Optional.empty(),
                                        Optional.empty(),
                                        Optional.of(new TreeMap<>(Map.of("k", LARGE))))));
    }

    @Test
    void allowsPublishesThatDoNotGrowAConfigurationAtTheLimit() {
        refusedInTheEnd(i -> publish("d" + i, LARGE), "pharos.config.memory-max");
        refusedInTheEnd(i -> publish("small" + i, "x"), "pharos.config.memory-max");
        Caller other = new Caller("2001:db8:85a3:8d3:1319:8a2e:370:7348", "", "", Caller.OPERATOR);

        assertAccepted(publish(other, "d0", "y".repeat(LARGE.length()), Optional.empty()));
        assertAccepted(publish(other, "d0", LARGE.substring(10), Optional.empty()));
        assertRefused(publish(other, "d1", LARGE + "x".repeat(10_000), Optional.empty()));
    }

    @Test
    void allowsRepeatedRegistrationsAtTheLimit() {
        ClientId client = ClientId.connection("c");
        assertAccepted(
                inside.instances().register(CALLER, service("own"), client, List.of(small(0))));
        refusedInTheEnd(i -> register(small(i)), "pharos.registry.memory-max");

        assertAccepted(
                inside.instances().register(CALLER, service("own"), client, List.of(small(0))));
        ClientId again = ClientId.connection("after a reconnect");
        assertAccepted(
                inside.instances().register(CALLER, service("own"), again, List.of(small(0))));
        assertAccepted(inside.instances().register(CALLER, service("own"), client, List.of()));
    }

    @Test
    void limitsTheShareOfOneClient() {
        Caller greedy = new Caller("10.9.9.9", "", "", "");
        refusedInTheEnd(
                i ->
                        inside.instances()
                                .register(
                                        greedy,
                                        service("s" + i),
                                        ClientId.connection("greedy"),
                                        List.of(small(0))),
                "pharos.registry.client-share");

        assertThat(naming.bytes()).isBetween(MEGA / 4 * 3, MEGA / 5 * 4);
        assertThat(findings.now())
                .singleElement()
                .satisfies(one -> assertThat(one.place()).isEqualTo("client 10.9.9.9"));
        assertAccepted(
                inside.instances()
                        .register(
                                greedy,
                                service("s0"),
                                ClientId.connection("greedy"),
                                List.of(small(0))));
        assertAccepted(
                inside.instances()
                        .register(
                                CALLER,
                                service("other"),
                                ClientId.connection("modest"),
                                List.of(small(1))));
        assertAccepted(register(small(2)));
    }

    /** Many clients behind one proxy share its address, but each registers its own host. */
    @Test
    void countsHttpRegistrationsByHostAndNotByCaller() {
        inside.memory().start(runtime);
        refusedInTheEnd(
                i -> {
                    runtime.pass(Duration.ofMillis(100));
                    return inside.instances()
                            .register(CALLER, service("s" + i), Instance.at(ORDERS, "10.9.9.9", i));
                },
                "pharos.registry.client-share");

        assertAccepted(register(small(1)));
        assertAccepted(register(small(2)));
    }

    @Test
    void reportsMemoryThatIsNearlyFull() {
        int count = 0;
        while (findings.now().isEmpty()) {
            assertAccepted(publish("d" + count++, LARGE));
        }
        assertThat(configs.bytes()).isBetween(MEGA / 10 * 8, MEGA / 10 * 9);
        assertThat(findings.now())
                .singleElement()
                .satisfies(
                        one -> {
                            assertThat(one.name()).isEqualTo("memory-nearly-full");
                            assertThat(one.place()).isEqualTo("configurations");
                        });

        assertAccepted(inside.configs().remove(CALLER, key("d0")));
        assertThat(findings.now()).as("a little below").hasSize(1);
        assertAccepted(inside.configs().remove(CALLER, key("d1")));
        assertAccepted(inside.configs().remove(CALLER, key("d2")));
        inside.memory().start(runtime);
        runtime.pass(Duration.ofSeconds(2));
        assertThat(findings.now()).isEmpty();
    }

    /** Otherwise the smallest node would run out of memory with data that the others accept. */
    @Test
    void appliesTheLimitsOfTheSmallestNode() {
        others = new StateMemoryLimits(MEGA / 4, MEGA / 4, MEGA / 4);

        refusedInTheEnd(i -> publish("d" + i, LARGE), "pharos.config.memory-max", "256 KB");
        refusedInTheEnd(i -> register(small(i)), "pharos.registry.memory-max", "256 KB");

        assertThat(configs.bytes()).isLessThanOrEqualTo(MEGA / 4);
        others = StateMemoryLimits.NONE;
        assertAccepted(publish("more", LARGE));
    }

    /** Repeats the work until it is refused, and checks the error. */
    private static void refusedInTheEnd(IntFunction<CompletionStage<Void>> work, String key) {
        refusedInTheEnd(work, key, "KB");
    }

    private static void refusedInTheEnd(
            IntFunction<CompletionStage<Void>> work, String key, String limit) {
        Optional<Fault> fault = Optional.empty();
        for (int i = 0; i < MANY * 20 && fault.isEmpty(); i++) {
            fault = fault(work.apply(i));
        }
        assertThat(fault).get().isInstanceOf(Fault.Unavailable.class);
        assertThat(fault.orElseThrow().message()).contains(key, limit);
    }

    private static void assertAccepted(CompletionStage<Void> done) {
        assertThat(fault(done)).isEmpty();
    }

    private static void assertRefused(CompletionStage<Void> done) {
        assertThat(fault(done)).get().isInstanceOf(Fault.Unavailable.class);
    }

    private static Optional<Fault> fault(CompletionStage<Void> done) {
        AtomicReference<Optional<Fault>> fault = new AtomicReference<>(Optional.empty());
        done.whenComplete(
                (_, failure) -> {
                    if (failure != null) {
                        fault.set(Optional.of(StageFailures.fault(failure).orElseThrow()));
                    }
                });
        assertThat(done.toCompletableFuture()).isDone();
        return fault.get();
    }

    private CompletionStage<Void> register(Instance instance) {
        return inside.instances().register(CALLER, ORDERS, instance);
    }

    private static Instance instance(int i, boolean ephemeral) {
        Instance plain = Instance.at(ORDERS, "10.0.0." + i, 80);
        return new Instance(
                plain.ip(),
                plain.port(),
                plain.cluster(),
                1,
                true,
                true,
                ephemeral,
                new TreeMap<>(Map.of("k", LARGE)),
                plain.id());
    }

    private static Instance small(int i) {
        return Instance.at(ORDERS, "10.1." + i / 250 + "." + i % 250, 80);
    }

    private static ServiceName service(String name) {
        return new ServiceName(Namespace.PUBLIC, ServiceName.DEFAULT_GROUP, name);
    }

    private static ConfigKey key(String dataId) {
        return new ConfigKey(Namespace.PUBLIC, "g", dataId);
    }

    private CompletionStage<Void> publish(String dataId, String text) {
        return publish(dataId, text, Optional.empty());
    }

    private CompletionStage<Void> publish(
            String dataId, String text, Optional<GrayRelease.Rule> gray) {
        return publish(CALLER, dataId, text, gray);
    }

    private CompletionStage<Void> publish(
            Caller caller, String dataId, String text, Optional<GrayRelease.Rule> gray) {
        return inside.configs()
                .write(
                        caller,
                        new ConfigEdit.Replace(
                                key(dataId),
                                text,
                                "",
                                "",
                                ConfigMetadata.NONE,
                                gray,
                                Optional.empty()));
    }
}
