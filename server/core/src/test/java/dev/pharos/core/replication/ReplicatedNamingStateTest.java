package dev.pharos.core.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.EphemeralCommand.Deregister;
import dev.pharos.core.naming.EphemeralCommand.Disconnect;
import dev.pharos.core.naming.EphemeralCommand.Register;
import dev.pharos.core.naming.EphemeralCommand.Renew;
import dev.pharos.core.naming.EphemeralCommand.Sweep;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.state.NamingState;
import dev.pharos.core.replication.LiveNodes.Presence;
import dev.pharos.core.replication.ReplicatedNamingState.AppliedCommand;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Two nodes, a and b, that exchange writes when the test says so. */
final class ReplicatedNamingStateTest {
    static final ServiceName ORDERS = new ServiceName(Namespace.PUBLIC, "g", "orders");
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final ClientId ONE = ClientId.connection("one");
    private static final ClientId TWO = ClientId.connection("two");
    static final long GRACE = 30_000;

    private final SingleReplica a = new SingleReplica(A, 1);
    private final SingleReplica b = new SingleReplica(B, 1);

    @Test
    void replicatesRegistrationsAndRemovals() {
        a.register(ONE, "x").register(address("y"), "y");
        a.sendWritesTo(b);
        assertThat(b.ips()).containsExactly("x", "y");
        a.replicatedNamingState.apply(new Disconnect(ONE, 0));
        a.replicatedNamingState.apply(new Deregister(ORDERS, address("y"), 0));
        a.sendWritesTo(b);
        assertThat(b.ips()).isEmpty();
        assertThat(b.replicatedNamingState.digest()).isEqualTo(a.replicatedNamingState.digest());
    }

    @Test
    void writesNothingWhenAConnectionRepeatsItsRegistration() {
        a.register(ONE, "x").sendWritesTo(b);

        assertThat(a.register(ONE, "x").replicatedNamingState.drain()).isEmpty();
        assertThat(a.register(ONE, "y").replicatedNamingState.drain()).hasSize(1);
    }

    @Test
    void letsARepeatedRegistrationWinOverAnotherClientAtItsAddress() {
        connectBoth();
        a.register(ONE, "x").sendWritesTo(b);
        Instance heavy = Instance.at(ORDERS, "x", 80).withWeight(2);
        b.replicatedNamingState.apply(new Register(ORDERS, TWO, List.of(heavy), false, 0));
        b.sendWritesTo(a);

        a.register(ONE, "x").sendWritesTo(b);

        assertThat(b.instances())
                .isEqualTo(a.instances())
                .containsExactly(Instance.at(ORDERS, "x", 80));
    }

    @Test
    void keepsAClientThatHasRegisteredAgain() {
        ClientId client = address("y");
        Deregister goes = new Deregister(ORDERS, client, 0);
        b.register(client, "y");
        b.sendWritesTo(a);
        Optional<WriteId> known =
                a.replicatedNamingState.findRegistration(new RegistrationKey(ORDERS, client));
        b.replicatedNamingState.apply(goes);
        b.register(client, "y");
        b.sendWritesTo(a);
        a.replicatedNamingState.deregister(goes, known);
        assertThat(a.ips()).containsExactly("y");
    }

    @Test
    void withdrawsARegistrationThatThePeerHasNotSeen() {
        ClientId client = address("y");
        a.register(client, "y");
        a.replicatedNamingState.deregister(
                new Deregister(ORDERS, client, 0),
                a.replicatedNamingState.findRegistration(new RegistrationKey(ORDERS, client)));
        assertThat(a.ips()).isEmpty();
    }

    @Test
    void refusesWritesAfterAGap() {
        a.register(ONE, "x");
        a.replicatedNamingState.drain();
        a.register(TWO, "y");
        assertThat(b.replicatedNamingState.applyInOrder(a.replicatedNamingState.drain(), 0))
                .isFalse();
        assertThat(b.ips()).isEmpty();
        b.merge(a, 0);
        assertThat(b.ips()).containsExactly("x", "y");
    }

    /** Writes of different nodes may arrive in any order. */
    @Test
    void acceptsARemovalBeforeItsRegistration() {
        SingleReplica c = new SingleReplica(new NodeId("c"), 1);
        a.register(ONE, "x");
        List<Delta> registration = a.replicatedNamingState.drain();
        b.replicatedNamingState.applyInOrder(registration, 0);
        b.replicatedNamingState.apply(new Deregister(ORDERS, ONE, 0));
        b.sendWritesTo(c);
        c.replicatedNamingState.applyInOrder(registration, 0);
        assertThat(c.ips()).isEmpty();
    }

    @Test
    void showsTheLatestRegistrationOfAnAddressOnAllNodes() {
        connectBoth();
        a.register(ONE, "x");
        a.sendWritesTo(b);
        Instance heavy = Instance.at(ORDERS, "x", 80).withWeight(2);
        b.replicatedNamingState.apply(new Register(ORDERS, TWO, List.of(heavy), false, 0));
        b.sendWritesTo(a);
        assertThat(a.instances()).containsExactly(heavy);
        assertThat(b.instances()).containsExactly(heavy);
        b.replicatedNamingState.apply(new Disconnect(TWO, 0));
        b.sendWritesTo(a);
        assertThat(a.instances()).isEqualTo(b.instances()).doesNotContain(heavy).hasSize(1);
    }

    @Test
    void hidesClientsOfAnUnreachableNodeUntilItReturns() {
        a.register(ONE, "x");
        a.sendWritesTo(b);
        b.observe(A, 1, Presence.AWAY, false);
        assertThat(b.ips()).containsExactly("x");
        b.observe(A, 1, Presence.HIDDEN, false);
        assertThat(b.ips()).isEmpty();
        b.observe(A, 1, Presence.PRESENT, true);
        assertThat(b.ips()).containsExactly("x");
        assertThat(b.replicatedNamingState.drain()).as("no write for peers").isEmpty();
        b.observe(A, 1, Presence.HIDDEN, false);
        b.observe(A, 2, Presence.PRESENT, true);
        assertThat(b.ips()).as("after a restart of a").isEmpty();
        b.observe(A, 2, Presence.LOST, true);
        assertThat(b.replicatedNamingState.digest().hash()).isZero();
    }

    /** A third node receives writes of the new incarnation, which this node does not reach. */
    @Test
    void keepsClientsHiddenWhenTheirNodeRestartsOutOfReach() {
        a.register(ONE, "x");
        a.sendWritesTo(b);
        b.observe(A, 1, Presence.HIDDEN, false);
        b.replicatedNamingState.applyInOrder(
                new SingleReplica(A, 2).register(TWO, "y").replicatedNamingState.drain(), 0);
        b.observe(A, 2, Presence.AWAY, false);
        assertThat(b.ips()).containsExactly("y");
    }

    @Test
    void keepsConnectedClientsThatAnotherNodeRemoved() {
        a.register(ONE, "x");
        a.sendWritesTo(b);
        b.observe(A, 1, Presence.AWAY, false);
        b.register(TWO, "x").replicatedNamingState.apply(new Disconnect(TWO, 10_000));
        a.merge(b, 0);
        assertThat(a.ips()).containsExactly("x");
        b.merge(a, 0);
        assertThat(b.ips()).containsExactly("x");
        a.replicatedNamingState.apply(new Disconnect(ONE, 0));
        b.merge(a, 0);
        assertThat(b.ips()).isEmpty();
    }

    @Test
    void restoresClientsAfterARestartAndRemovesThoseThatStayAway() {
        a.register(ONE, "x").register(TWO, "y");
        a.sendWritesTo(b);
        SingleReplica again = new SingleReplica(A, 1);
        again.replicatedNamingState.restore(a.replicatedNamingState.snapshot(0), 0);
        assertThat(again.replicatedNamingState.incarnation().boot())
                .as("a new incarnation")
                .isGreaterThan(1);
        assertThat(again.ips()).containsExactly("x", "y");
        again.register(ClientId.connection("three"), "x");
        again.replicatedNamingState.apply(new Sweep(GRACE));
        assertThat(again.ips()).containsExactly("x");
        again.sendWritesTo(b);
        assertThat(b.ips()).containsExactly("x");
    }

    /** The other nodes know the lost changes, including those of an incarnation that has ended. */
    @Test
    void correctsAnOutdatedSnapshotByMerging() {
        a.register(ONE, "x");
        EphemeralSnapshot old = a.replicatedNamingState.snapshot(0);
        a.replicatedNamingState.apply(new Disconnect(ONE, 0));
        a.register(TWO, "y");
        a.sendWritesTo(b);
        SingleReplica again = new SingleReplica(A, 5);
        again.replicatedNamingState.restore(old, 0);
        assertThat(again.ips()).containsExactly("x");
        again.merge(b, 0);
        assertThat(again.ips()).containsExactly("y");
        again.replicatedNamingState.apply(new Sweep(GRACE));
        again.sendWritesTo(b);
        assertThat(b.ips()).isEmpty();
    }

    @Test
    void writesWithLaterTimestampsAfterARestart() {
        ClientId client = address("x");
        EphemeralSnapshot old = a.register(client, "x").replicatedNamingState.snapshot(0);
        for (int i = 0; i < 10; i++) {
            a.register(client, "x");
        }
        a.sendWritesTo(b);
        SingleReplica again = new SingleReplica(A, 5);
        again.replicatedNamingState.restore(old, 0);
        Instance heavy = Instance.at(ORDERS, "x", 80).withWeight(2);
        again.replicatedNamingState.apply(new Register(ORDERS, client, List.of(heavy), true, 0));
        again.sendWritesTo(b);
        assertThat(b.instances()).containsExactly(heavy);
    }

    /** Covers entries of an old snapshot, and writes under the number of an ended incarnation. */
    @Test
    void neverBringsBackEntriesOfCompactedRuns() {
        a.register(ONE, "x");
        a.sendWritesTo(b);
        EphemeralSnapshot old = a.replicatedNamingState.snapshot(0);
        a.replicatedNamingState.apply(new Disconnect(ONE, 0));
        a.sendWritesTo(b);
        b.replicatedNamingState.applyInOrder(
                new SingleReplica(A, 5).register(TWO, "y").replicatedNamingState.drain(), 0);
        b.replicatedNamingState.compactVersions(Set.of(A, B), List.of());
        assertThat(
                        b.replicatedNamingState
                                .digest()
                                .versions()
                                .covers(new WriteId(new NodeIncarnation(A, 4), 9)))
                .isTrue();
        SingleReplica again = new SingleReplica(A, 2);
        again.replicatedNamingState.restore(old, 0);
        again.register(address("z"), "z").replicatedNamingState.drain();
        again.merge(b, 0);
        assertThat(again.ips()).containsExactly("y", "z");
        b.merge(again, 0);
        assertThat(b.ips()).containsExactly("y", "z");
    }

    /** The incarnation was compacted because its node was believed to have left. */
    @Test
    void startsANewRunWhenTheCurrentOneWasCompacted() {
        a.register(ONE, "x");
        a.sendWritesTo(b);
        b.replicatedNamingState.compactVersions(Set.of(B), List.of());
        a.register(TWO, "y").replicatedNamingState.drain();
        a.merge(b, 0);
        assertThat(a.replicatedNamingState.incarnation().boot()).isGreaterThan(1);
        a.sendWritesTo(b);
        assertThat(b.ips()).containsExactly("x", "y");
    }

    /** Happens when the data folder was lost or restored from an old copy. */
    @Test
    void startsANewRunWhenPeersKnowALaterOne() {
        b.replicatedNamingState.applyInOrder(
                new SingleReplica(A, 5).register(ONE, "x").replicatedNamingState.drain(), 0);
        SingleReplica again =
                new SingleReplica(A, 3).register(TWO, "y").register(address("z"), "z");
        again.replicatedNamingState.drain();
        again.merge(b, 0);
        assertThat(again.replicatedNamingState.incarnation().boot()).isGreaterThan(5);
        again.sendWritesTo(b);
        assertThat(b.ips()).containsExactly("x", "y", "z");
        again.replicatedNamingState.apply(new Disconnect(TWO, 0));
        again.replicatedNamingState.apply(new Deregister(ORDERS, address("z"), 0));
        again.sendWritesTo(b);
        assertThat(b.ips()).containsExactly("x");
        assertThat(b.replicatedNamingState.digest().hash())
                .isEqualTo(again.replicatedNamingState.digest().hash());
    }

    @Test
    void adoptsRegistrationsOfItsStandaloneTime() {
        NamingState alone = new NamingState(60_000, true);
        ReplicatedNamingState state = new ReplicatedNamingState(alone);
        state.apply(new Register(ORDERS, ONE, List.of(Instance.at(ORDERS, "x", 80)), false, 0));
        a.replicatedNamingState.restore(state.snapshot(0), 0);
        a.sendWritesTo(b);
        assertThat(b.ips()).containsExactly("x");
        a.replicatedNamingState.apply(new Sweep(GRACE));
        a.sendWritesTo(b);
        assertThat(b.ips()).isEmpty();
    }

    @Test
    void expiresAddressesOnTheirOwnerOnly() {
        connectBoth();
        ClientId client = ownedBy(A);
        a.register(client, "x");
        a.sendWritesTo(b);
        b.replicatedNamingState.apply(new Sweep(40_000));
        assertThat(b.ips()).containsExactly("x");
        a.replicatedNamingState.apply(new Sweep(40_000));
        assertThat(a.ips()).isEmpty();
        a.sendWritesTo(b);
        assertThat(b.ips()).isEmpty();
    }

    @Test
    void restartsTheTimeoutWhenOwnershipMoves() {
        connectBoth();
        ClientId client = ownedBy(A);
        a.register(client, "x");
        a.sendWritesTo(b);
        b.observe(new LiveNodes(new TreeMap<>(), List.of(B), false, 0), 29_000);
        b.replicatedNamingState.apply(new Sweep(40_000));
        assertThat(b.instances()).singleElement().matches(Instance::healthy);
        b.replicatedNamingState.apply(new Sweep(60_000));
        assertThat(b.ips()).isEmpty();
    }

    /** Each node receives heartbeats of some clients while the nodes are disconnected. */
    @Test
    void keepsAddressesWithHeartbeatsAtAnotherNode() {
        connectBoth();
        ClientId client = address("x");
        a.register(client, "x");
        a.sendWritesTo(b);
        a.observe(B, 1, Presence.AWAY, false);
        b.observe(A, 1, Presence.AWAY, false);
        a.replicatedNamingState.apply(new Sweep(40_000));
        assertThat(a.ips()).isEmpty();
        b.replicatedNamingState.apply(new Renew(ORDERS, client, 39_000));
        b.merge(a, 40_000);
        assertThat(b.instances()).singleElement().matches(Instance::healthy);
        a.merge(b, 40_000);
        assertThat(a.instances()).singleElement().matches(Instance::healthy);
    }

    @Test
    void ignoresHeartbeatsFromBeforeADeregistration() {
        connectBoth();
        ClientId client = address("x");
        a.register(client, "x");
        a.sendWritesTo(b);
        b.replicatedNamingState.apply(new Renew(ORDERS, client, 39_000));
        a.replicatedNamingState.apply(new Deregister(ORDERS, client, 39_500));
        b.merge(a, 40_000);
        assertThat(b.ips()).isEmpty();
    }

    @Test
    void removesAddressesWithoutHeartbeatsAtAnyNode() {
        connectBoth();
        ClientId client = ownedBy(A);
        a.register(client, "x");
        a.observe(B, 1, Presence.AWAY, false);
        a.replicatedNamingState.apply(new Sweep(40_000));
        assertThat(a.replicatedNamingState.digest().hash())
                .as("still stored, but hidden")
                .isNotZero();
        a.observe(B, 1, Presence.PRESENT, true);
        a.replicatedNamingState.apply(new Sweep(9_000));
        assertThat(a.replicatedNamingState.digest().hash()).isNotZero();
        a.replicatedNamingState.apply(new Sweep(40_000));
        assertThat(a.replicatedNamingState.digest().hash()).isZero();
    }

    /** One connection may stay broken for good while a third node reaches both ends. */
    @Test
    void forgetsSilentAddressesAfterAnHourWithoutFullReach() {
        a.observe(B, 1, Presence.AWAY, false);
        a.register(address("x"), "x");
        a.replicatedNamingState.apply(new Sweep(40_000));
        a.replicatedNamingState.apply(new Sweep(3_600_000));
        assertThat(a.replicatedNamingState.digest().hash())
                .as("still stored, but hidden")
                .isNotZero();
        a.replicatedNamingState.apply(new Sweep(3_700_000));
        assertThat(a.replicatedNamingState.digest().hash()).isZero();
    }

    /** It was cut off from all nodes for hours, so it cannot know which addresses are silent. */
    @Test
    void keepsSilentAddressesWhileCutOffFromAllNodes() {
        connectBoth();
        ClientId client = address("x");
        a.register(client, "x");
        a.sendWritesTo(b);
        b.observe(A, 1, Presence.HIDDEN, false);
        b.replicatedNamingState.apply(new Sweep(40_000));
        b.replicatedNamingState.apply(new Sweep(10_000_000));
        b.observe(A, 1, Presence.AWAY, false, 10_000_000);
        b.replicatedNamingState.apply(new Sweep(10_000_001));
        a.replicatedNamingState.apply(new Renew(ORDERS, client, 9_999_000));
        a.merge(b, 10_000_000);
        assertThat(a.ips()).containsExactly("x");
    }

    /** Returns an address whose owner a last heard it 29 s before the nodes reconnected. */
    private ClientId silentUntilReconnected() {
        connectBoth();
        ClientId client = ownedBy(A);
        a.register(client, "x");
        a.sendWritesTo(b);
        a.observe(B, 1, Presence.AWAY, false);
        a.observe(B, 1, Presence.PRESENT, true, 29_000);
        return client;
    }

    /** Heartbeats received by the other node arrive only after the reconnection. */
    @Test
    void waitsForHeartbeatsFromPeersAfterReconnecting() {
        ClientId client = silentUntilReconnected();
        a.replicatedNamingState.apply(new Sweep(31_000));
        assertThat(a.ips()).containsExactly("x");
        a.replicatedNamingState.apply(new Renew(ORDERS, client, 38_000));
        a.replicatedNamingState.apply(new Sweep(39_500));
        assertThat(a.instances()).singleElement().matches(Instance::healthy);
    }

    @Test
    void removesSilentAddressesSoonAfterReconnecting() {
        var _ = silentUntilReconnected();
        a.replicatedNamingState.apply(new Sweep(39_000));
        assertThat(a.ips()).isEmpty();
        a.sendWritesTo(b);
        assertThat(b.ips()).isEmpty();
        assertThat(b.replicatedNamingState.digest().hash()).as("not stored either").isZero();
    }

    /** The order of the two cannot be known. When the client registers once more, that is later. */
    @Test
    void ordersARepeatedRegistrationAfterAnEarlierRemoval() {
        ClientId client = address("x");
        a.state.ephemeral().skipOrders(1_000);
        a.register(client, "x");
        a.replicatedNamingState.apply(new Deregister(ORDERS, client, 0));
        b.register(client, "x");
        a.merge(b, 0);
        b.merge(a, 0);
        assertThat(b.ips()).isEmpty();
        b.replicatedNamingState.drain();
        b.register(client, "x");
        b.sendWritesTo(a);
        assertThat(a.ips()).containsExactly("x");
    }

    @Test
    void ordersRegistrationsAfterARemovalSeenWithoutItsRegistration() {
        ClientId client = address("x");
        a.state.ephemeral().skipOrders(1_000);
        a.register(client, "x");
        a.replicatedNamingState.apply(new Deregister(ORDERS, client, 0));
        List<Delta> both = a.replicatedNamingState.drain();
        b.replicatedNamingState.applyOutOfOrder(both.subList(1, 2), 0);
        b.register(client, "x");
        b.sendWritesTo(a);
        assertThat(a.ips()).containsExactly("x");
    }

    @Test
    void returnsTheWritesOfAForwardedCommand() {
        AppliedCommand appliedCommand =
                a.replicatedNamingState.applyForwarded(
                        new Register(
                                ORDERS,
                                address("x"),
                                List.of(Instance.at(ORDERS, "x", 80)),
                                true,
                                0));
        b.replicatedNamingState.applyOutOfOrder(appliedCommand.writes(), 0);
        assertThat(b.ips()).containsExactly("x");
        a.sendWritesTo(b);
        assertThat(b.replicatedNamingState.digest()).isEqualTo(a.replicatedNamingState.digest());
    }

    private void connectBoth() {
        a.observe(B, 1, Presence.PRESENT, true);
        b.observe(A, 1, Presence.PRESENT, true);
    }

    private static ClientId address(String ip) {
        return ClientId.address(ip, 80, true);
    }

    /** Returns an address that the node owns. */
    private static ClientId ownedBy(NodeId node) {
        RendezvousHash both = new RendezvousHash(List.of(A, B));
        Optional<ClientId> found = Optional.empty();
        for (int i = 0; found.isEmpty(); i++) {
            found = Optional.of(address("10.0.0." + i)).filter(c -> both.of(c).equals(node));
        }
        return found.get();
    }
}
