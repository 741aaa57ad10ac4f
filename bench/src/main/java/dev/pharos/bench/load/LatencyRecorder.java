package dev.pharos.bench.load;

import java.util.Arrays;

/** Durations of the successful requests of one measurement window. Thread: any. */
final class LatencyRecorder {
    private long[] nanos = new long[1 << 12];
    private int count;
    private long firstBegin = Long.MAX_VALUE;
    private long lastEnd;

    /** Adds a request, by its times of {@link System#nanoTime}. */
    synchronized void add(long begin, long end) {
        if (count == nanos.length) {
            nanos = Arrays.copyOf(nanos, 2 * count);
        }
        nanos[count++] = end - begin;
        firstBegin = Math.min(firstBegin, begin);
        lastEnd = Math.max(lastEnd, end);
    }

    synchronized int count() {
        return count;
    }

    /** Returns the rate between the first request and the last answer. */
    synchronized double perSecond() {
        return count * 1e9 / (lastEnd - firstBegin);
    }

    /** Returns the duration that this share of the requests did not exceed. */
    synchronized double millisOf(double share) {
        long[] sorted = Arrays.copyOf(nanos, count);
        Arrays.sort(sorted);
        return sorted[Math.max(0, (int) Math.ceil(count * share) - 1)] / 1e6;
    }
}
