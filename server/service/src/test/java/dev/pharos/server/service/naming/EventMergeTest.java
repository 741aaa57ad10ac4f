package dev.pharos.server.service.naming;

import static dev.pharos.server.spi.naming.InstanceEvent.Kind.REGISTERED;
import static dev.pharos.server.spi.naming.InstanceEvent.Kind.REMOVED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.service.naming.ServiceHistoryService.Entry;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.naming.EventReason;
import dev.pharos.server.spi.naming.InstanceEvent;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class EventMergeTest {
    private static final EventReason REQUEST = new EventReason.Requested(Caller.NODE, "");
    private static final EventReason HEARD = new EventReason.Replicated(new NodeId("a"), false);
    private static final EventReason LATE = new EventReason.Replicated(new NodeId("a"), true);

    @Test
    void keepsTheOrderWhenAnotherClockIsALittleBehind() {
        assertThat(
                        EventMerge.of(
                                List.of(
                                        seen("a", 500, REGISTERED, REQUEST),
                                                seen("a", 600, REMOVED, HEARD),
                                        seen("b", 0, REGISTERED, HEARD),
                                                seen("b", 100, REMOVED, REQUEST))))
                .containsExactly(
                        seen("a", 0, REGISTERED, REQUEST), seen("b", 100, REMOVED, REQUEST));
    }

    @Test
    void doesNotRepeatWhatANodeLearnsLate() {
        List<Entry> known =
                List.of(
                        seen("a", 0, REGISTERED, REQUEST),
                        seen("a", 1, REMOVED, REQUEST),
                        seen("a", 2, REGISTERED, REQUEST));
        List<Entry> all = new ArrayList<>(known);
        all.add(seen("b", 3_600_000, REGISTERED, LATE));

        assertThat(EventMerge.of(all)).isEqualTo(known);
    }

    @Test
    void givesNoLaterReasonToAnEarlierEvent() {
        List<Entry> all =
                List.of(seen("a", 0, REMOVED, HEARD), seen("b", 60_000, REMOVED, REQUEST));

        assertThat(EventMerge.of(all)).isEqualTo(all);
    }

    @Test
    void keepsTheDifferentVerdictsOfAPartition() {
        List<Entry> all =
                List.of(
                        seen(
                                "a",
                                0,
                                REMOVED,
                                new EventReason.NodeOutOfReach(List.of(new NodeId("b")))),
                        seen("b", 1, REMOVED, new EventReason.ConnectionEnded("c1")));

        assertThat(EventMerge.of(all)).isEqualTo(all);
    }

    private static Entry seen(
            String node, long atMillis, InstanceEvent.Kind kind, EventReason reason) {
        return new Entry(
                new InstanceEvent(
                        atMillis, new Instance.Address("127.0.0.1", 80, "DEFAULT"), kind, reason),
                node);
    }
}
