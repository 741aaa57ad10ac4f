package dev.pharos.server.metrics;

import java.util.concurrent.atomic.LongAdder;

/**
 * Metrics of the log of durable changes.
 *
 * @param syncs duration of writing a batch durably to disk
 * @param batches number of commands in an entry
 * @param stops number of times that a full disk stopped durable writes
 * @param writes shows a disk that is slow or hangs
 */
public record LogMeter(Histogram syncs, Histogram batches, LongAdder stops, WriteTimer writes) {
    public static LogMeter fresh() {
        return new LogMeter(
                Histogram.ofTimes(), Histogram.ofCounts(), new LongAdder(), new WriteTimer());
    }
}
