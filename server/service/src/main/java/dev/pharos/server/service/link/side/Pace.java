package dev.pharos.server.service.link.side;

import dev.pharos.server.spi.NodeRuntime;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Limits how often something happens. Thread-safe. */
public final class Pace {
    private static final int ITEMS_PER_SECOND = 1_000;
    private static final int NAMESPACE_ITEMS = 50;
    private static final long POLL_MILLIS_MIN = 2_000;
    private static final long POLL_MILLIS_MAX = 25_000;

    /** After an idle time, the events of this time span may happen without a delay. */
    private static final long BURST_NANOS = 100_000_000;

    private final NodeRuntime runtime;
    private final long intervalNanos;
    private long nextNanos;

    public Pace(NodeRuntime runtime, int perSecond) {
        this.runtime = runtime;
        this.intervalNanos = Duration.ofSeconds(1).toNanos() / perSecond;
        this.nextNanos = runtime.nanos() - BURST_NANOS;
    }

    /** Blocks until the next event may happen. */
    public void await() {
        long delayNanos = reserve();
        if (delayNanos > 0) {
            sleep(runtime, Duration.ofNanos(delayNanos));
        }
    }

    private synchronized long reserve() {
        long now = runtime.nanos();
        nextNanos = Math.max(nextNanos, now - BURST_NANOS) + intervalNanos;
        return nextNanos - now;
    }

    /** Blocks the calling thread. */
    public static void sleep(NodeRuntime runtime, Duration time) {
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        runtime.after(time, runtime.tasks(), () -> over.complete(true));
        over.join();
    }

    /**
     * Returns the pause between two polls of the other side's lists. It grows with the lists, so
     * that an idle link stays cheap.
     */
    public static long pollMillis(int namespaces, int items) {
        long work = (long) namespaces * NAMESPACE_ITEMS + items;
        return Math.clamp(work * 1_000 / ITEMS_PER_SECOND, POLL_MILLIS_MIN, POLL_MILLIS_MAX);
    }
}
