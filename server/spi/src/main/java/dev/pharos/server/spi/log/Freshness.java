package dev.pharos.server.spi.log;

import dev.pharos.server.spi.NodeRuntime;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tells whether this node's copy of a store is current. It is current if a barrier that started
 * within the last {@link #LAG_MAX} has succeeded.
 *
 * <p>A successful barrier proves that this node has every write that was acknowledged before the
 * barrier started. A pause, a partition, a late message and a slow disk all keep barriers from
 * succeeding in time, so they need no detectors of their own. Thread-safe and non-blocking.
 */
public final class Freshness {
    /**
     * The maximum age of a barrier. It exceeds the time to replace a frozen leader, and stays below
     * the five seconds that docs/reference/reliability.md guarantees.
     */
    public static final Duration LAG_MAX = Duration.ofSeconds(4);

    /** If no barrier has succeeded for this long, the node starts an extra barrier. */
    private static final Duration OVERDUE = LAG_MAX.dividedBy(3);

    private final NodeRuntime runtime;
    private final AtomicLong startedMillis;
    private final CompletableFuture<Void> first = new CompletableFuture<>();

    public Freshness(NodeRuntime runtime) {
        this.runtime = runtime;
        this.startedMillis = new AtomicLong(runtime.steadyMillis());
    }

    /**
     * Records that a barrier has succeeded. {@code startMillis} is its start, from {@link
     * NodeRuntime#steadyMillis}.
     */
    public void confirm(long startMillis) {
        startedMillis.accumulateAndGet(startMillis, Math::max);
        first.complete(null);
    }

    /**
     * Returns the time since the start of the newest successful barrier. Before the first success,
     * returns the age of this object.
     */
    public Duration lag() {
        return Duration.ofMillis(runtime.steadyMillis() - startedMillis.get());
    }

    public boolean isCurrent() {
        return isWithin(LAG_MAX);
    }

    /** Returns whether the regular barriers have stopped succeeding. */
    public boolean isOverdue() {
        return !isWithin(OVERDUE);
    }

    /** Returns whether a barrier that started within this time has succeeded. */
    public boolean isWithin(Duration time) {
        return wasConfirmed() && lag().compareTo(time) < 0;
    }

    /** Returns whether any barrier has succeeded since this node started. */
    public boolean wasConfirmed() {
        return first.isDone();
    }

    /** Returns a stage that completes when the first barrier has succeeded. */
    public CompletionStage<Void> firstConfirmation() {
        return first;
    }
}
