package dev.pharos.server.service.link.instances;

import dev.pharos.core.naming.Instance;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the instances of a service that have been in an unexpected state for some time. A short
 * difference is normal, because lists lag behind writes. Thread-safe.
 */
final class Lasting {
    private final long durationMillis;
    private final Map<Instance.Address, Long> dueMillis = new HashMap<>();
    private long readMillis = Long.MIN_VALUE;

    Lasting(long durationMillis) {
        this.durationMillis = durationMillis;
    }

    /**
     * Records the addresses that are in the state now, and returns the addresses that have been in
     * it for the whole duration.
     *
     * @param freshMillis the time at which the link has last read the other side's list
     */
    synchronized Set<Instance.Address> observe(
            Set<Instance.Address> addresses, long nowMillis, long freshMillis) {
        readMillis = freshMillis;
        dueMillis.keySet().retainAll(addresses);
        addresses.forEach(address -> dueMillis.putIfAbsent(address, nowMillis + durationMillis));
        return addresses.stream()
                .filter(address -> dueMillis.getOrDefault(address, nowMillis) <= freshMillis)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Counts the duration of an address from now. */
    synchronized void restart(Instance.Address address, long nowMillis) {
        dueMillis.put(address, nowMillis + durationMillis);
    }

    synchronized boolean includes(Instance.Address address) {
        return dueMillis.containsKey(address);
    }

    /** Returns whether a new read of the list would show that a state has lasted. */
    synchronized boolean isDue(long nowMillis) {
        return dueMillis.values().stream()
                .anyMatch(millis -> millis > readMillis && millis <= nowMillis);
    }
}
