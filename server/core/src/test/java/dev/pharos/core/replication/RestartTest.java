package dev.pharos.core.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.EphemeralCommand.Deregister;
import dev.pharos.core.naming.EphemeralCommand.Disconnect;
import dev.pharos.core.naming.EphemeralCommand.Register;
import dev.pharos.core.naming.EphemeralCommand.Renew;
import dev.pharos.core.naming.EphemeralCommand.Sweep;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.core.naming.state.NamingState;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Ephemeral instances after a restart from a snapshot. */
final class RestartTest {
    private static final ServiceName ORDERS = new ServiceName(Namespace.PUBLIC, "g", "orders");
    private static final ClientId OLD = ClientId.connection("old");
    private static final ClientId NEW = ClientId.connection("new");
    private static final ClientId BEATING = ClientId.address("10.0.0.9", 80, true);
    private static final long GRACE = 30_000;
    private static final long START = 1_000_000;

    private final NamingState before = new NamingState(60_000, true);
    private final NamingState after = new NamingState(60_000, true);

    @Test
    void showsRestoredInstances() {
        restart(published(OLD, "a", "b"), beating("10.0.0.9"));
        assertThat(ips()).containsExactly("10.0.0.9", "a", "b");
    }

    @Test
    void removesMissingClientsAfterTheGracePeriod() {
        restart(published(OLD, "a"));
        after.apply(new Sweep(START + GRACE - 1));
        assertThat(ips()).containsExactly("a");
        after.apply(new Sweep(START + GRACE));
        assertThat(ips()).isEmpty();
    }

    @Test
    void waitsLongerWhileClientsKeepReturning() {
        restart(published(OLD, "a", "b", "c"));

        after.apply(published(START + GRACE - 1_000, NEW, "a"));
        after.apply(published(START + GRACE + 500, ClientId.connection("late"), "b"));
        after.apply(new Sweep(START + GRACE + 2_499));
        assertThat(ips()).containsExactly("a", "b", "c");

        after.apply(new Sweep(START + GRACE + 2_500));
        assertThat(ips()).containsExactly("a", "b");
    }

    @Test
    void waitsNoLongerForAClientThatFlaps() {
        restart(published(OLD, "dead", "flapping"));

        for (long at = START; at < START + GRACE; at += 5_000) {
            ClientId connection = ClientId.connection("at" + at);
            after.apply(published(at, connection, "flapping"));
            after.apply(new Disconnect(connection, at + 1_000));
        }
        after.apply(new Sweep(START + GRACE));

        assertThat(ips()).containsExactly("flapping");
    }

    @Test
    void waitsNoLongerForClientsThatAreNew() {
        restart(published(OLD, "a"));

        after.apply(published(START + GRACE - 1, NEW, "b"));
        after.apply(new Sweep(START + GRACE));

        assertThat(ips()).containsExactly("b");
    }

    @Test
    void keepsClientsThatReturnOnANewConnection() {
        restart(published(OLD, "a"));
        after.apply(published(NEW, "a"));
        after.apply(new Sweep(START + GRACE));
        assertThat(ips()).containsExactly("a");
    }

    @Test
    void letsReturnedClientsDeregister() {
        restart(published(OLD, "a"));
        after.apply(published(NEW, "a"));
        after.apply(new Deregister(ORDERS, NEW, START));
        assertThat(ips()).isEmpty();
    }

    @Test
    void keepsMissingInstancesOfAReturnedClientForTheGracePeriod() {
        restart(published(OLD, "a", "b"));
        after.apply(published(NEW, "a"));
        assertThat(ips()).containsExactly("a", "b");
        after.apply(new Disconnect(NEW, 10_000));
        assertThat(ips()).containsExactly("b");
        after.apply(new Sweep(START + GRACE));
        assertThat(ips()).isEmpty();
    }

    /** Clients 2.x may connect twice when their connection breaks. */
    @Test
    void keepsInstancesOfAClientThatReconnectsTwice() {
        restart(published(OLD, "a"));
        after.apply(published(START + GRACE - 1, NEW, "a"));
        after.apply(new Disconnect(NEW, START + GRACE));
        after.apply(new Sweep(START + GRACE + 9_999));
        assertThat(ips()).containsExactly("a");
        ClientId again = ClientId.connection("again");
        after.apply(published(again, "a"));
        after.apply(new Sweep(START + GRACE + 10_000));
        assertThat(ips()).containsExactly("a");
        after.apply(new Deregister(ORDERS, again, START + GRACE + 10_000));
        assertThat(ips()).isEmpty();
    }

    @Test
    void removesAReturnedClientShortlyAfterItDisconnects() {
        restart(published(OLD, "a"));
        after.apply(published(START, NEW, "a"));
        after.apply(new Disconnect(NEW, START + 1));
        after.apply(new Sweep(START + 10_001));
        assertThat(ips()).isEmpty();
    }

    @Test
    void letsANewConnectionDeregisterInstancesOfTheOldOne() {
        restart(published(OLD, "a", "b"));
        Instance.Address left = Instance.at(ORDERS, "a", 80).address();
        after.apply(new Deregister(ORDERS, NEW, List.of(left), START));
        assertThat(ips()).containsExactly("b");
    }

    @Test
    void refusesToDeregisterConfirmedInstancesOfOthers() {
        restart(published(OLD, "a"));
        after.apply(published(NEW, "a"));
        Instance.Address left = Instance.at(ORDERS, "a", 80).address();
        after.apply(new Deregister(ORDERS, ClientId.connection("x"), List.of(left), START));
        assertThat(ips()).containsExactly("a");
    }

    @Test
    void restartsTheHeartbeatTimeout() {
        restart(beating("10.0.0.9"));
        assertThat(after.apply(new Renew(ORDERS, BEATING, START + 10_000))).isEqualTo(Outcome.DONE);
        after.apply(new Sweep(START + 40_000));
        assertThat(ips()).containsExactly("10.0.0.9");
        after.apply(new Sweep(START + 40_001));
        assertThat(ips()).isEmpty();
    }

    @Test
    void keepsShortLivedAddressesForTheGracePeriod() {
        Instance fast =
                Instance.at(ORDERS, "10.0.0.9", 80)
                        .withMetadata(
                                Map.of(
                                        "preserved.heart.beat.timeout", "1000",
                                        "preserved.ip.delete.timeout", "2000"));
        restart(new Register(ORDERS, BEATING, List.of(fast), true, 0));
        after.apply(new Sweep(START + GRACE - 1));
        assertThat(instances()).singleElement().matches(instance -> !instance.healthy());
        after.apply(new Sweep(START + GRACE));
        assertThat(instances()).isEmpty();
    }

    @Test
    void keepsTheLongTimeoutOfAnAddress() {
        Instance slow =
                Instance.at(ORDERS, "10.0.0.9", 80)
                        .withMetadata(Map.of("preserved.ip.delete.timeout", "600000"));
        restart(new Register(ORDERS, BEATING, List.of(slow), true, 0));
        after.apply(new Sweep(START + GRACE));
        assertThat(instances()).hasSize(1);
        after.apply(new Sweep(START + 600_001));
        assertThat(instances()).isEmpty();
    }

    @Test
    void letsAnAddressDeregisterItself() {
        restart(beating("10.0.0.9"));
        after.apply(new Deregister(ORDERS, BEATING, START));
        assertThat(ips()).isEmpty();
    }

    @Test
    void restoresHealth() {
        before.apply(beating("10.0.0.9"));
        before.apply(new Sweep(20_000));
        new ReplicatedNamingState(after)
                .restore(new ReplicatedNamingState(before).snapshot(0), START);
        assertThat(instances()).singleElement().matches(instance -> !instance.healthy());
        after.apply(new Renew(ORDERS, BEATING, START));
        assertThat(instances()).singleElement().matches(Instance::healthy);
    }

    @Test
    void restoresTheOrderOfRegistrations() {
        Instance heavy = Instance.at(ORDERS, "a", 80).withWeight(2);
        ClientId other = ClientId.connection("a client before it in order");
        restart(
                published(OLD, "a"),
                new Register(ORDERS, other, List.of(heavy), false, 0),
                published(ClientId.connection("z"), "b"));
        assertThat(instances()).contains(heavy);
    }

    @Test
    void announcesRestoredInstancesAndSavesThemAgain() {
        restart(published(OLD, "a"), beating("10.0.0.9"));
        assertThat(after.drainChanged()).containsExactly(ORDERS);
        assertThat(after.registrations()).isEqualTo(before.registrations());
        assertThat(after.bytes()).isEqualTo(before.bytes());
    }

    private void restart(Register... registered) {
        Stream.of(registered).forEach(before::apply);
        new ReplicatedNamingState(after)
                .restore(new ReplicatedNamingState(before).snapshot(0), START);
    }

    private static Register published(ClientId connection, String... ips) {
        return published(0, connection, ips);
    }

    private static Register published(long atMillis, ClientId connection, String... ips) {
        return new Register(
                ORDERS,
                connection,
                Stream.of(ips).map(ip -> Instance.at(ORDERS, ip, 80)).toList(),
                false,
                atMillis);
    }

    private static Register beating(String ip) {
        return new Register(
                ORDERS,
                ClientId.address(ip, 80, true),
                List.of(Instance.at(ORDERS, ip, 80)),
                true,
                0);
    }

    private List<String> ips() {
        return instances().stream().map(Instance::ip).sorted().toList();
    }

    private List<Instance> instances() {
        return after.view(ORDERS).<List<Instance>>map(ServiceView::instances).orElse(List.of());
    }
}
