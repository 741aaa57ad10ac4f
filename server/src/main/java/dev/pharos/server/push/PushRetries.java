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
 * Repeats notifications that were not acknowledged, after a pause that doubles each time. If a
 * client misses several notifications about the same watched, only one is repeated, because it
 * contains the newest state.
 *
 * <p>Thread: only the dispatcher's loop; acknowledgements arrive on any thread.
 */
final class PushRetries {
    private final NodeRuntime runtime;
    private final PushSettings settings;
    private final Executor loop;
    private final Meter meter;
    private final Set<PendingRetry> due = new HashSet<>();

    /** Changed only on the loop; read by any thread. */
    private final Map<PendingRetry, Duration> pauses = new ConcurrentHashMap<>();

    /** Service or configuration that clients are notified about. */
    interface Watched {
        /**
         * Returns whether the client is still subscribed; its acknowledgement may arrive after it
         * has unsubscribed.
         */
        boolean hasSubscriber(PushChannel channel);
    }

    /** Watched and client of a repeated notification, both compared by identity. */
    private record PendingRetry(Watched watched, PushChannel channel) {}

    /**
     * Metrics of notifications: the time until the acknowledgement, and the number of missing ones.
     */
    record Meter(Histogram arrivals, LongAdder missing) {}

    PushRetries(NodeRuntime runtime, PushSettings settings, Executor loop, Meter meter) {
        this.runtime = runtime;
        this.settings = settings;
        this.loop = loop;
        this.meter = meter;
    }

    void cancel(Watched watched, PushChannel channel) {
        PendingRetry pendingRetry = new PendingRetry(watched, channel);
        pauses.remove(pendingRetry);
        due.remove(pendingRetry);
    }

    /**
     * Returns the callback for a notification.
     *
     * @param sinceNanos time of the change
     * @param resend sends the notification again
     */
    ChangeEvent.Acknowledgement acknowledgement(
            Watched watched, PushChannel channel, long sinceNanos, Runnable resend) {
        PendingRetry pendingRetry = new PendingRetry(watched, channel);
        return new ChangeEvent.Acknowledgement() {
            @Override
            public void arrived() {
                meter.arrivals().record(runtime.nanos() - sinceNanos);
                if (pauses.containsKey(pendingRetry)) {
                    loop.execute(() -> pauses.remove(pendingRetry));
                }
            }

            @Override
            public void missing() {
                meter.missing().increment();
                loop.execute(() -> retry(pendingRetry, resend));
            }
        };
    }

    /** Returns the clients with a missing acknowledgement. Thread: any. */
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
