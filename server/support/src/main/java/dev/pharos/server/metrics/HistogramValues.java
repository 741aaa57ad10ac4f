package dev.pharos.server.metrics;

import java.util.List;

/**
 * A snapshot of a histogram. Durations are in seconds.
 *
 * @param upper the upper bounds of the buckets, of which the last is infinite
 * @param counts the number of values in each bucket, not cumulative
 */
record HistogramValues(List<Double> upper, List<Long> counts, double sum, double largest) {
    static final HistogramValues NONE =
            new HistogramValues(List.of(Double.POSITIVE_INFINITY), List.of(0L), 0, 0);

    long count() {
        return counts.stream().mapToLong(Long::longValue).sum();
    }

    /** Combines this snapshot with another. The result has only a count, a sum and a maximum. */
    HistogramValues plus(HistogramValues other) {
        return new HistogramValues(
                NONE.upper,
                List.of(count() + other.count()),
                sum + other.sum,
                Math.max(largest, other.largest));
    }
}
