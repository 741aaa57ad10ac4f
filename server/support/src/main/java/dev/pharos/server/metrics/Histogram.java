package dev.pharos.server.metrics;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.DoubleStream;

/**
 * A histogram of durations or sizes. Without bucket bounds, it is a timer that records only the
 * count, the sum and the maximum.
 *
 * <p>The class is thread-safe. Recording a value is cheap and never blocks.
 */
public final class Histogram {
    private static final long[] NANOS = {
        100_000,
        250_000,
        500_000,
        1_000_000,
        2_500_000,
        5_000_000,
        10_000_000,
        25_000_000,
        50_000_000,
        100_000_000,
        250_000_000,
        500_000_000,
        1_000_000_000,
        2_500_000_000L,
        5_000_000_000L,
        10_000_000_000L
    };
    private static final long[] POWERS = {1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 1024};
    private static final long[] NONE = {};
    private static final long LARGEST_KEPT_NANOS = 60_000_000_000L;

    private final long[] bounds;
    private final double unit;
    private final LongAdder[] buckets;
    private final LongAdder sum = new LongAdder();
    private final AtomicLong largest = new AtomicLong();
    private long largestBefore;
    private long turnedAtNanos;

    private Histogram(long[] bounds, double unit) {
        this.bounds = bounds;
        this.unit = unit;
        this.buckets = new LongAdder[bounds.length + 1];
        Arrays.setAll(buckets, _ -> new LongAdder());
        this.turnedAtNanos = System.nanoTime();
    }

    /**
     * Creates a histogram for durations from 0.1 ms to 10 s. Values are recorded in nanoseconds.
     */
    public static Histogram ofTimes() {
        return new Histogram(NANOS, 1e-9);
    }

    /** Creates a histogram for counts from 1 to 1,024. */
    public static Histogram ofCounts() {
        return new Histogram(POWERS, 1);
    }

    /** Creates a timer, which records durations without buckets. */
    static Histogram timer() {
        return new Histogram(NONE, 1e-9);
    }

    /** Records a duration in nanoseconds, or a count. */
    public void record(long value) {
        int bucket = 0;
        while (bucket < bounds.length && value > bounds[bucket]) {
            bucket++;
        }
        buckets[bucket].increment();
        sum.add(value);
        if (value > largest.get()) {
            largest.accumulateAndGet(value, Math::max);
        }
    }

    /** Returns the totals since the start. The maximum covers only the last one to two minutes. */
    HistogramValues snapshot() {
        List<Long> counts = Arrays.stream(buckets).map(LongAdder::sum).toList();
        return new HistogramValues(upper(), counts, sum.sum() * unit, recentLargest() * unit);
    }

    private synchronized long recentLargest() {
        long now = System.nanoTime();
        long recent = Math.max(largestBefore, largest.get());
        if (now - turnedAtNanos > LARGEST_KEPT_NANOS) {
            turnedAtNanos = now;
            largestBefore = largest.getAndSet(0);
        }
        return recent;
    }

    private List<Double> upper() {
        return DoubleStream.concat(
                        Arrays.stream(bounds).mapToDouble(bound -> bound * unit),
                        DoubleStream.of(Double.POSITIVE_INFINITY))
                .boxed()
                .toList();
    }
}
