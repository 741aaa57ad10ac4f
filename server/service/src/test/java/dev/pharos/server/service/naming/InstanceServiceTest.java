package dev.pharos.server.service.naming;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.NamingValidator;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.fixtures.InMemoryCommandLog;
import dev.pharos.server.fixtures.InMemoryHistoryStore;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.memory.MemoryMonitor;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.log.StateMemoryLimits;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.state.StateSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class InstanceServiceTest {
    private static final ServiceName ORDERS =
            new ServiceName(Namespace.PUBLIC, ServiceName.DEFAULT_GROUP, "orders");
    private static final Caller PLAIN = new Caller("127.0.0.1", "curl/8", "", "");
    private static final Instance BEATING = Instance.at(ORDERS, "10.0.0.1", 80);
    private static final Instance PERSISTENT =
            new Instance(
                    BEATING.ip(),
                    80,
                    BEATING.cluster(),
                    1,
                    true,
                    true,
                    false,
                    new TreeMap<>(),
                    "id");

    private final ManualRuntime runtime = new ManualRuntime();
    private final PushDispatcher dispatcher =
            new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh());
    private final StateSettings standard = StateSettings.STANDARD;
    private final NamingStateMachine stateMachine =
            new NamingStateMachine(runtime, standard, dispatcher);
    private final StateMachines state =
            new StateMachines(
                    stateMachine,
                    new ConfigStateMachine(
                            runtime, standard, dispatcher, new InMemoryHistoryStore()),
                    List.of());
    private final NamingWriter writer =
            new NamingWriter(
                    stateMachine::submit,
                    new InMemoryCommandLog(runtime, state),
                    stateMachine,
                    new NamingWriter.Limits("memory", 1 << 20, new NamingWriter.Share("", 100)),
                    new MemoryMonitor(new FindingRegistry(), () -> StateMemoryLimits.NONE),
                    new AccessControl(() -> AccessView.EMPTY));
    private final InstanceService service =
            new InstanceService(runtime, new NamingValidator(1_000), writer, stateMachine);

    @BeforeEach
    void start() {
        stateMachine.start();
    }

    @Test
    void renewsAnInstanceThatAPersistentOneHides() {
        renewedBy(
                () ->
                        service.heartbeat(
                                PLAIN,
                                ORDERS,
                                new HeartbeatRequest(BEATING.address(), Optional.empty())));
    }

    @Test
    void renewsAnInstanceByARepeatedUpdate() {
        renewedBy(() -> service.update(PLAIN, ORDERS, BEATING, false));
    }

    @Test
    void renewsOnlyKnownEndpointsUntilTheSafeguardsAreRead() {
        var weather = new ServiceName(Namespace.PUBLIC, "mcp-endpoints", "weather::1");
        Instance known = Instance.at(weather, "127.0.0.1", 80);
        Instance unknown = Instance.at(weather, "127.0.0.1", 81);
        var beat = new HeartbeatRequest(known.address(), Optional.empty());
        var registering = new HeartbeatRequest(unknown.address(), Optional.of(unknown));
        var _ = service.register(PLAIN, weather, known);
        writer.setGuard(
                (_, _) -> {
                    throw FaultException.unavailable(Phrase.of("not read yet"), Phrase.of("wait"));
                });

        for (int i = 0; i < 10; i++) {
            runtime.pass(Duration.ofSeconds(5));
            var _ = service.heartbeat(PLAIN, weather, beat);
        }
        assertThatThrownBy(() -> service.heartbeat(PLAIN, weather, registering))
                .hasMessageContaining("not read yet");
        assertThat(service.view(weather).value().instances()).containsExactly(known);

        writer.setGuard(
                (_, _) -> {
                    throw FaultException.denied(Phrase.of("change"), "protected");
                });
        assertThatThrownBy(() -> service.heartbeat(PLAIN, weather, beat))
                .hasMessageContaining("protected");
    }

    private void renewedBy(Runnable beat) {
        var _ = service.register(PLAIN, ORDERS, BEATING);
        var _ = service.register(PLAIN, ORDERS, PERSISTENT);
        assertThat(instances()).containsExactly(PERSISTENT);
        for (int i = 0; i < 10; i++) {
            runtime.pass(Duration.ofSeconds(5));
            beat.run();
        }
        var _ = service.deregister(PLAIN, ORDERS, BEATING.ip(), 80, false);
        assertThat(instances()).containsExactly(BEATING);
        runtime.pass(Duration.ofSeconds(40));
        assertThat(instances()).as("without heartbeats").isEmpty();
    }

    private List<Instance> instances() {
        return service.view(ORDERS).value().instances();
    }
}
