package dev.pharos.server.service.naming;

import dev.pharos.core.access.Action;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.NamePattern;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Resource;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.push.PatternSubscriptions;
import dev.pharos.server.push.PatternSubscriptions.Subscription;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.client.NameListener;
import dev.pharos.server.spi.client.PushChannel;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.NamingStateMachine;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Manages subscriptions to all services, or all configurations, whose names match a pattern.
 * Clients receive only the names that they may read.
 *
 * <p>The class is thread-safe and never blocks.
 *
 * @param <N> the type of the names, for services or for configurations
 */
public final class PatternSubscriptionService<N> {
    private final AccessControl access;
    private final PatternSubscriptions<N> subscriptions;
    private final Names<N> names;
    private final Limits limits;

    /**
     * The limits for pattern subscriptions on this node.
     *
     * @param patterns the maximum number of distinct patterns across all clients
     * @param names the maximum number of names that a client receives for each pattern
     */
    public record Limits(int patterns, int names) {
        public static final Limits STANDARD = new Limits(/* patterns= */ 20, /* names= */ 500);
    }

    /**
     * The difference between the names that a client knows and the names that match its pattern.
     *
     * @param isComplete whether all matching names fit within the limit
     */
    public record Difference<N>(List<N> added, List<N> removed, boolean isComplete) {}

    /**
     * Looks up which services or configurations exist.
     *
     * @param requireCaughtUp throws an exception if this node has not caught up with the cluster
     *     yet
     */
    private record Names<N>(
            Runnable requireCaughtUp,
            Function<Namespace, Stream<N>> in,
            Predicate<N> exist,
            Function<N, Resource> resource) {}

    private PatternSubscriptionService(
            AccessControl access,
            PatternSubscriptions<N> subscriptions,
            Names<N> names,
            Limits limits) {
        this.access = access;
        this.subscriptions = subscriptions;
        this.names = names;
        this.limits = limits;
    }

    /**
     * Creates the subscription manager for services. A service without instances is treated as
     * nonexistent.
     */
    public static PatternSubscriptionService<ServiceName> ofServices(
            AccessControl access,
            PushDispatcher dispatcher,
            NamingStateMachine services,
            Limits limits) {
        Function<Namespace, Stream<ServiceName>> in =
                namespace ->
                        services.services(namespace).stream()
                                .map(EncodedValue::value)
                                .filter(view -> !view.instances().isEmpty())
                                .map(ServiceView::name);
        Predicate<ServiceName> exist = name -> !services.instances(name).isEmpty();
        Names<ServiceName> names = new Names<>(services::requireCaughtUp, in, exist, Resource::of);
        return new PatternSubscriptionService<>(
                access, dispatcher.servicePatterns(), names, limits);
    }

    /**
     * Creates the subscription manager for configurations. A configuration that has only gray
     * releases is treated as nonexistent.
     */
    public static PatternSubscriptionService<ConfigKey> ofConfigs(
            AccessControl access,
            PushDispatcher dispatcher,
            ConfigStateMachine configs,
            Limits limits) {
        Function<Namespace, Stream<ConfigKey>> in =
                namespace ->
                        configs.configs(namespace).stream()
                                .flatMap(view -> view.value().formal().stream())
                                .map(Configuration::key);
        Predicate<ConfigKey> exist = key -> configs.formal(key).isPresent();
        Names<ConfigKey> names = new Names<>(configs::requireCaughtUp, in, exist, Resource::of);
        return new PatternSubscriptionService<>(access, dispatcher.configPatterns(), names, limits);
    }

    /**
     * Subscribes a client, so that it is notified when a matching name is added or removed. This
     * replaces the client's earlier subscription to the same pattern.
     *
     * <p>Fails with {@code TooLarge} if this node has too many patterns, and with {@code
     * Unavailable} or {@code NoLeader} until the node has caught up.
     *
     * @param known the names that the client already knows
     */
    public Difference<N> subscribe(
            Caller caller,
            NamePattern pattern,
            Set<N> known,
            PushChannel channel,
            NameListener<N> listener) {
        names.requireCaughtUp().run();
        Subscription<N> subscription =
                new Subscription<>(pattern, channel, name -> isReadable(caller, name), listener);
        subscriptions.add(subscription, limits.patterns());
        Set<N> matching =
                names.in()
                        .apply(pattern.namespace())
                        .filter(name -> subscriptions.matches(pattern, name))
                        .filter(name -> isReadable(caller, name))
                        .collect(Collectors.toCollection(LinkedHashSet::new));
        subscription.setVacancies(limits.names() - matching.size());
        List<N> removed = known.stream().filter(name -> !matching.contains(name)).toList();
        int kept = known.size() - removed.size();
        List<N> added =
                matching.stream()
                        .filter(name -> !known.contains(name))
                        .limit(Math.max(0, limits.names() - kept))
                        .toList();
        return new Difference<>(added, removed, matching.size() <= limits.names());
    }

    /** Returns whether a name exists and the caller may read it. */
    public boolean exists(Caller caller, N name) {
        return names.exist().test(name) && isReadable(caller, name);
    }

    private boolean isReadable(Caller caller, N name) {
        return access.permits(caller, Action.READ, names.resource().apply(name));
    }

    /** Ends a client's subscription to a pattern, if it has one. */
    public void unsubscribe(NamePattern pattern, PushChannel channel) {
        subscriptions.remove(pattern, channel);
    }
}
