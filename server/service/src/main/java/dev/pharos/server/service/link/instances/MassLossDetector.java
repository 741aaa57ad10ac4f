package dev.pharos.server.service.link.instances;

import dev.pharos.core.model.ServiceName;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Notices when most services of the other side lose all their instances at the same time.
 *
 * <p>One empty list normally means that the last instance of a service has stopped. But many empty
 * lists at once more likely mean that the other side has lost its clients or its data. Thread-safe.
 */
final class MassLossDetector {
    /** Lists that become empty within this time count as becoming empty at the same time. */
    private static final long TOGETHER_MILLIS = 5_000;

    /** The smallest number of empty lists that is suspicious. */
    private static final int SUSPICIOUS_MIN = 3;

    /** More empty lists than this are suspicious, even if most services still have instances. */
    private static final int SUSPICIOUS_ALWAYS = 500;

    /** How long copies stay while it is not clear yet whether more lists will become empty. */
    private static final long UNDECIDED_MILLIS = 2_000;

    private final Set<ServiceName> served = new HashSet<>();
    private final SequencedMap<ServiceName, Long> emptied = new LinkedHashMap<>();
    private final Set<ServiceName> unreported = new HashSet<>();

    /**
     * Records whether a service has its own instances on the other side. Returns the services whose
     * empty lists have just become suspicious, with the milliseconds for which their copies should
     * stay.
     */
    synchronized Map<ServiceName, Long> observe(
            ServiceName service, boolean hasInstances, long nowMillis) {
        if (hasInstances) {
            served.add(service);
            emptied.remove(service);
            unreported.remove(service);
            return Map.of();
        }
        if (!served.remove(service)) {
            return Map.of();
        }
        emptied.put(service, nowMillis);
        unreported.add(service);
        while (emptied.firstEntry().getValue() < nowMillis - TOGETHER_MILLIS) {
            unreported.remove(emptied.pollFirstEntry().getKey());
        }
        if (emptied.size() < SUSPICIOUS_MIN) {
            return Map.of();
        }
        if (emptied.size() <= Math.min(served.size(), SUSPICIOUS_ALWAYS)) {
            // When the minimum is reached, the recent empty lists become suspicious too.
            return holding(
                    emptied.size() == SUSPICIOUS_MIN ? recent(nowMillis) : List.of(service),
                    UNDECIDED_MILLIS);
        }
        Map<ServiceName, Long> suspicious = holding(unreported, Long.MAX_VALUE);
        unreported.clear();
        return suspicious;
    }

    /** Returns the services whose lists are empty, and whose copies have not been removed yet. */
    private List<ServiceName> recent(long nowMillis) {
        return emptied.entrySet().stream()
                .filter(one -> nowMillis - one.getValue() < RemoteList.EMPTY_MILLIS)
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Map<ServiceName, Long> holding(Collection<ServiceName> services, long millis) {
        return services.stream().collect(Collectors.toMap(name -> name, _ -> millis));
    }

    /** Forgets a service that the link no longer copies. */
    synchronized void forget(ServiceName service) {
        served.remove(service);
    }
}
