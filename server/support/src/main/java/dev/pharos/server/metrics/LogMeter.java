package dev.pharos.server.metrics;

import java.util.concurrent.atomic.LongAdder;

/**
 * The metrics of the log that stores changes durably on disk.
 *
 * @param syncs the time to write a batch durably to disk
 * @param batches the number of commands in a log entry
 * @param stops the number of times that a full disk stopped durable writes
 * @param writes measures the duration of the current write, to detect a slow or hanging disk
 */
public record LogMeter(Histogram syncs, Histogram batches, LongAdder stops, WriteTimer writes) {
    public static LogMeter fresh() {
        return new LogMeter(
                Histogram.ofTimes(), Histogram.ofCounts(), new LongAdder(), new WriteTimer());
    }
}
