package dev.pharos.server.push;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.NamePattern;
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
 * Subscriptions of connected clients to all services, or all configurations, whose names match a
 * pattern.
 *
 * <p>A change costs a comparison with each distinct pattern, and nothing while there are none.
 * Thread: any; never blocks.
 *
 * @param <N> name of a service or of a configuration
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

        /** The limit of names less those that match; at 0, the client learns of no new ones. */
        private final AtomicInteger vacancies = new AtomicInteger(Integer.MAX_VALUE / 2);

        /** {@code isReadable} returns whether the client may know of a name. */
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

        /** Sets the number of names that may be added; negative if too many match already. */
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
     * Adds a subscription, which replaces that of the same client to the same pattern. Changes that
     * are published from now on are sent.
     *
     * <p>Fails: {@code TooLarge}, if there would be more than {@code patternsMax} patterns.
     */
    public synchronized void add(Subscription<N> subscription, int patternsMax) {
        Map<PushChannel, Subscription<N>> same = byPattern.get(subscription.pattern);
        if (same == null) {
            if (byPattern.size() >= patternsMax) {
                throw FaultException.tooLarge("patterns", byPattern.size() + 1L, patternsMax);
            }
            same = new ConcurrentHashMap<>();
            byPattern.put(subscription.pattern, same);
        }
        end(same.put(subscription.channel, subscription));
    }

    /** Ends the subscription of a client to a pattern; no effect if there is none. */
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
     * Notifies the subscribed clients of a name that was added or removed. Order: after this was
     * published.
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
