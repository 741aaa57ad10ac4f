package dev.pharos.server.push;

import dev.pharos.server.metrics.Histogram;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.client.ChangeEvent;
import dev.pharos.server.spi.client.PushChannel;
import dev.pharos.server.spi.client.Subscriber;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/**
 * Retries notifications that were not acknowledged, after a delay that doubles each time. If a
 * client misses several notifications about the same service or configuration, a single retry is
 * enough, because it carries the newest state.
 *
 * <p>Use this class only on the dispatcher's loop. Acknowledgements may arrive on any thread.
 */
final class PushRetries {
    private final NodeRuntime runtime;
    private final PushSettings settings;
    private final Executor loop;

    /** The times from a change until the acknowledgement of its push. */
    private final Histogram arrivals;

    /** The number of pushes that were not acknowledged. */
    private final LongAdder missed;

    private final Set<PendingRetry> due = new HashSet<>();

    /**
     * The delay before the next retry of each unacknowledged notification. Only the dispatcher's
     * thread changes this map, but any thread may read it.
     */
    private final Map<PendingRetry, Duration> pauses = new ConcurrentHashMap<>();

    /** Service or configuration that clients are notified about. */
    interface Watched {
        /**
         * Returns whether the client is still subscribed. An acknowledgement may arrive after the
         * client has unsubscribed.
         */
        boolean hasSubscriber(PushChannel channel);
    }

    /**
     * Identifies a retry by its service or configuration and by its client. Both are compared by
     * identity.
     */
    private record PendingRetry(Watched watched, PushChannel channel) {}

    PushRetries(
            NodeRuntime runtime,
            PushSettings settings,
            Executor loop,
            Histogram arrivals,
            LongAdder missed) {
        this.runtime = runtime;
        this.settings = settings;
        this.loop = loop;
        this.arrivals = arrivals;
        this.missed = missed;
    }

    void cancel(Watched watched, PushChannel channel) {
        PendingRetry pendingRetry = new PendingRetry(watched, channel);
        pauses.remove(pendingRetry);
        due.remove(pendingRetry);
    }

    /**
     * Creates the callback that learns whether the client has acknowledged a notification. If the
     * client has not, the callback schedules a retry.
     *
     * @param sinceNanos the time of the change
     * @param resend an action that sends the notification again
     */
    ChangeEvent.Acknowledgement acknowledgement(
            Watched watched, PushChannel channel, long sinceNanos, Runnable resend) {
        PendingRetry pendingRetry = new PendingRetry(watched, channel);
        return new ChangeEvent.Acknowledgement() {
            @Override
            public void arrived() {
                arrivals.record(runtime.nanos() - sinceNanos);
                if (pauses.containsKey(pendingRetry)) {
                    loop.execute(() -> pauses.remove(pendingRetry));
                }
            }

            @Override
            public void missing() {
                missed.increment();
                loop.execute(() -> retry(pendingRetry, resend));
            }
        };
    }

    /** Returns the clients that currently have an unacknowledged notification. Thread-safe. */
    Set<Subscriber> unacknowledged() {
        return pauses.keySet().stream()
                .map(retry -> retry.channel().subscriber())
                .collect(Collectors.toUnmodifiableSet());
    }

    private void retry(PendingRetry pendingRetry, Runnable resend) {
        if (!pendingRetry.watched().hasSubscriber(pendingRetry.channel())
                || !due.add(pendingRetry)) {
            return;
        }
        Duration pause = pauses.getOrDefault(pendingRetry, settings.retryMin());
        Duration next = pause.multipliedBy(2);
        pauses.put(
                pendingRetry, next.compareTo(settings.retryMax()) < 0 ? next : settings.retryMax());
        runtime.after(
                pause,
                loop,
                () -> {
                    if (due.remove(pendingRetry)) {
                        resend.run();
                    }
                });
    }
}
