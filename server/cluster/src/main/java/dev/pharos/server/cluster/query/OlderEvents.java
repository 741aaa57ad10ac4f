package dev.pharos.server.cluster.query;

import dev.pharos.server.spi.naming.EventReason;
import dev.pharos.server.spi.naming.EventReason.Plain;
import dev.pharos.server.spi.naming.InstanceEvent;
import dev.pharos.server.spi.naming.InstanceEvent.Kind;
import dev.pharos.server.spi.naming.InstanceRecords.Removal;
import java.util.List;
import java.util.Map;

/**
 * Converts events for release 0.5.0, which cannot read the kinds and reasons of unconfirmed
 * instances.
 */
final class OlderEvents {
    private static final Map<EventReason, EventReason> CLOSEST_REASONS =
            Map.of(
                    Plain.PORT_REFUSED,
                    Plain.CLIENT_NOT_BACK,
                    Plain.UNCONFIRMED_TOO_LONG,
                    Plain.CLIENT_NOT_BACK,
                    Plain.ENOUGH_CONFIRMED,
                    Plain.CLIENT_NOT_BACK,
                    Plain.REMOVED_BY_OPERATOR,
                    Plain.REQUEST_ELSEWHERE);

    private OlderEvents() {}

    static List<InstanceEvent> events(List<InstanceEvent> all) {
        return all.stream()
                .filter(one -> one.kind() != Kind.UNCONFIRMED && one.kind() != Kind.CONFIRMED)
                .map(OlderEvents::convert)
                .toList();
    }

    static List<Removal> removals(List<Removal> all) {
        return all.stream().map(one -> new Removal(one.service(), convert(one.event()))).toList();
    }

    private static InstanceEvent convert(InstanceEvent event) {
        EventReason reason = CLOSEST_REASONS.getOrDefault(event.reason(), event.reason());
        return new InstanceEvent(event.atMillis(), event.address(), event.kind(), reason);
    }
}
