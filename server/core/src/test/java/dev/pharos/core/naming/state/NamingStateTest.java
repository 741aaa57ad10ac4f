package dev.pharos.core.naming.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.EphemeralCommand.Deregister;
import dev.pharos.core.naming.EphemeralCommand.Disconnect;
import dev.pharos.core.naming.EphemeralCommand.Register;
import dev.pharos.core.naming.EphemeralCommand.Renew;
import dev.pharos.core.naming.EphemeralCommand.Sweep;
import dev.pharos.core.naming.HeartbeatPolicy;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceOverride;
import dev.pharos.core.naming.PersistentCommand.CreateService;
import dev.pharos.core.naming.PersistentCommand.OverrideInstances;
import dev.pharos.core.naming.PersistentCommand.Persist;
import dev.pharos.core.naming.PersistentCommand.RemoveOverrides;
import dev.pharos.core.naming.PersistentCommand.RemoveService;
import dev.pharos.core.naming.PersistentCommand.Unpersist;
import dev.pharos.core.naming.ServiceDefinition;
import dev.pharos.core.naming.ServiceView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class NamingStateTest {
    private static final ServiceName ORDERS =
            new ServiceName(Namespace.PUBLIC, ServiceName.DEFAULT_GROUP, "orders");
    private static final Instance ONE = Instance.at(ORDERS, "10.0.0.1", 80);
    private static final Instance TWO = Instance.at(ORDERS, "10.0.0.2", 80);
    private static final ClientId CONNECTION = ClientId.connection("1_127.0.0.1_5000");

    private static final InstanceOverride DISABLED =
            new InstanceOverride(Optional.of(false), Optional.empty(), new TreeMap<>());
    private static final InstanceOverride HEAVY =
            new InstanceOverride(Optional.empty(), Optional.of(9.0), new TreeMap<>());

    private final NamingState state = new NamingState(60_000, true);

    @Test
    void showsARegisteredInstance() {
        register(ONE, 0);
        assertThat(instances()).containsExactly(ONE);
        assertThat(state.drainChanged()).containsExactly(ORDERS);
    }

    @Test
    void ignoresARepeatedRegistration() {
        register(ONE, 0);
        register(ONE, 0); // The client is no longer a script.
        state.drainChanged();
        register(ONE.withWeight(ONE.weight()), 1);
        assertThat(state.drainChanged()).isEmpty();
        assertThat(instances()).singleElement().isSameAs(ONE);
    }

    @Test
    void replacesTheRegistrationOfAConnection() {
        apply(new Register(ORDERS, CONNECTION, List.of(ONE), false, 0));
        apply(new Register(ORDERS, CONNECTION, List.of(TWO), false, 0));
        assertThat(instances()).containsExactly(TWO);
    }

    @Test
    void showsTheOlderRegistrationAgainWhenTheNewerOneEnds() {
        ClientId other = ClientId.connection("2_127.0.0.1_5001");
        Instance heavier = ONE.withWeight(2);
        apply(new Register(ORDERS, CONNECTION, List.of(ONE), false, 0));
        apply(new Register(ORDERS, other, List.of(heavier), false, 0));
        assertThat(instances()).containsExactly(heavier);
        apply(new Disconnect(other, 1));
        assertThat(instances()).containsExactly(ONE);
    }

    @Test
    void removesInstancesWhenTheirConnectionEnds() {
        apply(new Register(ORDERS, CONNECTION, List.of(ONE, TWO), false, 0));
        apply(new Disconnect(CONNECTION, 1));
        assertThat(instances()).isEmpty();
        assertThat(apply(new Disconnect(CONNECTION, 2))).isEqualTo(Outcome.DONE);
    }

    @Test
    void showsAPersistentInstanceInPlaceOfAnEphemeralOne() {
        apply(new Register(ORDERS, CONNECTION, List.of(ONE, TWO), false, 0));
        Instance durable =
                new Instance(
                        TWO.ip(), 80, "DEFAULT", 1, true, true, false, new TreeMap<>(), "durable");

        state.apply(new Persist(ORDERS, durable));

        assertThat(instances()).containsExactly(ONE, durable);
        state.apply(new Unpersist(ORDERS, durable.ip(), durable.port()));
        assertThat(instances()).containsExactly(ONE, TWO);
        state.apply(new Persist(ORDERS, durable));
        apply(new Disconnect(CONNECTION, 2));
        assertThat(instances()).containsExactly(durable);
    }

    @Test
    void keepsExpiredInstancesUnhealthyIfSetSo() {
        NamingState keeping = new NamingState(60_000, false);
        ClientId client = ClientId.address(ONE.ip(), ONE.port(), true);
        keeping.apply(new Register(ORDERS, client, List.of(ONE), true, 0));

        keeping.apply(new Sweep(40_000));

        assertThat(keeping.view(ORDERS).orElseThrow().instances())
                .singleElement()
                .matches(instance -> !instance.healthy());
    }

    @Test
    void restartsHeartbeatTimeouts() {
        register(ONE, 0);

        state.ephemeral().restartTimeouts(40_000);
        apply(new Sweep(54_000));
        assertThat(instances()).containsExactly(ONE);

        apply(new Sweep(80_000));
        assertThat(instances()).isEmpty();
    }

    @Test
    void ignoresTheRemovalOfAnUnknownInstance() {
        assertThat(apply(new Deregister(ORDERS, CONNECTION, 0))).isEqualTo(Outcome.DONE);
    }

    @Test
    void marksThenRemovesInstancesWithoutHeartbeats() {
        register(ONE, 0);
        apply(new Sweep(15_001));
        assertThat(instances()).containsExactly(ONE.withHealthy(false));
        apply(new Renew(ORDERS, address(ONE), 15_002));
        assertThat(instances()).containsExactly(ONE);
        apply(new Sweep(45_003));
        assertThat(instances()).isEmpty();
        assertThat(apply(new Renew(ORDERS, address(ONE), 45_004)))
                .isInstanceOf(Outcome.Refused.class);
    }

    @Test
    void appliesOverriddenHeartbeatIntervalsAfterARestartAndOnOtherNodes() {
        TreeMap<String, String> quick = new TreeMap<>();
        quick.put(HeartbeatPolicy.TIMEOUT_KEY, "3000");
        quick.put(HeartbeatPolicy.REMOVAL_KEY, "6000");
        register(ONE, 0);
        register(TWO, 0);
        override(ONE, InstanceOverride.NONE.withMetadata(quick));

        NamingState other = new NamingState(60_000, true);
        other.restore(state.snapshot());
        for (Instance each : List.of(ONE, TWO)) {
            other.ephemeral()
                    .adoptRemote(
                            ORDERS,
                            state.ephemeral().findRegistration(ORDERS, address(each)).orElseThrow(),
                            new NamingState.RegistrationStatus(
                                    Optional.empty(), false, true, new NodeId("a")),
                            0);
        }
        for (NamingState each : List.of(state, other)) {
            each.apply(new Sweep(3_001));
            assertThat(each.view(ORDERS).orElseThrow().instances())
                    .extracting(Instance::healthy)
                    .containsExactly(false, true);
            each.apply(new Sweep(6_001));
            assertThat(each.view(ORDERS).orElseThrow().instances()).containsExactly(TWO);
        }
    }

    @Test
    void doesNotListTheClientOfAHiddenRegistration() {
        register(ONE, 0);
        register(TWO, 0);
        EphemeralServices ephemeral = state.ephemeral();
        var hidden =
                new NamingState.RegistrationStatus(Optional.empty(), true, false, new NodeId("a"));

        ephemeral.adoptRemote(
                ORDERS, ephemeral.findRegistration(ORDERS, address(ONE)).orElseThrow(), hidden, 0);

        assertThat(ephemeral.published()).map(one -> one.client()).containsExactly(address(TWO));
    }

    @Test
    void needsNoHeartbeatsFromConnections() {
        apply(new Register(ORDERS, CONNECTION, List.of(ONE), false, 0));
        apply(new Sweep(1_000_000));
        assertThat(instances()).containsExactly(ONE);
    }

    @Test
    void removesEmptyServicesUnlessCreatedExplicitly() {
        ServiceName made = new ServiceName(Namespace.PUBLIC, "g", "made");
        state.apply(new CreateService(made, ServiceDefinition.DEFAULT));
        register(ONE, 0);
        apply(new Deregister(ORDERS, address(ONE), 1));
        apply(new Sweep(1));
        apply(new Sweep(60_000));
        assertThat(state.view(ORDERS)).isPresent();
        apply(new Sweep(60_002));
        assertThat(state.view(ORDERS)).isEmpty();
        assertThat(state.view(made)).isPresent();
    }

    @Test
    void keepsInstancesDisabledWhenTheyRegisterAgain() {
        register(ONE, 0);
        InstanceOverride disabled =
                new InstanceOverride(Optional.of(false), Optional.of(1.0), new TreeMap<>());
        state.apply(new OverrideInstances(ORDERS, List.of(ONE.address()), disabled));
        apply(new Deregister(ORDERS, address(ONE), 1));
        apply(new Sweep(500_000));
        register(ONE, 500_001);
        assertThat(instances()).containsExactly(ONE.withEnabled(false));
    }

    @Test
    void keepsInstancesDisabledWhenTheirServiceWasRemoved() {
        register(ONE, 0);
        register(TWO, 0);
        override(ONE, DISABLED);
        override(TWO, HEAVY);
        apply(new Deregister(ORDERS, address(ONE), 1));
        apply(new Deregister(ORDERS, address(TWO), 1));
        state.apply(new RemoveService(ORDERS));
        assertThat(state.view(ORDERS)).isEmpty();
        apply(new Sweep(500_000));
        assertThat(state.view(ORDERS)).isEmpty();

        NamingState restarted = new NamingState(60_000, true);
        restarted.restore(state.snapshot());
        assertThat(restarted.view(ORDERS)).isEmpty();
        for (NamingState each : List.of(state, restarted)) {
            for (Instance one : List.of(ONE, TWO)) {
                each.apply(new Register(ORDERS, address(one), List.of(one), true, 500_001));
            }
            assertThat(each.view(ORDERS).orElseThrow().instances())
                    .containsExactly(ONE.withEnabled(false), TWO);
        }
        override(ONE, new InstanceOverride(Optional.of(true), Optional.empty(), new TreeMap<>()));
        assertThat(instances()).containsExactly(ONE, TWO);
    }

    @Test
    void refusesToRemoveAServiceWithInstances() {
        state.apply(new Persist(ORDERS, ONE));
        assertThat(state.apply(new RemoveService(ORDERS))).isInstanceOf(Outcome.Refused.class);
        assertThat(instances()).containsExactly(ONE);
    }

    @Test
    void removesUnusedOverrides() {
        InstanceOverride.Retention retention = new InstanceOverride.Retention(1000, 100, 10, 0);
        override(ONE, DISABLED);
        override(TWO, DISABLED);
        register(TWO, 0);
        assertThat(state.unusedOverrides(retention, 0)).isEmpty();
        assertThat(state.unusedOverrides(retention, 1000)).isEmpty();

        List<RemoveOverrides> over = state.unusedOverrides(retention, 1001);
        assertThat(over).hasSize(1);
        assertThat(over.getFirst().expected()).containsOnlyKeys(ONE.address());
        state.apply(over.getFirst());
        register(ONE, 1002);
        assertThat(instances()).contains(ONE, TWO.withEnabled(false));
    }

    @Test
    void splitsTheRemovalOfLargeOverrides() {
        InstanceOverride.Retention retention = new InstanceOverride.Retention(10, 10, 10, 0);
        InstanceOverride large =
                HEAVY.withMetadata(new TreeMap<>(Map.of("k", "v".repeat(1 << 20))));
        override(ONE, large);
        override(TWO, large);
        state.unusedOverrides(retention, 0);
        assertThat(state.unusedOverrides(retention, 11))
                .extracting(over -> over.expected().firstKey())
                .containsExactly(ONE.address(), TWO.address());
    }

    @Test
    void keepsOverridesThatHaveChanged() {
        override(ONE, DISABLED);
        state.unusedOverrides(new InstanceOverride.Retention(10, 10, 10, 0), 0);
        RemoveOverrides late =
                state.unusedOverrides(new InstanceOverride.Retention(10, 10, 10, 0), 11).getFirst();
        override(ONE, HEAVY);
        state.apply(late);
        register(ONE, 12);
        assertThat(instances()).containsExactly(ONE.withWeight(9));
    }

    @Test
    void restartsTheRetentionWhenAnAddressWasUsed() {
        InstanceOverride.Retention retention = new InstanceOverride.Retention(1000, 100, 10, 0);
        override(ONE, DISABLED);
        state.unusedOverrides(retention, 0);
        register(ONE, 900);
        apply(new Deregister(ORDERS, address(ONE), 901));
        assertThat(state.unusedOverrides(retention, 1500)).isEmpty();
        assertThat(state.unusedOverrides(retention, 2501)).hasSize(1);
    }

    @Test
    void limitsUnusedOverridesOfAService() {
        InstanceOverride.Retention retention = new InstanceOverride.Retention(10_000, 100, 2, 0);
        Instance three = Instance.at(ORDERS, "10.0.0.3", 80);
        override(ONE, DISABLED);
        state.unusedOverrides(retention, 0);
        override(TWO, HEAVY);
        override(three, DISABLED);
        assertThat(state.unusedOverrides(retention, 50)).isEmpty();
        assertThat(state.unusedOverrides(retention, 151).getFirst().expected())
                .containsOnlyKeys(TWO.address());
    }

    private void override(Instance instance, InstanceOverride override) {
        state.apply(new OverrideInstances(ORDERS, List.of(instance.address()), override));
    }

    private Outcome register(Instance instance, long atMillis) {
        return apply(new Register(ORDERS, address(instance), List.of(instance), true, atMillis));
    }

    private Outcome apply(EphemeralCommand command) {
        return state.apply(command);
    }

    private List<Instance> instances() {
        return state.view(ORDERS).<List<Instance>>map(ServiceView::instances).orElse(List.of());
    }

    private static ClientId address(Instance instance) {
        return ClientId.address(instance.ip(), instance.port(), true);
    }
}
