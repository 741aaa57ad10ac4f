package dev.pharos.server.state;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.UnconfirmedInstance;
import dev.pharos.core.naming.UnconfirmedInstance.Reason;
import dev.pharos.server.spi.naming.EventReason;
import dev.pharos.server.spi.naming.InstanceEvent;
import dev.pharos.server.spi.naming.InstanceEvent.Kind;
import dev.pharos.server.spi.naming.UnconfirmedReasons;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records when instances become unconfirmed, and when they are confirmed again. It writes only
 * summaries to the log file, because one fault can affect thousands of instances.
 *
 * <p>Only the state machine's writer may call this class. Times are on the monotonic clock.
 */
final class UnconfirmedEvents {
    private static final Logger LOG = LoggerFactory.getLogger(NamingStateMachine.class);

    /**
     * How long an instance must be confirmed before that is recorded. An instance can look
     * confirmed for a moment while another node removes it or takes it over.
     */
    private static final long SETTLE_MILLIS = 2_000;

    private final EventLog log;

    /** The instances whose last event says that they are unconfirmed. */
    private final Map<Place, Tracked> tracked = new LinkedHashMap<>();

    private record Place(ServiceName service, Instance.Address address) {}

    private static final class Tracked {
        private boolean isInCurrentCheck;
        private long confirmedMillis = Long.MAX_VALUE;
    }

    UnconfirmedEvents(EventLog log) {
        this.log = log;
    }

    /** Compares the result of an expiry check with the earlier results. */
    void update(List<UnconfirmedInstance> current, long nowMillis) {
        recordUnconfirmed(current, nowMillis);
        recordConfirmed(nowMillis);
    }

    /**
     * Stops tracking an instance that is removed or unhealthy, so that it does not count as
     * confirmed.
     */
    void forget(ServiceName service, Instance.Address address) {
        tracked.remove(new Place(service, address));
    }

    private void recordUnconfirmed(List<UnconfirmedInstance> current, long nowMillis) {
        Map<Reason, Integer> added = new EnumMap<>(Reason.class);
        for (UnconfirmedInstance one : current) {
            Place place = new Place(one.service(), one.address());
            if (!tracked.containsKey(place)) {
                add(place, nowMillis, Kind.UNCONFIRMED, new EventReason.ContactLost(one.reason()));
                added.merge(one.reason(), 1, Integer::sum);
            }
            tracked.computeIfAbsent(place, _ -> new Tracked()).isInCurrentCheck = true;
        }
        added.forEach(
                (reason, count) ->
                        LOG.info(
                                "unconfirmed instances={} reason=\"{}\" total={}",
                                count,
                                UnconfirmedReasons.describe(reason).english(),
                                current.size()));
    }

    private void recordConfirmed(long nowMillis) {
        int before = tracked.size();
        for (var entries = tracked.entrySet().iterator(); entries.hasNext(); ) {
            var entry = entries.next();
            Tracked one = entry.getValue();
            one.confirmedMillis =
                    one.isInCurrentCheck
                            ? Long.MAX_VALUE
                            : Math.min(one.confirmedMillis, nowMillis);
            one.isInCurrentCheck = false;
            if (one.confirmedMillis <= nowMillis - SETTLE_MILLIS) {
                add(
                        entry.getKey(),
                        one.confirmedMillis,
                        Kind.CONFIRMED,
                        EventReason.Plain.CONTACT_BACK);
                entries.remove();
            }
        }
        if (tracked.size() < before) {
            LOG.info("confirmed again instances={}", before - tracked.size());
        }
    }

    private void add(Place place, long atMillis, Kind kind, EventReason reason) {
        log.add(place.service(), new InstanceEvent(atMillis, place.address(), kind, reason));
    }
}
