package dev.pharos.server.service.overview;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.PersistentCommand;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class InstanceLossesTest {
    private static final ServiceName ORDERS = new ServiceName(Namespace.PUBLIC, "G", "orders");
    private static final ServiceName USERS = new ServiceName(Namespace.PUBLIC, "G", "users");
    private final InstanceLosses losses = new InstanceLosses();

    @Test
    void listsADeletedServiceFirst() {
        losses.record(Map.of(ORDERS, 10L, USERS, 2L), 5);
        losses.record(Map.of(ORDERS, 6L), 6);
        assertThat(losses.all())
                .containsExactly(
                        new InstanceLosses.Loss(USERS, 2, 5, 0),
                        new InstanceLosses.Loss(ORDERS, 10, 5, 6));
    }

    @Test
    void aDeliberateDeletionIsNoLoss() {
        losses.record(Map.of(ORDERS, 1L, USERS, 2L), 5);
        losses.observe(new PersistentCommand.RemoveService(ORDERS));
        losses.record(Map.of(), 6);
        assertThat(losses.all()).extracting(InstanceLosses.Loss::service).containsExactly(USERS);
    }

    @Test
    void theDeletionOfOneInstanceHidesNoOtherLoss() {
        losses.record(Map.of(ORDERS, 5L), 5);
        losses.observe(new PersistentCommand.Unpersist(ORDERS, "127.0.0.1", 1));
        losses.record(Map.of(ORDERS, 2L), 6);
        assertThat(losses.all()).containsExactly(new InstanceLosses.Loss(ORDERS, 4, 5, 2));
    }

    @Test
    void forgetsALossAfterARecoveryOrAfterAnHour() {
        losses.record(Map.of(ORDERS, 2L, USERS, 2L), 0);
        losses.record(Map.of(ORDERS, 1L, USERS, 1L), 1);
        losses.record(Map.of(ORDERS, 2L, USERS, 1L), 3_600_000);
        assertThat(losses.all()).extracting(InstanceLosses.Loss::service).containsExactly(USERS);
        losses.record(Map.of(ORDERS, 2L, USERS, 1L), 3_600_001);
        assertThat(losses.all()).isEmpty();
    }

    @Test
    void keepsAnOutageWhenAnOlderPeakExpires() {
        losses.record(Map.of(ORDERS, 10L), 0);
        losses.record(Map.of(ORDERS, 9L), 3_500_000);
        losses.record(Map.of(ORDERS, 0L), 3_700_000);
        assertThat(losses.all()).containsExactly(new InstanceLosses.Loss(ORDERS, 9, 3_500_000, 0));
    }
}
