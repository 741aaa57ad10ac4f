package dev.pharos.server.push;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.NamePattern;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.client.NameListener;
import dev.pharos.server.spi.client.PushChannel;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Manages the subscriptions of clients to all services, or all configurations, whose names match a
 * pattern.
 *
 * <p>Each added or removed name is compared once with each distinct pattern. If there are no
 * patterns, a change costs nothing. Thread-safe and non-blocking.
 *
 * @param <N> the type of the name of a service or a configuration
 */
public final class PatternSubscriptions<N> {
    private final Executor loop;
    private final BiPredicate<NamePattern, N> matcher;
    private final Map<NamePattern, Map<PushChannel, Subscription<N>>> byPattern =
            new ConcurrentHashMap<>();

    /** Subscription of a client to one pattern. */
    public static final class Subscription<N> {
        private final NamePattern pattern;
        private final PushChannel channel;
        private final Predicate<N> isReadable;
        private final NameListener<N> listener;

        /**
         * How many more matching names this subscription has room for. At 0 or below, the client is
         * no longer notified of new names.
         */
        private final AtomicInteger vacancies = new AtomicInteger(Integer.MAX_VALUE / 2);

        /**
         * Creates a subscription.
         *
         * @param isReadable a test of whether the client is allowed to see a name
         */
        public Subscription(
                NamePattern pattern,
                PushChannel channel,
                Predicate<N> isReadable,
                NameListener<N> listener) {
            this.pattern = pattern;
            this.channel = channel;
            this.isReadable = isReadable;
            this.listener = listener;
        }

        /**
         * Sets how many more matching names this subscription has room for. At 0 or below, the
         * client is no longer notified of new names.
         */
        public void setVacancies(int names) {
            vacancies.set(names);
        }

        private void changed(N name, boolean isAdded) {
            if (isReadable.test(name)) {
                int before = vacancies.getAndAdd(isAdded ? -1 : 1);
                if (!isAdded || before > 0) {
                    listener.changed(name);
                }
            }
        }
    }

    PatternSubscriptions(Executor loop, BiPredicate<NamePattern, N> matcher) {
        this.loop = loop;
        this.matcher = matcher;
    }

    /**
     * Adds a subscription, which receives all changes that are published from now on. It replaces
     * any subscription of the same client to the same pattern.
     *
     * <p>Throws a {@code TooLarge} fault if there would be more than {@code patternsMax} patterns.
     */
    public synchronized void add(Subscription<N> subscription, int patternsMax) {
        Map<PushChannel, Subscription<N>> same = byPattern.get(subscription.pattern);
        if (same == null) {
            FaultException.requireAtMost(
                    new Phrase("patterns"), byPattern.size() + 1L, patternsMax);
            same = new ConcurrentHashMap<>();
            byPattern.put(subscription.pattern, same);
        }
        end(same.put(subscription.channel, subscription));
    }

    /**
     * Ends the subscription of a client to a pattern. Does nothing if there is no such
     * subscription.
     */
    public synchronized void remove(NamePattern pattern, PushChannel channel) {
        byPattern.computeIfPresent(pattern, (_, same) -> without(same, channel));
    }

    /** Ends all subscriptions of a client. */
    synchronized void removeChannel(PushChannel channel) {
        for (NamePattern pattern : byPattern.keySet()) {
            remove(pattern, channel);
        }
    }

    private static <N> @Nullable Map<PushChannel, Subscription<N>> without(
            Map<PushChannel, Subscription<N>> same, PushChannel channel) {
        end(same.remove(channel));
        return same.isEmpty() ? null : same;
    }

    private static void end(@Nullable Subscription<?> subscription) {
        if (subscription != null) {
            subscription.listener.ended();
        }
    }

    public boolean matches(NamePattern pattern, N name) {
        return matcher.test(pattern, name);
    }

    /**
     * Notifies the subscribed clients that a name was added or removed. Call this only when the
     * change is already visible to readers.
     */
    public void changed(N name, boolean isAdded) {
        if (!byPattern.isEmpty()) {
            loop.execute(() -> dispatch(name, isAdded));
        }
    }

    private void dispatch(N name, boolean isAdded) {
        byPattern.forEach(
                (pattern, subscriptions) -> {
                    if (matches(pattern, name)) {
                        subscriptions.values().forEach(one -> one.changed(name, isAdded));
                    }
                });
    }
}
