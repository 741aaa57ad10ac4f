package dev.pharos.server.push;

import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.client.ChangeEvent;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.client.PushChannel;
import dev.pharos.server.spi.client.PushChannel.Subscription;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A service with its subscribers. Use it only on the dispatcher's loop. */
final class WatchedService implements PushRetries.Watched {
    /**
     * Two changes belong to one burst if they are less than {@code STORM_WINDOWS * windowMin}
     * apart. See {@link PushSettings#windowMin}.
     */
    private static final int STORM_WINDOWS = 3;

    /** The pause after a push, for each instance that it sends to a subscriber. */
    private static final long REST_NANOS = 5_000;

    /** Encoding a list costs about as much as sending it to this many subscribers. */
    private static final int ENCODING_SENDS = 100;

    private final NodeRuntime runtime;
    private final PushSettings settings;
    private final Executor loop;
    private final Map<PushChannel, Set<String>> subscribers = new LinkedHashMap<>();
    private final PushRetries retries;
    private final BooleanSupplier pushing;
    private @Nullable EncodedValue<ServiceView> newest;
    private boolean scheduled;
    private Duration window;
    private long pushedNanos;
    private long changedNanos;

    /** Time of the first change since the last notification. */
    private long sinceNanos;

    /**
     * Creates a service without subscribers.
     *
     * @param pushing a test of whether pushes are turned on. Notifications are delayed while they
     *     are off.
     */
    WatchedService(
            NodeRuntime runtime,
            PushSettings settings,
            Executor loop,
            PushRetries retries,
            BooleanSupplier pushing) {
        this.runtime = runtime;
        this.settings = settings;
        this.loop = loop;
        this.pushing = pushing;
        this.window = settings.windowMin();
        this.pushedNanos = runtime.nanos() - settings.windowMax().toNanos();
        this.changedNanos = pushedNanos;
        this.retries = retries;
    }

    /**
     * Adds a subscription. Returns false if the same subscription already exists.
     *
     * @param current a supplier of the current view. The new subscriber gets this view after a
     *     short delay, unless a change is pushed first.
     */
    boolean subscribe(
            PushChannel channel, String clusters, Supplier<EncodedValue<ServiceView>> current) {
        if (!subscribers
                .computeIfAbsent(channel, _ -> LinkedHashSet.newLinkedHashSet(1))
                .add(clusters)) {
            return false;
        }
        long subscribedNanos = runtime.nanos();
        EncodedValue<ServiceView> then = current.get();
        // Rounds the time, so that the first pushes to a client usually share one write.
        runtime.afterAbout(
                settings.cheapWindowMax(),
                loop,
                () -> {
                    EncodedValue<ServiceView> now = current.get();
                    if (pushedNanos - subscribedNanos >= 0 || !isSameList(then, now)) {
                        // A change of the service triggers its own push, so no push is needed here.
                        return;
                    }
                    if (pushing.getAsBoolean()) {
                        push(channel, clusters, now, runtime.nanos());
                    } else {
                        changed(now, runtime.nanos());
                    }
                });
        return true;
    }

    private static boolean isSameList(
            EncodedValue<ServiceView> one, EncodedValue<ServiceView> other) {
        return one == other
                || (one.value().definition().equals(other.value().definition())
                        && one.value().instances().equals(other.value().instances()));
    }

    /** Removes a subscription, and returns false if there was none. */
    boolean unsubscribe(PushChannel channel, String clusters) {
        Set<String> spellings = subscribers.get(channel);
        if (spellings == null || !spellings.remove(clusters)) {
            return false;
        }
        if (spellings.isEmpty()) {
            unsubscribe(channel);
        }
        return true;
    }

    @Override
    public boolean hasSubscriber(PushChannel channel) {
        return subscribers.containsKey(channel);
    }

    /** Removes all subscriptions of a client. Returns whether no subscribers are left. */
    boolean unsubscribe(PushChannel channel) {
        subscribers.remove(channel);
        retries.cancel(this, channel);
        return subscribers.isEmpty();
    }

    List<Subscription> subscriptions() {
        List<Subscription> all = new ArrayList<>();
        for (var entry : subscribers.entrySet()) {
            entry.getValue().forEach(one -> all.add(new Subscription(entry.getKey(), one)));
        }
        return all;
    }

    int subscriptionCount() {
        return subscribers.values().stream().mapToInt(Set::size).sum();
    }

    void changed(EncodedValue<ServiceView> view, long publishedNanos) {
        newest = view;
        long quiet = runtime.nanos() - changedNanos;
        changedNanos += quiet;
        if (scheduled) {
            return;
        }
        scheduled = true;
        sinceNanos = publishedNanos;
        window = nextWindow(quiet);
        long restNanos = pushedNanos + rest(view.value()).toNanos() - changedNanos;
        runtime.after(Duration.ofNanos(Math.max(window.toNanos(), restNanos)), loop, this::pushAll);
    }

    /** Returns the shortest time between two pushes, which grows with the cost of a push. */
    private Duration rest(ServiceView view) {
        long sent = (long) view.instances().size() * (subscribers.size() + ENCODING_SENDS);
        return Duration.ofNanos(Math.min(sent * REST_NANOS, settings.windowMax().toNanos()));
    }

    /**
     * Returns how long to collect changes before the next push (the window). The window doubles
     * during a burst of changes, and shrinks again while nothing changes.
     */
    private Duration nextWindow(long quietNanos) {
        long nanos = window.toNanos();
        long least = settings.windowMin().toNanos();
        if (quietNanos < Math.max(nanos / 2, STORM_WINDOWS * least)) {
            return bounded(2 * nanos);
        }
        long left = quietNanos;
        while (left >= nanos / 2 && nanos > least) {
            left -= nanos / 2;
            nanos /= 2;
        }
        return bounded(nanos);
    }

    private Duration bounded(long nanos) {
        return Duration.ofNanos(
                Math.clamp(
                        nanos,
                        settings.windowMin().toNanos(),
                        settings.cheapWindowMax().toNanos()));
    }

    private void pushAll() {
        if (!pushing.getAsBoolean() && !subscribers.isEmpty()) {
            runtime.after(settings.cheapWindowMax(), loop, this::pushAll);
            return;
        }
        scheduled = false;
        pushedNanos = runtime.nanos();
        for (PushChannel channel : List.copyOf(subscribers.keySet())) {
            push(channel);
        }
    }

    private void push(PushChannel channel) {
        Set<String> clusters = subscribers.get(channel);
        EncodedValue<ServiceView> view = newest;
        if (clusters == null || view == null) {
            return;
        }
        for (String spelling : new ArrayList<>(clusters)) {
            if (!push(channel, spelling, view, sinceNanos)) {
                return;
            }
        }
    }

    /** Pushes a view to one subscription. Returns false if the client is no longer subscribed. */
    private boolean push(
            PushChannel channel, String clusters, EncodedValue<ServiceView> view, long since) {
        Set<String> spellings = subscribers.get(channel);
        if (spellings == null || !spellings.contains(clusters)) {
            return false;
        }
        ChangeEvent.Acknowledgement acknowledgement =
                retries.acknowledgement(this, channel, since, () -> pushAgain(channel, view));
        if (!channel.offer(new ChangeEvent.ServiceChanged(view, clusters, acknowledgement))) {
            unsubscribe(channel);
            return false;
        }
        return true;
    }

    /**
     * Retries a push that the client has not acknowledged, with the newest known view of the
     * service.
     *
     * @param lost the view in the failed push, which is used if no newer view is known
     */
    private void pushAgain(PushChannel channel, EncodedValue<ServiceView> lost) {
        if (newest == null) {
            newest = lost;
        }
        if (pushing.getAsBoolean()) {
            push(channel);
        } else {
            changed(newest, runtime.nanos());
        }
    }
}
