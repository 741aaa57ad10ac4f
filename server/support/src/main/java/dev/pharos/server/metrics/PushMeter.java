package dev.pharos.server.metrics;

import java.util.concurrent.atomic.LongAdder;

/**
 * The metrics of pushes.
 *
 * @param services the time from the change of a service to the subscriber's acknowledgement
 * @param configs the time from the change of a configuration to the listener's acknowledgement, or
 *     to the response to its long poll
 * @param missing the number of acknowledgements that did not arrive
 */
public record PushMeter(Histogram services, Histogram configs, LongAdder missing) {
    public static PushMeter fresh() {
        return new PushMeter(Histogram.ofTimes(), Histogram.ofTimes(), new LongAdder());
    }

    /** Returns how many pushes were acknowledged. */
    public long arrived() {
        return services.snapshot().count() + configs.snapshot().count();
    }
}
