package dev.pharos.server.cluster.query;

import static dev.pharos.server.spi.StageFailures.await;
import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.UnconfirmedInstance;
import dev.pharos.core.naming.UnconfirmedInstance.Reason;
import dev.pharos.server.cluster.raft.InProcessNetworks;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.naming.AddressFilter;
import dev.pharos.server.spi.naming.EventReason;
import dev.pharos.server.spi.naming.EventReason.Plain;
import dev.pharos.server.spi.naming.InstanceEvent;
import dev.pharos.server.spi.naming.InstanceEvent.Kind;
import dev.pharos.server.spi.naming.InstanceRecords;
import dev.pharos.server.spi.naming.UnconfirmedInstances;
import dev.pharos.server.spi.naming.UnconfirmedRemoval;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The queries about unconfirmed instances between two nodes. */
final class PeerInstanceRecordsTest {
    private static final NodeId PEER = new NodeId("peer");
    private static final ServiceName ORDERS = new ServiceName(Namespace.PUBLIC, "G", "orders");
    private static final Instance.Address ADDRESS = new Instance.Address("127.0.0.1", 1, "DEFAULT");
    private static final AddressFilter ANY = new AddressFilter("");
    private static final List<InstanceEvent> EVENTS =
            List.of(
                    event(Kind.UNCONFIRMED, new EventReason.ContactLost(Reason.CLIENTS_SILENT)),
                    event(Kind.CONFIRMED, Plain.CONTACT_BACK),
                    event(Kind.REMOVED, Plain.ENOUGH_CONFIRMED),
                    event(Kind.REMOVED, Plain.UNCONFIRMED_TOO_LONG),
                    event(Kind.REMOVED, Plain.REMOVED_BY_OPERATOR));

    private final ManualRuntime runtime = new ManualRuntime();
    private final InProcessNetworks links = new InProcessNetworks();
    private final PeerNetwork asking = links.network(new NodeId("asking"));
    private final Records records = new Records();

    PeerInstanceRecordsTest() {
        PeerInstanceRecords.open(runtime, links.network(PEER), records, records);
    }

    @AfterEach
    void close() {
        links.close();
    }

    @Test
    void sendsAllEvents() {
        var peer = new PeerInstanceRecords(runtime, asking, PEER);

        assertThat(await(peer.events(ORDERS))).isEqualTo(EVENTS);
        assertThat(await(peer.removals(ANY)).getFirst().event()).isEqualTo(EVENTS.getLast());
    }

    @Test
    void aRemovalFailsAtAnUnreachableNode() {
        var peers = new PeerUnconfirmed(asking);

        assertThat(await(peers.remove(PEER, Optional.of(ORDERS))))
                .isEqualTo(UnconfirmedRemoval.of(records.list()));
        assertThat(peers.remove(new NodeId("gone"), Optional.empty())).isCompletedExceptionally();
    }

    private static InstanceEvent event(Kind kind, EventReason reason) {
        return new InstanceEvent(0, ADDRESS, kind, reason);
    }

    private static final class Records implements InstanceRecords, UnconfirmedInstances {
        @Override
        public CompletionStage<List<InstanceEvent>> events(ServiceName service) {
            return completedStage(EVENTS);
        }

        @Override
        public CompletionStage<List<Removal>> removals(AddressFilter filter) {
            return completedStage(List.of(new Removal(ORDERS, EVENTS.getLast())));
        }

        @Override
        public CompletionStage<List<Contact>> contacts(
                ServiceName service, List<Instance.Address> addresses) {
            return completedStage(List.of());
        }

        @Override
        public List<UnconfirmedInstance> list() {
            return List.of(
                    new UnconfirmedInstance(
                            ORDERS, ADDRESS, Reason.CLIENTS_SILENT, 0, 1, Optional.empty()));
        }

        @Override
        public CompletionStage<List<UnconfirmedInstance>> remove(Optional<ServiceName> service) {
            return completedStage(service.equals(Optional.of(ORDERS)) ? list() : List.of());
        }
    }
}
