package dev.pharos.server.metrics;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts events by their kind, such as DNS queries by their result. Thread-safe. */
public final class Counters {
    private final Map<String, LongAdder> counts = new ConcurrentHashMap<>();

    /**
     * Counts an event. The kind becomes a label in upper case, so it must be one of a few fixed
     * words.
     */
    public void record(String kind) {
        counts.computeIfAbsent(kind.toUpperCase(Locale.ROOT), _ -> new LongAdder()).increment();
    }

    long count(String kind) {
        return counts.getOrDefault(kind, new LongAdder()).sum();
    }

    Set<String> kinds() {
        return counts.keySet();
    }
}
