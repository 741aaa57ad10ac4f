package dev.pharos.core.replication;

import static dev.pharos.core.replication.ReplicatedNamingStateTest.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.naming.EphemeralCommand.Deregister;
import dev.pharos.core.naming.EphemeralCommand.Disconnect;
import dev.pharos.core.naming.EphemeralCommand.Sweep;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.replication.LiveNodes.Presence;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Clients of the lost node a connect to b, while c receives b's writes. */
final class ReconnectTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId C = new NodeId("c");
    private static final ClientId OLD = ClientId.connection("old");
    private static final ClientId NEW = ClientId.connection("new");
    private static final ClientId NEXT = ClientId.connection("next");
    private static final Instance.Address X = Instance.at(ORDERS, "x", 80).address();

    private final SingleReplica b = new SingleReplica(B, 1);
    private final SingleReplica c = new SingleReplica(C, 1);

    @BeforeEach
    void loseNodeA() {
        SingleReplica a = new SingleReplica(A, 1).register(OLD, "x", "y");
        List<Delta> written = a.replicatedNamingState.drain();
        b.replicatedNamingState.applyInOrder(written, 0);
        c.replicatedNamingState.applyInOrder(written, 0);
        b.observe(A, 1, Presence.AWAY, false);
        c.observe(A, 1, Presence.AWAY, false);
        b.register(NEW, "x");
    }

    @Test
    void takesOverAddressesOfTheLostNode() {
        assertThat(b.ips()).containsExactly("x", "y");
        b.replicatedNamingState.apply(new Disconnect(NEW, 10_000));
        assertThat(b.ips()).as("the removed instance stays removed").containsExactly("y");
    }

    /** Clients 2.x may connect twice when their connection breaks. */
    @Test
    void keepsInstancesWhileAClientReconnectsTwice() {
        b.replicatedNamingState.apply(new Disconnect(NEW, 0));
        b.sendWritesTo(c);
        b.replicatedNamingState.apply(new Sweep(9_999));
        assertThat(b.ips()).isEqualTo(c.ips()).containsExactly("x", "y");
        c.register(NEXT, "x").sendWritesTo(b);
        b.replicatedNamingState.apply(new Sweep(10_000));
        b.sendWritesTo(c);
        assertThat(b.ips()).isEqualTo(c.ips()).containsExactly("x", "y");
        c.replicatedNamingState.apply(new Disconnect(NEXT, 20_000));
        c.sendWritesTo(b);
        assertThat(b.ips()).isEqualTo(c.ips()).containsExactly("y");
    }

    @Test
    void letsAReconnectingClientDeregisterAtAnyNode() {
        b.replicatedNamingState.apply(new Disconnect(NEW, 0));
        b.sendWritesTo(c);
        c.replicatedNamingState.apply(new Deregister(ORDERS, NEXT, List.of(X), 1));
        c.sendWritesTo(b);
        assertThat(b.ips()).isEqualTo(c.ips()).containsExactly("y");
    }

    @Test
    void removesAClientOnAllNodesIfItStaysAway() {
        b.replicatedNamingState.apply(new Disconnect(NEW, 0));
        b.observe(A, 1, Presence.PRESENT, false);
        b.observe(A, 1, Presence.AWAY, false);
        b.replicatedNamingState.apply(new Sweep(10_000));
        b.sendWritesTo(c);
        assertThat(b.ips()).isEqualTo(c.ips()).containsExactly("y");
        assertThat(b.replicatedNamingState.digest()).isEqualTo(c.replicatedNamingState.digest());
    }
}
