package dev.pharos.server.service.memory;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.log.StateMemoryLimits;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Holds the gauges for all kinds of data that have a memory limit.
 *
 * <p>For replicated data, the lowest limit of any node applies to the whole cluster. Without this
 * rule, larger nodes could accept changes for which the smallest node has no memory.
 *
 * <p>The class is thread-safe and never blocks.
 */
public final class MemoryMonitor {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private final Findings findings;
    private final Supplier<StateMemoryLimits> clusterLimits;
    private final List<MemoryGauge> gauges = new CopyOnWriteArrayList<>();
    private final List<Runnable> checks = new CopyOnWriteArrayList<>();

    /**
     * Creates a monitor.
     *
     * @param clusterLimits returns the lowest limits among the other nodes of the cluster
     */
    public MemoryMonitor(Findings findings, Supplier<StateMemoryLimits> clusterLimits) {
        this.findings = findings;
        this.clusterLimits = clusterLimits;
    }

    /** Starts checking the gauges once a second. */
    public void start(NodeRuntime runtime) {
        runtime.every(CHECK_INTERVAL, runtime.tasks(), () -> checks.forEach(Runnable::run));
    }

    public List<MemoryGauge> gauges() {
        return List.copyOf(gauges);
    }

    /** Adds a gauge for the memory that subscriptions and listeners use. */
    public void addSubscriptions(PushDispatcher dispatcher, PushSettings.Memory limit) {
        var _ =
                addGauge(
                        new MemoryGauge.Kind(
                                "subscriptions",
                                new Phrase("subscriptions and listeners"),
                                limit.key()),
                        dispatcher::bytes,
                        limit::max);
    }

    public MemoryGauge addGauge(MemoryGauge.Kind kind, LongSupplier used, LongSupplier limit) {
        MemoryGauge gauge = new MemoryGauge(findings, kind, used, limit);
        gauges.add(gauge);
        addCheck(gauge::check);
        return gauge;
    }

    /** Adds a task that runs whenever the gauges are checked. */
    public void addCheck(Runnable more) {
        checks.add(more);
    }

    public Findings findings() {
        return findings;
    }

    public StateMemoryLimits clusterLimits() {
        return clusterLimits.get();
    }
}
