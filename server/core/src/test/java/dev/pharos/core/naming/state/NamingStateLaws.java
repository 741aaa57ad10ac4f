package dev.pharos.core.naming.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.law.Seeds;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.EphemeralCommand.Deregister;
import dev.pharos.core.naming.EphemeralCommand.Disconnect;
import dev.pharos.core.naming.EphemeralCommand.Register;
import dev.pharos.core.naming.EphemeralCommand.Renew;
import dev.pharos.core.naming.EphemeralCommand.Sweep;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceOverride;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.core.naming.PersistentCommand.CreateService;
import dev.pharos.core.naming.PersistentCommand.OverrideInstances;
import dev.pharos.core.naming.PersistentCommand.Persist;
import dev.pharos.core.naming.PersistentCommand.RemoveService;
import dev.pharos.core.naming.PersistentCommand.Unpersist;
import dev.pharos.core.naming.ServiceDefinition;
import dev.pharos.core.naming.ServiceView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Properties over random commands; {@code -Dseed=} repeats a failure. */
final class NamingStateLaws {
    private static final int COMMANDS = 60;

    @Test
    void applyIsDeterministic() {
        Seeds.each(
                random -> {
                    List<Object> commands = commands(random);
                    assertThat(views(run(commands))).isEqualTo(views(run(commands)));
                });
    }

    @Test
    void durableStateDoesNotDependOnEphemeralCommands() {
        Seeds.each(
                random -> {
                    List<Object> commands = commands(random);
                    List<Object> durable =
                            commands.stream().filter(PersistentCommand.class::isInstance).toList();
                    assertThat(durableViews(run(commands))).isEqualTo(durableViews(run(durable)));
                });
    }

    @Test
    void removesAllInstancesOfDisconnectedClients() {
        Seeds.each(
                random -> {
                    NamingState state = run(commands(random));
                    for (int client = 0; client < 3; client++) {
                        state.apply(new Disconnect(client(client), 1_000_000));
                    }
                    assertThat(views(state).values())
                            .allSatisfy(
                                    view ->
                                            assertThat(view.instances())
                                                    .noneMatch(Instance::ephemeral));
                });
    }

    @Test
    void changesOnlyTouchedServices() {
        Seeds.each(
                random -> {
                    NamingState state = new NamingState(10, true);
                    Map<ServiceName, List<Instance>> known = new TreeMap<>();
                    for (Object command : commands(random)) {
                        apply(state, command);
                        for (ServiceName touched : state.drainChanged()) {
                            known.put(touched, instances(state, touched));
                        }
                        known.forEach(
                                (name, seen) -> assertThat(instances(state, name)).isEqualTo(seen));
                    }
                });
    }

    @Test
    void derivesViewsFromRegistrationsAlone() {
        Seeds.each(
                random -> {
                    NamingState state = new NamingState(10, true);
                    for (Object command : commands(random)) {
                        apply(state, command);
                        for (ServiceName name : state.drainChanged()) {
                            state.view(name).ifPresent(view -> assertFollows(state, name, view));
                        }
                    }
                });
    }

    private static void assertFollows(NamingState state, ServiceName name, ServiceView view) {
        List<Instance> expected = expected(state, name);
        assertThat(view.instances()).containsExactlyElementsOf(expected);
        assertThat(view.instances().healthy())
                .isEqualTo((int) expected.stream().filter(Instance::healthy).count());
        for (int i = 0; i < expected.size(); i++) {
            Instance instance = expected.get(i);
            assertThat(view.instances().get(i)).isEqualTo(instance);
            assertThat(view.find(instance.address()))
                    .isPresent()
                    .get()
                    .extracting(Instance::ephemeral)
                    .isEqualTo(instance.ephemeral());
        }
    }

    /** Returns the newest registration of each address, in order, then the persistent instances. */
    private static List<Instance> expected(NamingState state, ServiceName name) {
        NamingState.Snapshot.DurableService durable =
                state.snapshot().services().stream()
                        .filter(durableService -> durableService.name().equals(name))
                        .findFirst()
                        .orElse(new NamingState.Snapshot.DurableService(name));
        List<NamingState.Registrations.Registration> registrations =
                state.registrations().services().stream()
                        .filter(of -> of.name().equals(name))
                        .flatMap(of -> of.registrations().stream())
                        .toList();
        List<Instance> all = new ArrayList<>();
        if (registrations.size() == 1) {
            all.addAll(registrations.getFirst().instances());
        } else {
            Map<Instance.Address, Instance> newest = new TreeMap<>();
            registrations.forEach(
                    one -> one.instances().forEach(each -> newest.put(each.address(), each)));
            all.addAll(newest.values());
        }
        all.removeIf(
                one ->
                        durable.persistent().stream()
                                .anyMatch(other -> other.address().equals(one.address())));
        all.addAll(durable.persistent());
        all.replaceAll(
                one ->
                        durable.overrides()
                                .getOrDefault(one.address(), InstanceOverride.NONE)
                                .applyTo(one));
        return all;
    }

    @Test
    void releasesTheMemoryOfRemovedInstances() {
        Seeds.each(
                random -> {
                    NamingState state = run(commands(random));
                    assertThat(state.bytes()).isPositive();
                    for (int i = 0; i < 3; i++) {
                        state.apply(new Disconnect(client(i), 1_000_000));
                        for (int ip = 0; ip < 4; ip++) {
                            state.apply(new Unpersist(service(i), "10.0.0." + ip, 80));
                        }
                        state.apply(new RemoveService(service(i)));
                    }
                    forgetDisabled(state);
                    state.apply(new Sweep(1_000_000));
                    state.apply(new Sweep(2_000_000));
                    assertThat(state.bytes()).isZero();
                });
    }

    /** Removes overrides that keep instances of removed services disabled. */
    private static void forgetDisabled(NamingState state) {
        InstanceOverride.Retention none = new InstanceOverride.Retention(0, 0, 0, 0);
        state.unusedOverrides(none, 0);
        state.unusedOverrides(none, 1).forEach(state::apply);
    }

    private static NamingState run(List<Object> commands) {
        NamingState state = new NamingState(10, true);
        commands.forEach(command -> apply(state, command));
        return state;
    }

    private static void apply(NamingState state, Object command) {
        switch (command) {
            case EphemeralCommand ephemeral -> state.apply(ephemeral);
            case PersistentCommand durable -> state.apply(durable);
            default -> throw new IllegalArgumentException(command.toString());
        }
    }

    private static Map<ServiceName, ServiceView> views(NamingState state) {
        Map<ServiceName, ServiceView> views = new TreeMap<>();
        for (int i = 0; i < 3; i++) {
            state.view(service(i)).ifPresent(view -> views.put(view.name(), view));
        }
        return views;
    }

    private static List<Object> durableViews(NamingState state) {
        List<Object> views = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            views.add(state.view(service(i)).flatMap(ServiceView::definition));
            views.add(
                    instances(state, service(i)).stream()
                            .filter(instance -> !instance.ephemeral())
                            .toList());
        }
        return views;
    }

    private static List<Instance> instances(NamingState state, ServiceName name) {
        return state.view(name).<List<Instance>>map(ServiceView::instances).orElse(List.of());
    }

    private static List<Object> commands(Random random) {
        List<Object> commands = new ArrayList<>();
        for (int at = 0; at < COMMANDS; at++) {
            commands.add(command(random, at));
        }
        return commands;
    }

    private static Object command(Random random, long at) {
        ServiceName service = service(random.nextInt(3));
        ClientId client = client(random.nextInt(3));
        return switch (random.nextInt(10)) {
            case 0, 1, 2 ->
                    new Register(service, client, some(random, service), random.nextBoolean(), at);
            case 3 -> new Deregister(service, client, at);
            case 4 -> new Renew(service, client, at);
            case 5 -> random.nextBoolean() ? new Disconnect(client, at) : new Sweep(at * 1_000);
            case 6 -> new Persist(service, persistent(random, service));
            case 7 -> new Unpersist(service, "10.0.0." + random.nextInt(4), 80);
            case 8 ->
                    random.nextBoolean()
                            ? new CreateService(service, ServiceDefinition.DEFAULT)
                            : new RemoveService(service);
            default ->
                    new OverrideInstances(
                            service,
                            List.of(persistent(random, service).address()),
                            new InstanceOverride(
                                    Optional.of(random.nextBoolean()),
                                    Optional.empty(),
                                    new TreeMap<>()));
        };
    }

    private static List<Instance> some(Random random, ServiceName service) {
        List<Instance> instances = new ArrayList<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            instances.add(Instance.at(service, "10.0.0." + random.nextInt(4), 80));
        }
        return instances;
    }

    private static Instance persistent(Random random, ServiceName service) {
        Instance at = Instance.at(service, "10.0.0." + random.nextInt(4), 80);
        return new Instance(
                at.ip(),
                at.port(),
                at.cluster(),
                1,
                random.nextBoolean(),
                true,
                false,
                new TreeMap<>(),
                at.id());
    }

    private static ServiceName service(int i) {
        return new ServiceName(Namespace.PUBLIC, "g", "s" + i);
    }

    private static ClientId client(int i) {
        return ClientId.connection("c" + i);
    }
}
