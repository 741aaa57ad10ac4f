package dev.pharos.bench.outage;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Records which addresses each consumer has had for each service. Thread-safe. */
final class ListHistory {
    static final int CONSUMERS = 3;

    private final Map<Key, List<Change>> changes = new HashMap<>();

    private record Key(int consumer, String service) {}

    private record Change(long nanos, Set<String> addresses) {}

    synchronized void update(int consumer, String service, Set<String> addresses) {
        changes.computeIfAbsent(new Key(consumer, service), _ -> new ArrayList<>())
                .add(new Change(System.nanoTime(), addresses));
    }

    /** Returns the number of consumers that have this address now. */
    synchronized long consumersWith(String service, String address) {
        return IntStream.range(0, CONSUMERS)
                .mapToObj(consumer -> changes(consumer, service))
                .filter(list -> !list.isEmpty() && list.getLast().addresses().contains(address))
                .count();
    }

    /** Returns the longest total time for which one consumer has had this address. */
    double secondsWith(String service, String address, long sinceNanos) {
        return seconds(service, address, true, sinceNanos);
    }

    /** Returns the longest total time for which one consumer has lacked this address. */
    double secondsWithout(String service, String address, long sinceNanos) {
        return seconds(service, address, false, sinceNanos);
    }

    private synchronized double seconds(
            String service, String address, boolean isListed, long sinceNanos) {
        long longestNanos = 0;
        for (int consumer = 0; consumer < CONSUMERS; consumer++) {
            long totalNanos = 0;
            long endNanos = System.nanoTime();
            for (Change change : changes(consumer, service).reversed()) {
                if (change.addresses().contains(address) == isListed) {
                    totalNanos += Math.clamp(endNanos - sinceNanos, 0, endNanos - change.nanos());
                }
                endNanos = change.nanos();
            }
            longestNanos = Math.max(longestNanos, totalNanos);
        }
        return longestNanos / 1e9;
    }

    private List<Change> changes(int consumer, String service) {
        return changes.getOrDefault(new Key(consumer, service), List.of());
    }
}
