package dev.pharos.server.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.core.replication.Delta;
import dev.pharos.core.replication.EphemeralSnapshot;
import dev.pharos.core.replication.NodeIncarnation;
import dev.pharos.server.fixtures.StageAwait;
import dev.pharos.server.spi.naming.EphemeralState;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Contract test of {@code spi.EphemeralState}, as the naming state machine implements it. */
final class EphemeralStateContract {
    private static final int SOME = 50;
    private static final ServiceName SERVICE = StateFixture.name(1);
    private static final ClientId CLIENT = ClientId.connection("c1");

    private final PausableRuntime runtime = new PausableRuntime();
    private final StateFixture state = StateFixture.of(runtime);
    private final EphemeralState ephemeralState = state.stateMachines().naming().replica();

    @AfterEach
    void close() {
        runtime.close();
    }

    @Test
    void containsAnsweredRegistrationsButNoPersistentInstances() throws Exception {
        for (int i = 1; i <= SOME; i++) {
            register(ClientId.connection("c" + i), StateFixture.name(i), i);
        }
        state.persist(StateFixture.name(SOME + 1), 80);
        EphemeralSnapshot ephemeralSnapshot = StageAwait.answer(ephemeralState.ephemeralSnapshot());
        assertThat(ephemeralSnapshot.state().entries()).hasSize(SOME);
        register(CLIENT, SERVICE, 9_000);
        assertThat(ports(ephemeralSnapshot))
                .as("a snapshot does not change")
                .doesNotContain(9_000)
                .hasSize(SOME);
    }

    @Test
    void reportsEveryChangeAfterItIsInTheSnapshot() throws Exception {
        AtomicInteger received = new AtomicInteger();
        List<CompletionStage<EphemeralSnapshot>> seen = new ArrayList<>();
        EphemeralSnapshot begin = StageAwait.answer(ephemeralState.ephemeralSnapshot());
        List<Delta> written = new ArrayList<>();
        ephemeralState.onChange(
                writes -> {
                    received.incrementAndGet();
                    written.addAll(writes);
                    seen.add(ephemeralState.ephemeralSnapshot());
                });
        for (int port = 1; port <= SOME; port++) {
            register(CLIENT, SERVICE, port);
            assertThat(received).hasValue(port);
            assertThat(ports(StageAwait.answer(seen.getLast()))).containsExactly(port);
            assertThat(ports(begin.withWrites(written)))
                    .as("by applying the writes")
                    .containsExactly(port);
        }
        register(CLIENT, SERVICE, SOME);
        assertThat(received).as("nothing has changed").hasValue(SOME);
    }

    @Test
    void reportsTheWritesOfAnotherNodeForTheJournal() throws Exception {
        NamingReplica writer = state.stateMachines().naming().replica();
        NamingReplica peer = StateFixture.of(runtime).stateMachines().naming().replica();
        writer.joinCluster(new NodeIncarnation(new NodeId("a"), 1));
        peer.joinCluster(new NodeIncarnation(new NodeId("b"), 1));
        EphemeralSnapshot begin = StageAwait.answer(peer.ephemeralSnapshot());
        List<Delta> sent = new ArrayList<>();
        List<List<Delta>> journal = new ArrayList<>();
        writer.onWrites(sent::addAll);
        peer.onChange(journal::add);

        register(CLIENT, SERVICE, 80);
        register(CLIENT, SERVICE, 81);
        StageAwait.answer(peer.applyInOrder(sent));

        assertThat(journal).as("an empty batch would start a snapshot").containsExactly(sent);
        assertThat(ports(begin.withWrites(journal.getFirst()))).containsExactly(81);
    }

    @Test
    void keepsRestoredInstancesDuringTheGracePeriod() throws Exception {
        register(CLIENT, SERVICE, 80);
        ServiceView before = state.service(SERVICE).orElseThrow();
        StateFixture next = restarted();
        assertThat(next.service(SERVICE).orElseThrow().instances()).isEqualTo(before.instances());
        runtime.leap(StateFixture.GRACE.dividedBy(2));
        sweep(next);
        assertThat(next.ports(SERVICE)).containsExactly(80);
        runtime.leap(StateFixture.GRACE);
        sweep(next);
        assertThat(next.ports(SERVICE)).as("unconfirmed").containsExactly(80);
        runtime.leap(StateFixture.UNCONFIRMED_MAX);
        sweep(next);
        assertThat(next.ports(SERVICE)).isEmpty();
    }

    @Test
    void keepsInstancesWhoseClientsReconnect() throws Exception {
        register(CLIENT, SERVICE, 80);
        register(ClientId.connection("c2"), SERVICE, 81);
        StateFixture next = restarted();
        ClientId again = ClientId.connection("another id");
        next.register(again, SERVICE, 81, runtime.steadyMillis());
        assertThat(next.ports(SERVICE)).as("no duplicate").containsExactly(80, 81);
        runtime.leap(StateFixture.GRACE.plusSeconds(5));
        sweep(next);
        assertThat(next.ports(SERVICE)).as("in the additional third").containsExactly(80, 81);
        runtime.leap(StateFixture.GRACE.dividedBy(3));
        sweep(next);
        assertThat(next.ports(SERVICE)).as("no witness has answered").containsExactly(80, 81);
        runtime.leap(StateFixture.UNCONFIRMED_MAX);
        sweep(next);
        assertThat(next.ports(SERVICE)).containsExactly(81);
    }

    @Test
    void restoresEphemeralInstancesBesidePersistentOnes() throws Exception {
        register(CLIENT, SERVICE, 80);
        EphemeralSnapshot ephemeralSnapshot = StageAwait.answer(ephemeralState.ephemeralSnapshot());
        StateFixture next = StateFixture.of(runtime);
        next.persist(SERVICE, 90);
        StageAwait.answer(next.stateMachines().naming().replica().restore(ephemeralSnapshot));
        assertThat(next.ports(SERVICE)).containsExactly(80, 90);
    }

    @Test
    void refusesASnapshotWhenItsQueueIsFull() throws Exception {
        runtime.includeWriter(state.stateMachines().naming());
        runtime.hold();
        var _ =
                CompletableFuture.supplyAsync(
                        () -> state.stateMachines().naming().submit(registration(1)),
                        runtime.tasks());
        await().until(runtime::isHeld);
        List<CompletionStage<?>> taken = new ArrayList<>();
        for (int i = 0; i < StateFixture.MAILBOX_MAX; i++) {
            taken.add(state.stateMachines().naming().submit(registration(2)));
        }
        StageAwait.fails(ephemeralState.ephemeralSnapshot(), Fault.Busy.class);
        runtime.release();
        for (CompletionStage<?> each : taken) {
            StageAwait.answer(each);
        }
        assertThat(ports(StageAwait.answer(ephemeralState.ephemeralSnapshot()))).containsExactly(2);
    }

    private static EphemeralCommand registration(int port) {
        return new EphemeralCommand.Register(
                SERVICE, CLIENT, List.of(Instance.at(SERVICE, "10.0.0.2", port)), false, 0);
    }

    private void register(ClientId client, ServiceName service, int port) throws Exception {
        state.register(client, service, port, runtime.steadyMillis());
    }

    private StateFixture restarted() throws Exception {
        StateFixture next = StateFixture.of(runtime);
        EphemeralSnapshot ephemeralSnapshot = StageAwait.answer(ephemeralState.ephemeralSnapshot());
        StageAwait.answer(next.stateMachines().naming().replica().restore(ephemeralSnapshot));
        return next;
    }

    private void sweep(StateFixture fixture) throws Exception {
        StageAwait.answer(
                fixture.stateMachines()
                        .naming()
                        .submit(new EphemeralCommand.Sweep(runtime.steadyMillis())));
    }

    private static List<Integer> ports(EphemeralSnapshot ephemeralSnapshot) {
        return ephemeralSnapshot.state().entries().stream()
                .flatMap(entry -> entry.value().registration().instances().stream())
                .map(Instance::port)
                .toList();
    }
}
