package dev.pharos.server.service.overview;

import dev.pharos.server.spi.cluster.TrendSample;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Keeps one sample of this node for each minute of the last 24 hours, in memory. Thread-safe. */
public final class TrendRecorder {
    public static final int MINUTES_MAX = 24 * 60;

    private final Supplier<TrendSample> meters;
    private final NavigableMap<Long, TrendSample> samples = new TreeMap<>();
    private TrendSample.Activity lastTotals;

    /**
     * Creates a recorder without samples.
     *
     * @param meters returns the current state. Its activity counters are cumulative.
     */
    public TrendRecorder(Supplier<TrendSample> meters) {
        this.meters = meters;
        this.lastTotals = meters.get().activity();
    }

    /** Reads the meters, and updates the sample of the current minute. */
    public synchronized void record() {
        TrendSample now = meters.get();
        TrendSample earlier = samples.get(now.minute());
        TrendSample.Activity activity =
                now.activity()
                        .minus(lastTotals)
                        .plus(earlier == null ? TrendSample.Activity.NONE : earlier.activity());
        lastTotals = now.activity();
        samples.put(
                now.minute(),
                new TrendSample(
                        now.minute(), now.term(), now.instances(), now.connections(), activity));
        samples.headMap(now.minute() - MINUTES_MAX, true).clear();
        // Later samples exist only if the clock was set back.
        samples.tailMap(now.minute(), false).clear();
    }

    /** Returns the samples from the given minute until now, oldest first. */
    public synchronized List<TrendSample> since(long firstMinute) {
        record();
        return List.copyOf(samples.tailMap(firstMinute).values());
    }
}
