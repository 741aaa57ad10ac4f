package dev.pharos.core.replication;

import static dev.pharos.core.replication.ReplicatedNamingStateTest.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.contact.ConnectionEnd;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.EphemeralCommand.Deregister;
import dev.pharos.core.naming.EphemeralCommand.Disconnect;
import dev.pharos.core.naming.EphemeralCommand.Sweep;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.replication.LiveNodes.Presence;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client of node a is asked to move to node b. */
final class MoveTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final ClientId OLD = ClientId.connection("old");
    private static final ClientId NEW = ClientId.connection("new");

    private final SingleReplica a = new SingleReplica(A, 1);
    private final SingleReplica b = new SingleReplica(B, 1);

    @BeforeEach
    void register() {
        a.observe(B, 1, Presence.PRESENT, true);
        b.observe(A, 1, Presence.PRESENT, true);
        a.register(OLD, "x").sendWritesTo(b);
    }

    @Test
    void keepsInstancesForTenSeconds() {
        atA(new Disconnect(OLD, ConnectionEnd.MOVED, 0));
        atA(new Sweep(9_999));
        assertThat(a.ips()).isEqualTo(b.ips()).containsExactly("x");
        atA(new Sweep(10_000));
        assertThat(a.ips()).isEqualTo(b.ips()).isEmpty();
    }

    @Test
    void removesInstancesAtOnceIfTheClientWasNotAskedToMove() {
        atA(new Disconnect(OLD, ConnectionEnd.ORDERLY, 0));
        assertThat(a.ips()).isEqualTo(b.ips()).isEmpty();
    }

    @Test
    void letsAMovingClientDeregister() {
        atA(new Disconnect(OLD, ConnectionEnd.MOVED, 0));
        Instance.Address x = Instance.at(ORDERS, "x", 80).address();
        b.replicatedNamingState.apply(new Deregister(ORDERS, NEW, List.of(x), 1));
        b.sendWritesTo(a);
        assertThat(a.ips()).isEqualTo(b.ips()).isEmpty();
    }

    @Test
    void leavesNothingBehindIfTheClientRegistersBeforeItsOldConnectionEnds() {
        b.register(NEW, "x").sendWritesTo(a);
        atA(new Disconnect(OLD, ConnectionEnd.MOVED, 0));
        atA(new Sweep(1));
        assertThat(a.ips()).isEqualTo(b.ips()).containsExactly("x");
        b.replicatedNamingState.apply(new Disconnect(NEW, 2));
        b.sendWritesTo(a);
        assertThat(a.ips()).isEqualTo(b.ips()).isEmpty();
    }

    private void atA(EphemeralCommand command) {
        a.replicatedNamingState.apply(command);
        a.sendWritesTo(b);
    }
}
