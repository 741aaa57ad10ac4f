package dev.pharos.server.metrics;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Holds one timer for each label. The number of labels is not limited, so callers must not pass
 * labels that clients can choose.
 */
final class LabelledTimers<K> {
    private final Map<K, Histogram> members = new ConcurrentHashMap<>();

    void record(K key, long nanos) {
        Histogram known = members.get(key);
        if (known == null) {
            known = members.computeIfAbsent(key, _ -> Histogram.timer());
        }
        known.record(nanos);
    }

    void forEach(BiConsumer<K, HistogramValues> action) {
        members.forEach((key, timer) -> action.accept(key, timer.snapshot()));
    }

    /** Returns the sum of all timers with matching labels. */
    HistogramValues sum(Predicate<K> which) {
        return members.entrySet().stream()
                .filter(member -> which.test(member.getKey()))
                .map(member -> member.getValue().snapshot())
                .reduce(HistogramValues.NONE, HistogramValues::plus);
    }
}
