package dev.pharos.core.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.law.Seeds;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.EphemeralCommand.Deregister;
import dev.pharos.core.naming.EphemeralCommand.Disconnect;
import dev.pharos.core.naming.EphemeralCommand.Register;
import dev.pharos.core.naming.EphemeralCommand.Sweep;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.state.NamingState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * A snapshot plus the writes since it, or since shortly before it, equals the next snapshot; {@code
 * -Dseed=} repeats a failure.
 */
final class EphemeralSnapshotLaws {
    private static final int COMMANDS = 60;
    private static final Comparator<ReplicatedEntry> BY_KEY =
            Comparator.comparing(ReplicatedEntry::key);

    @Test
    void addsWritesToTheSnapshotOfAStandaloneNode() {
        Seeds.each(random -> check(random, new ReplicatedNamingState(new NamingState(10, true))));
    }

    @Test
    void addsWritesToTheSnapshotOfAClusterNode() {
        Seeds.each(
                random -> {
                    ReplicatedNamingState state =
                            new ReplicatedNamingState(new NamingState(10, true));
                    state.joinCluster(new NodeIncarnation(new NodeId("n"), 1), 0);
                    check(random, state);
                });
    }

    /**
     * Entries with write ids, from a time when the node was in a cluster, can be removed by a write
     * without one.
     */
    @Test
    void removesClusterEntriesOnANodeThatIsStandaloneNow() {
        ReplicatedNamingState before = new ReplicatedNamingState(new NamingState(10, true));
        before.joinCluster(new NodeIncarnation(new NodeId("n"), 1), 0);
        before.apply(register(1, 1));
        before.apply(register(1, 2));
        ReplicatedNamingState alone = new ReplicatedNamingState(new NamingState(10, true));
        alone.restore(before.snapshot(0), 0);
        alone.apply(new Deregister(service(1), client(1), 1));

        EphemeralSnapshot after = before.snapshot(0).withWrites(alone.drain());

        assertThat(after.state().entries())
                .singleElement()
                .satisfies(left -> assertThat(left.key().client()).isEqualTo(client(2)));
    }

    /** The writes begin at some moment before the snapshot, and go on to the last one. */
    private static void check(Random random, ReplicatedNamingState state) {
        int kept = random.nextInt(COMMANDS);
        int taken = kept + random.nextInt(COMMANDS - kept);
        List<Delta> writes = new ArrayList<>();
        EphemeralSnapshot ephemeralSnapshot = EphemeralSnapshot.EMPTY;
        for (int i = 0; i < COMMANDS; i++) {
            if (i == kept) {
                state.drain();
            }
            state.apply(command(random, i));
            if (i >= kept) {
                writes.addAll(state.drain());
            }
            if (i == taken) {
                ephemeralSnapshot = state.snapshot(0);
            }
        }
        ReplicaState now = state.snapshot(0).state();
        ReplicaState after = ephemeralSnapshot.withWrites(writes).state();
        assertThat(after.entries().stream().sorted(BY_KEY))
                .containsExactlyElementsOf(now.entries().stream().sorted(BY_KEY).toList());
        assertThat(after.versions()).isEqualTo(now.versions());
    }

    private static EphemeralCommand command(Random random, int at) {
        return switch (random.nextInt(6)) {
            case 0 -> new Deregister(service(random.nextInt(3)), client(random.nextInt(4)), at);
            case 1 -> new Disconnect(client(random.nextInt(4)), at);
            case 2 -> new Sweep(at * 1_000L);
            default -> register(random.nextInt(3), random.nextInt(4));
        };
    }

    private static Register register(int service, int client) {
        List<Instance> instances = List.of(Instance.at(service(service), "10.0.0." + client, 80));
        return new Register(service(service), client(client), instances, client % 2 == 0, 0);
    }

    private static ServiceName service(int number) {
        return new ServiceName(Namespace.PUBLIC, "g", "s" + number);
    }

    private static ClientId client(int number) {
        return number % 2 == 0
                ? ClientId.address("10.0.0." + number, 80, true)
                : ClientId.connection("c" + number);
    }
}
