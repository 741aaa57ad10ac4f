package dev.pharos.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.spi.naming.EventReason;
import dev.pharos.server.spi.naming.InstanceEvent;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class EventLogTest {
    @Test
    void keepsTheLatestEventsOfAService() {
        EventLog log = new EventLog(Long.MAX_VALUE);
        log.add(service("quiet"), event(0));
        IntStream.range(0, 20_000).forEach(i -> log.add(service("busy"), event(i)));

        assertThat(log.of(service("busy")))
                .hasSize(500)
                .startsWith(event(19_500))
                .endsWith(event(19_999));
        assertThat(log.of(service("quiet"))).containsExactly(event(0));
    }

    @Test
    void dropsTheQuietestServicesWhenItIsFull() {
        EventLog log = new EventLog(100_000);
        for (int i = 0; i < 10_000; i++) {
            log.add(service("s" + i), event(i));
            if (i % 50 == 0 && i > 9_500) {
                log.add(service("s0"), event(i));
            }
        }

        assertThat(log.of(service("s0"))).hasSize(9);
        assertThat(log.of(service("s9999"))).hasSize(1);
        assertThat(
                        IntStream.range(0, 10_000)
                                .filter(i -> !log.of(service("s" + i)).isEmpty())
                                .count())
                .isBetween(100L, 125L);
    }

    private static ServiceName service(String name) {
        return new ServiceName(Namespace.PUBLIC, "g", name);
    }

    private static InstanceEvent event(long atMillis) {
        return new InstanceEvent(
                atMillis,
                new Instance.Address("127.0.0.1", 80, "DEFAULT"),
                InstanceEvent.Kind.HEALTHY,
                EventReason.Plain.HEARTBEAT);
    }
}
