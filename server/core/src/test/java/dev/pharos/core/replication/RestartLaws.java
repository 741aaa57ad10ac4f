package dev.pharos.core.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.law.Seeds;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.EphemeralCommand.Disconnect;
import dev.pharos.core.naming.EphemeralCommand.Register;
import dev.pharos.core.naming.EphemeralCommand.Renew;
import dev.pharos.core.naming.EphemeralCommand.Sweep;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.core.naming.state.NamingState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Restarts between random registrations; {@code -Dseed=} repeats a failure. */
final class RestartLaws {
    private static final long GRACE = 30_000;
    private static final int SERVICES = 3;
    private static final int CLIENTS = 5;

    /** Registrations of all clients at the restart, by service and client number. */
    private final TreeMap<ServiceName, TreeMap<Integer, Register>> all = new TreeMap<>();

    @Test
    void keepsAllListsCompleteDuringTheGracePeriod() {
        Seeds.each(
                random -> {
                    NamingState before = registered(random);
                    NamingState after = new NamingState(10, true);
                    new ReplicatedNamingState(after)
                            .restore(new ReplicatedNamingState(before).snapshot(0), 0);
                    var expected = addresses(before);
                    assertThat(addresses(after)).isEqualTo(expected);
                    List<EphemeralCommand> returning = returningClients(random, 1);
                    long at = 0;
                    for (EphemeralCommand command :
                            returning.subList(0, random.nextInt(returning.size()))) {
                        after.apply(command);
                        at = Math.min(GRACE - 1, at + random.nextInt(2_000));
                        after.apply(new Sweep(at));
                        assertThat(addresses(after)).isEqualTo(expected);
                    }
                });
    }

    @Test
    void leavesNoTraceOnceAllClientsAreBack() {
        Seeds.each(
                random -> {
                    NamingState uninterrupted = registered(random);
                    NamingState restarted = new NamingState(10, true);
                    new ReplicatedNamingState(restarted)
                            .restore(new ReplicatedNamingState(uninterrupted).snapshot(0), 0);
                    returningClients(random, 1).forEach(restarted::apply);
                    assertThat(addresses(restarted)).isEqualTo(addresses(uninterrupted));
                    restarted.apply(new Sweep(GRACE));
                    assertThat(addresses(restarted)).isEqualTo(addresses(uninterrupted));
                    assertThat(restarted.bytes()).isEqualTo(uninterrupted.bytes());
                    List<Integer> leaving = shuffled(random);
                    for (int client : leaving) {
                        uninterrupted.apply(new Disconnect(client(client, 0), GRACE));
                        restarted.apply(new Disconnect(client(client, 1), GRACE));
                        assertThat(addresses(restarted)).isEqualTo(addresses(uninterrupted));
                    }
                    assertThat(addresses(restarted)).isEmpty();
                });
    }

    @Test
    void survivesRepeatedRestarts() {
        Seeds.each(
                random -> {
                    NamingState now = registered(random);
                    var expected = addresses(now);
                    for (int restart = 1; restart <= 4; restart++) {
                        NamingState next = new NamingState(10, true);
                        new ReplicatedNamingState(next)
                                .restore(new ReplicatedNamingState(now).snapshot(0), 0);
                        List<EphemeralCommand> returning = returningClients(random, restart);
                        returning.subList(0, random.nextInt(returning.size())).forEach(next::apply);
                        next.apply(new Sweep(GRACE - 1));
                        assertThat(addresses(next)).isEqualTo(expected);
                        now = next;
                    }
                    returningClients(random, 4).forEach(now::apply);
                    now.apply(new Sweep(GRACE));
                    assertThat(addresses(now)).isEqualTo(expected);
                });
    }

    /**
     * Clients with even numbers send heartbeats for one address each; those with odd numbers are
     * connections with several instances.
     */
    private NamingState registered(Random random) {
        all.clear();
        NamingState state = new NamingState(10, true);
        for (int i = 0; i < 12; i++) {
            int client = random.nextInt(CLIENTS);
            ServiceName service =
                    new ServiceName(Namespace.PUBLIC, "g", "s" + random.nextInt(SERVICES));
            List<Instance> instances = new ArrayList<>();
            if (beats(client)) {
                instances.add(Instance.at(service, "10.0.0." + client, 80));
            } else {
                for (int k = random.nextInt(3); k >= 0; k--) {
                    instances.add(Instance.at(service, "10.0.0." + random.nextInt(6), 80));
                }
            }
            Register register =
                    new Register(service, client(client, 0), instances, beats(client), 0);
            state.apply(register);
            all.computeIfAbsent(service, _ -> new TreeMap<>()).put(client, register);
        }
        return state;
    }

    /**
     * Returns the commands with which all clients come back after the given restart, in any order.
     */
    private List<EphemeralCommand> returningClients(Random random, int restart) {
        List<EphemeralCommand> returning = new ArrayList<>();
        all.forEach(
                (service, clients) ->
                        clients.forEach(
                                (number, register) -> {
                                    ClientId client = client(number, restart);
                                    boolean beat = beats(number) && random.nextBoolean();
                                    returning.add(
                                            beat
                                                    ? new Renew(service, client, 0)
                                                    : new Register(
                                                            service,
                                                            client,
                                                            register.instances(),
                                                            register.sendsHeartbeats(),
                                                            0));
                                }));
        Collections.shuffle(returning, random);
        return returning;
    }

    private static List<Integer> shuffled(Random random) {
        List<Integer> numbers = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            numbers.add(i);
        }
        Collections.shuffle(numbers, random);
        return numbers;
    }

    private static boolean beats(int client) {
        return client % 2 == 0;
    }

    private static ClientId client(int number, int restart) {
        return beats(number)
                ? ClientId.address("10.0.0." + number, 80, true)
                : ClientId.connection("c" + number + "." + restart);
    }

    private static Map<ServiceName, Set<Instance.Address>> addresses(NamingState state) {
        Map<ServiceName, Set<Instance.Address>> instances = new TreeMap<>();
        for (int i = 0; i < SERVICES; i++) {
            ServiceName name = new ServiceName(Namespace.PUBLIC, "g", "s" + i);
            Set<Instance.Address> at = new TreeSet<>();
            state.view(name).<List<Instance>>map(ServiceView::instances).orElse(List.of()).stream()
                    .map(Instance::address)
                    .forEach(at::add);
            if (!at.isEmpty()) {
                instances.put(name, at);
            }
        }
        return instances;
    }
}
