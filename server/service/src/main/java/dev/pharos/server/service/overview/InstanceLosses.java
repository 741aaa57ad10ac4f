package dev.pharos.server.service.overview;

import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.PersistentCommand;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Finds the services that have fewer usable instances than at their peak of the last hour.
 * Thread-safe.
 */
public final class InstanceLosses {
    private static final Duration REMEMBERED = Duration.ofHours(1);

    /** Limits the memory, because a service is remembered even after it is deleted. */
    private static final int SERVICES_MAX = 100_000;

    /**
     * A service that has lost instances.
     *
     * @param peak the highest recent number of instances
     * @param peakAt when the service last had that number of instances, in milliseconds since 1970
     * @param now the current number of instances
     */
    @JsonTypeName("InstanceLoss")
    public record Loss(@JsonUnwrapped ServiceName service, long peak, long peakAt, long now) {}

    private record Peak(long instances, long atMillis) {}

    /**
     * The peaks of each service, oldest and highest first. When a peak expires, the next peak takes
     * its place.
     */
    private final Map<ServiceName, Deque<Peak>> peaks = new HashMap<>();

    private Map<ServiceName, Long> current = Map.of();

    /** Records the current number of usable instances of each service. */
    public synchronized void record(Map<ServiceName, Long> counts, long nowMillis) {
        current = counts;
        long oldestMillis = nowMillis - REMEMBERED.toMillis();
        peaks.values().forEach(all -> all.removeIf(peak -> peak.atMillis() < oldestMillis));
        counts.forEach((service, count) -> add(service, new Peak(count, nowMillis)));
        peaks.values().removeIf(Deque::isEmpty);
    }

    /** Takes a deliberate deletion out of the peaks, because it is no loss. */
    public synchronized void observe(PersistentCommand command) {
        switch (command) {
            case PersistentCommand.RemoveService(ServiceName service) -> peaks.remove(service);
            case PersistentCommand.Unpersist(ServiceName service, _, _) ->
                    peaks.computeIfPresent(service, (_, all) -> lowered(all));
            default -> {}
        }
    }

    private static Deque<Peak> lowered(Deque<Peak> all) {
        return all.stream()
                .map(peak -> new Peak(peak.instances() - 1, peak.atMillis()))
                .collect(Collectors.toCollection(ArrayDeque::new));
    }

    private void add(ServiceName service, Peak latest) {
        if (peaks.size() < SERVICES_MAX || peaks.containsKey(service)) {
            Deque<Peak> all = peaks.computeIfAbsent(service, _ -> new ArrayDeque<>(1));
            all.removeIf(earlier -> earlier.instances() <= latest.instances());
            all.add(latest);
        }
    }

    /**
     * Returns the losses. The service that has lost the largest share of its instances comes first.
     */
    synchronized List<Loss> all() {
        return peaks.entrySet().stream()
                .map(one -> lossOf(one.getKey(), one.getValue().getFirst()))
                .filter(loss -> loss.now() < loss.peak())
                .sorted(
                        Comparator.comparingDouble((Loss loss) -> (double) loss.now() / loss.peak())
                                .thenComparing(Loss::service))
                .toList();
    }

    private Loss lossOf(ServiceName service, Peak peak) {
        return new Loss(
                service, peak.instances(), peak.atMillis(), current.getOrDefault(service, 0L));
    }
}
