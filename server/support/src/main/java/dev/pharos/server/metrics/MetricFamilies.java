package dev.pharos.server.metrics;

import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import io.prometheus.metrics.model.snapshots.SummarySnapshot.SummaryDataPointSnapshot;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Collects the metrics for one scrape. A metric appears with its first value. */
final class MetricFamilies {
    private final Map<String, GaugeSnapshot.Builder> gauges = new HashMap<>();
    private final Map<String, CounterSnapshot.Builder> counters = new HashMap<>();
    private final Map<String, SummarySnapshot.Builder> summaries = new HashMap<>();
    private final Map<String, HistogramSnapshot.Builder> histograms = new HashMap<>();

    /** A metric, which has one value for each combination of labels. */
    interface Family<V> {
        void set(Labels labels, V value);
    }

    Family<Number> gauge(String name, String help) {
        var gauge = gauges.computeIfAbsent(name, GaugeSnapshot.builder().help(help)::name);
        return (labels, value) ->
                gauge.dataPoint(new GaugeDataPointSnapshot(value.doubleValue(), labels, null));
    }

    Family<Long> counter(String name, String help) {
        var counter = counters.computeIfAbsent(name, CounterSnapshot.builder().help(help)::name);
        return (labels, count) -> {
            var point = CounterDataPointSnapshot.builder().labels(labels);
            counter.dataPoint(point.value(count.doubleValue()).build());
        };
    }

    /**
     * Returns a timer in the same form as Micrometer. The count and the sum become a summary, and
     * the maximum becomes a gauge.
     */
    Family<HistogramValues> timer(String name, String help) {
        var summary = summaries.computeIfAbsent(name, SummarySnapshot.builder().help(help)::name);
        return (labels, values) -> {
            var point = SummaryDataPointSnapshot.builder().labels(labels);
            summary.dataPoint(point.count(values.count()).sum(values.sum()).build());
            gauge(name + "_max", help).set(labels, values.largest());
        };
    }

    Family<Histogram> histogram(String name, String help) {
        var family = histograms.computeIfAbsent(name, HistogramSnapshot.builder().help(help)::name);
        return (labels, histogram) -> {
            HistogramValues values = histogram.snapshot();
            var buckets = ClassicHistogramBuckets.of(values.upper(), values.counts());
            var point = HistogramDataPointSnapshot.builder().labels(labels).sum(values.sum());
            family.dataPoint(point.classicHistogramBuckets(buckets).build());
        };
    }

    MetricSnapshots snapshots() {
        return new MetricSnapshots(
                Stream.of(gauges, counters, summaries, histograms)
                        .flatMap(kind -> kind.values().stream())
                        .<MetricSnapshot>map(MetricSnapshot.Builder::build)
                        .toList());
    }
}
