package dev.pharos.server.api.console;

import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.client.ClientDirectory.PushSample;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/**
 * Records how many pushes per second this node has delivered to clients during the last five
 * minutes. Thread-safe.
 */
public final class PushHistory {
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final int SAMPLES_MAX = 150;

    /**
     * The push counts since the node started.
     *
     * @param arrived the number of pushes that clients have received
     * @param missing the number of pushes that were not acknowledged
     */
    public record Totals(long arrived, long missing) {}

    private final NodeRuntime runtime;
    private final Supplier<Totals> totals;
    private final Deque<PushSample> samples = new ArrayDeque<>();
    private Totals last;

    public PushHistory(NodeRuntime runtime, Supplier<Totals> totals) {
        this.runtime = runtime;
        this.totals = totals;
        this.last = totals.get();
    }

    /** Starts taking a sample every two seconds. */
    public void start() {
        runtime.every(INTERVAL, runtime.tasks(), this::sample);
    }

    /** Returns the samples of the push rate, oldest first. */
    public synchronized List<PushSample> samples() {
        return List.copyOf(samples);
    }

    private synchronized void sample() {
        Totals now = totals.get();
        double perSecond = (now.arrived() - last.arrived()) / (double) INTERVAL.toSeconds();
        samples.add(new PushSample(runtime.millis(), perSecond, now.missing() - last.missing()));
        last = now;
        if (samples.size() > SAMPLES_MAX) {
            samples.remove();
        }
    }
}
