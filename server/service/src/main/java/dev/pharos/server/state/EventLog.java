package dev.pharos.server.state;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.spi.naming.AddressFilter;
import dev.pharos.server.spi.naming.EventReason;
import dev.pharos.server.spi.naming.InstanceEvent;
import dev.pharos.server.spi.naming.InstanceRecords.Removal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Keeps the latest instance events of each service in memory. The events of a removed service stay
 * until their memory is needed.
 *
 * <p>At most {@value #SERVICE_MAX} events are kept per service. When the memory limit is exceeded,
 * events are dropped from the services that have been inactive the longest. Not thread-safe.
 */
final class EventLog {
    static final int SERVICE_MAX = 500;

    /** The estimated memory of an event or of a service's event list, without its strings. */
    private static final long OBJECTS_BYTES = 400;

    private final long bytesMax;

    /** The events of each service. The service with the most recent event comes last. */
    private final SequencedMap<ServiceName, Deque<InstanceEvent>> services = new LinkedHashMap<>();

    private long bytes;

    EventLog(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    void add(ServiceName service, InstanceEvent event) {
        Deque<InstanceEvent> events = services.get(service);
        if (events == null) {
            events = new ArrayDeque<>(1);
            bytes += bytes(service);
        }
        services.putLast(service, events);
        events.addLast(event);
        bytes += bytes(event);
        if (events.size() > SERVICE_MAX) {
            bytes -= bytes(events.removeFirst());
        }
        while (bytes > bytesMax) {
            removeOldest();
        }
    }

    private void removeOldest() {
        var quietest = services.firstEntry();
        bytes -= bytes(quietest.getValue().removeFirst());
        if (quietest.getValue().isEmpty()) {
            bytes -= bytes(services.pollFirstEntry().getKey());
        }
    }

    /** Returns the events of a service, oldest first. */
    List<InstanceEvent> of(ServiceName service) {
        Deque<InstanceEvent> events = services.get(service);
        return events == null ? List.of() : List.copyOf(events);
    }

    /**
     * Returns the removals of matching instances that have not registered again. The most recently
     * changed services come first.
     */
    List<Removal> removals(AddressFilter filter, int limit) {
        List<Removal> found = new ArrayList<>();
        for (var service : services.reversed().entrySet()) {
            Set<Instance.Address> seen = new HashSet<>();
            for (InstanceEvent event : service.getValue().reversed()) {
                if (filter.test(event.address())
                        && seen.add(event.address())
                        && event.kind() == InstanceEvent.Kind.REMOVED) {
                    found.add(new Removal(service.getKey(), event));
                    if (found.size() == limit) {
                        return found;
                    }
                }
            }
        }
        return found;
    }

    private static long bytes(ServiceName service) {
        return OBJECTS_BYTES + service.group().length() + service.name().length();
    }

    private static long bytes(InstanceEvent event) {
        int texts = event.address().ip().length() + event.address().cluster().length();
        if (event.reason() instanceof EventReason.Requested(var caller, _)) {
            texts += caller.agent().length() + caller.app().length() + caller.user().length();
        }
        return OBJECTS_BYTES + texts;
    }
}
