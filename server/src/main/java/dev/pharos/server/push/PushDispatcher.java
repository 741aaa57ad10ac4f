package dev.pharos.server.push;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.NamePattern;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.client.ClientDirectory.ClientInterests;
import dev.pharos.server.spi.client.ClientDirectory.Listener;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.client.PushChannel;
import dev.pharos.server.spi.client.PushChannel.Subscription;
import dev.pharos.server.spi.client.Subscriber;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Dispatches changes of services and configurations to subscribed clients.
 *
 * <p>All state belongs to one loop; every public method posts to it and returns. A change of a
 * service is sent after a window in which further changes are collected. The window is short after
 * a quiet time and grows while changes continue, so a single change arrives within milliseconds,
 * and a storm of changes costs two messages a second per subscriber. The message always contains
 * the newest view. If the acknowledgement is missing, the newest view is sent again after a growing
 * pause, and nothing else happens: a dead client is detected by its connection.
 *
 * <p>Limit: throws {@code Busy} if more requests wait for the loop than allowed, and {@code
 * Unavailable} if subscriptions use all memory for them. Unsubscribing is never refused. Thread:
 * any; never blocks.
 */
public final class PushDispatcher {
    // Memory without the names, measured in a heap.
    private static final long SUBJECT_BYTES = 300;
    private static final long SUBSCRIPTION_BYTES = 400;
    private static final long LISTENER_BYTES = 200;

    private final NodeRuntime runtime;
    private final AnsweredPolls answeredPolls;
    private final PushSettings settings;
    private final Executor loop;
    private final PushRetries serviceRetries;
    private final PushRetries configRetries;
    private final PatternSubscriptions<ServiceName> servicePatterns;
    private final PatternSubscriptions<ConfigKey> configPatterns;

    /** Changed only on the loop; read by any thread, to find out whether anyone is subscribed. */
    private final Map<ServiceName, WatchedService> services = new ConcurrentHashMap<>();

    /** As {@link #services}. */
    private final Map<ConfigKey, WatchedConfig> configs = new ConcurrentHashMap<>();

    /**
     * Changed only on the loop; read by any thread, to find out whether a client already listens to
     * a configuration.
     */
    private final Map<PushChannel, ClientSubscriptions> clientSubscriptions =
            new ConcurrentHashMap<>();

    /** Memory used by all subscriptions and listeners; changed only on the loop. */
    private final AtomicLong bytes = new AtomicLong();

    private final LongAdder serviceChanges = new LongAdder();

    private volatile boolean pushing = true;

    /** Number of client requests that wait for the loop. */
    private final AtomicInteger waiting = new AtomicInteger();

    /** Newest view of each changed service that the loop has not processed yet. */
    private final Map<ServiceName, EncodedValue<ServiceView>> unseen = new ConcurrentHashMap<>();

    /** Subscriptions of one client, so that they can be removed without a search. */
    private static final class ClientSubscriptions {
        private final Set<ServiceName> services = new HashSet<>();
        private final Set<ConfigKey> configs = ConcurrentHashMap.newKeySet(1);
        private long bytes;

        boolean isEmpty() {
            return services.isEmpty() && configs.isEmpty();
        }

        ClientInterests of(PushChannel channel) {
            Map<ConfigKey, String> listened = new TreeMap<>();
            configs.forEach(key -> listened.put(key, channel.md5(key)));
            return new ClientInterests(
                    channel.subscriber(), services.stream().sorted().toList(), listened);
        }
    }

    public PushDispatcher(NodeRuntime runtime, PushSettings settings, PushMeter meter) {
        this.runtime = runtime;
        this.answeredPolls = new AnsweredPolls(runtime);
        this.settings = settings;
        this.loop = runtime.loop("push");
        this.serviceRetries =
                new PushRetries(
                        runtime,
                        settings,
                        loop,
                        new PushRetries.Meter(meter.services(), meter.missing()));
        this.configRetries =
                new PushRetries(
                        runtime,
                        settings,
                        loop,
                        new PushRetries.Meter(meter.configs(), meter.missing()));
        Executor patterns = runtime.loop("patterns");
        this.servicePatterns = new PatternSubscriptions<>(patterns, NamePattern::matches);
        this.configPatterns = new PatternSubscriptions<>(patterns, NamePattern::matches);
    }

    /** Returns the subscriptions to all services whose names match a pattern. */
    public PatternSubscriptions<ServiceName> servicePatterns() {
        return servicePatterns;
    }

    /** Returns the subscriptions to all configurations whose names match a pattern. */
    public PatternSubscriptions<ConfigKey> configPatterns() {
        return configPatterns;
    }

    /**
     * Notifies {@code channel} of changes of a service from now on.
     *
     * @param current returns the current view. It is sent once, after a while, unless a change was
     *     sent before: clients of 2.x and 3.x ignore the response to a subscription that they renew
     *     after a reconnect
     */
    public void subscribe(
            ServiceName service,
            String clusters,
            PushChannel channel,
            Supplier<EncodedValue<ServiceView>> current) {
        requireMemory();
        request(
                () -> {
                    WatchedService watched = services.computeIfAbsent(service, this::createWatched);
                    ClientSubscriptions interest =
                            clientSubscriptions.computeIfAbsent(
                                    channel, _ -> new ClientSubscriptions());
                    interest.services.add(service);
                    if (watched.subscribe(channel, clusters, current)) {
                        addBytes(interest, SUBSCRIPTION_BYTES + clusters.length());
                    }
                });
    }

    /** Ends the subscription with this spelling of {@code clusters}; others of the client stay. */
    public void unsubscribe(ServiceName service, String clusters, PushChannel channel) {
        request(
                () -> {
                    WatchedService watched = services.get(service);
                    ClientSubscriptions interest = clientSubscriptions.get(channel);
                    if (watched == null
                            || interest == null
                            || !watched.unsubscribe(channel, clusters)) {
                        return;
                    }
                    addBytes(interest, -SUBSCRIPTION_BYTES - clusters.length());
                    if (!watched.hasSubscriber(channel)) {
                        removeFrom(service, channel);
                        interest.services.remove(service);
                        dropIfIdle(channel, interest);
                    }
                });
    }

    /** Turns pushes about services on or off. Changes in between are sent once, afterwards. */
    public void setPushing(boolean isWanted) {
        pushing = isWanted;
    }

    /**
     * Notifies {@code channel} of changes of a configuration from now on. Needs no additional
     * memory if it already listens.
     */
    public void watch(ConfigKey key, PushChannel channel) {
        ClientSubscriptions known = clientSubscriptions.get(channel);
        if (known == null || !known.configs.contains(key)) {
            requireMemory();
        }
        request(
                () -> {
                    configs.computeIfAbsent(key, this::createWatched).watch(channel);
                    ClientSubscriptions interest =
                            clientSubscriptions.computeIfAbsent(
                                    channel, _ -> new ClientSubscriptions());
                    if (interest.configs.add(key)) {
                        addBytes(interest, LISTENER_BYTES);
                    }
                });
    }

    public void unwatch(ConfigKey key, PushChannel channel) {
        request(
                () -> {
                    ClientSubscriptions interest = clientSubscriptions.get(channel);
                    if (interest != null && interest.configs.remove(key)) {
                        addBytes(interest, -LISTENER_BYTES);
                        removeFrom(key, channel);
                        dropIfIdle(channel, interest);
                    }
                });
    }

    /** Removes a client with all its subscriptions and listeners. */
    public void removeChannel(PushChannel channel) {
        servicePatterns.removeChannel(channel);
        configPatterns.removeChannel(channel);
        loop.execute(
                () -> {
                    ClientSubscriptions interest = clientSubscriptions.remove(channel);
                    if (interest != null) {
                        addBytes(interest, -interest.bytes);
                        interest.services.forEach(service -> removeFrom(service, channel));
                        interest.configs.forEach(key -> removeFrom(key, channel));
                    }
                });
    }

    /**
     * Processes a new view of a service. It may overtake an earlier subscription, whose client then
     * gets the current view after a while.
     *
     * <p>Order: as published by the state machine.
     */
    public void changed(ServiceName service, EncodedValue<ServiceView> view) {
        serviceChanges.increment();
        // In this order: a subscription is no longer waiting only when its service is there.
        boolean isAwaited = waiting.get() > 0 || services.containsKey(service);
        if (isAwaited && unseen.put(service, view) == null) {
            long sinceNanos = runtime.nanos();
            loop.execute(() -> publishUnseen(service, sinceNanos));
        }
    }

    /** Processes the change or removal of a configuration. */
    public void changed(ConfigKey key) {
        // In this order, as for services; a later listener reads the new view itself.
        if (waiting.get() == 0 && !configs.containsKey(key)) {
            return;
        }
        long sinceNanos = runtime.nanos();
        loop.execute(
                () -> {
                    WatchedConfig watched = configs.get(key);
                    if (watched != null) {
                        watched.changed(key, sinceNanos);
                    }
                });
    }

    /** Returns the clients that subscribe or listen to something. */
    public CompletionStage<List<Subscriber>> clients() {
        return query(
                () -> clientSubscriptions.keySet().stream().map(PushChannel::subscriber).toList());
    }

    /** Returns what the clients at some IP addresses subscribe and listen to. */
    public CompletionStage<List<ClientInterests>> interests(Set<String> ips) {
        return query(
                () ->
                        clientSubscriptions.entrySet().stream()
                                .filter(entry -> ips.contains(entry.getKey().subscriber().ip()))
                                .map(entry -> entry.getValue().of(entry.getKey()))
                                .toList());
    }

    /**
     * Returns the addresses of the clients that subscribe or listen in some namespaces. Reads the
     * names of all watched services and configurations on the calling thread, and uses the loop
     * only if some of them are in these namespaces.
     */
    public CompletionStage<Map<Namespace, Set<String>>> addressesIn(Set<Namespace> namespaces) {
        var subscribed =
                services.entrySet().stream()
                        .filter(one -> namespaces.contains(one.getKey().namespace()))
                        .toList();
        var listened =
                configs.entrySet().stream()
                        .filter(one -> namespaces.contains(one.getKey().namespace()))
                        .toList();
        if (subscribed.isEmpty() && listened.isEmpty()) {
            return CompletableFuture.completedStage(Map.of());
        }
        return CompletableFuture.supplyAsync(
                () -> {
                    Map<Namespace, Set<String>> found = new HashMap<>();
                    BiConsumer<Namespace, PushChannel> add =
                            (namespace, channel) ->
                                    found.computeIfAbsent(namespace, _ -> new HashSet<>())
                                            .add(channel.subscriber().ip());
                    for (var service : subscribed) {
                        for (Subscription one : service.getValue().subscriptions()) {
                            add.accept(service.getKey().namespace(), one.channel());
                        }
                    }
                    for (var config : listened) {
                        for (PushChannel channel : config.getValue().watchers()) {
                            add.accept(config.getKey().namespace(), channel);
                        }
                    }
                    return found;
                },
                loop);
    }

    /** Returns how often any service has changed. */
    public long serviceChanges() {
        return serviceChanges.sum();
    }

    /** Returns the clients whose acknowledgement of a notification is missing now. */
    public Set<Subscriber> slowSubscribers() {
        Set<Subscriber> slow = new HashSet<>(serviceRetries.unacknowledged());
        slow.addAll(configRetries.unacknowledged());
        return slow;
    }

    /** Returns the subscriptions to a service. */
    public CompletionStage<List<Subscription>> subscriptions(ServiceName service) {
        return query(
                () -> {
                    WatchedService watched = services.get(service);
                    return watched == null ? List.of() : watched.subscriptions();
                });
    }

    /** Returns the number of subscriptions to all services. */
    public CompletionStage<Integer> subscriptions() {
        return CompletableFuture.supplyAsync(
                () -> services.values().stream().mapToInt(WatchedService::subscriptionCount).sum(),
                loop);
    }

    /** Returns the services that a client subscribes to; empty if it is not connected here. */
    public CompletionStage<Optional<Set<ServiceName>>> subscribedBy(String subscriberId) {
        return query(
                () ->
                        clientSubscriptions.entrySet().stream()
                                .filter(one -> one.getKey().subscriber().id().equals(subscriberId))
                                .<Set<ServiceName>>map(
                                        one -> new TreeSet<>(one.getValue().services))
                                .findFirst());
    }

    /** Returns the listeners of a configuration. */
    public CompletionStage<List<PushChannel>> watchers(ConfigKey key) {
        return query(
                () -> {
                    WatchedConfig watched = configs.get(key);
                    return watched == null ? List.of() : watched.watchers();
                });
    }

    public AnsweredPolls answeredPolls() {
        return answeredPolls;
    }

    /** Returns the listeners of some configurations, also those that are between two polls. */
    CompletionStage<List<Listener>> listeners(List<ConfigKey> keys) {
        return query(
                () -> {
                    List<Listener> all = new ArrayList<>(answeredPolls.away(Set.copyOf(keys)));
                    for (ConfigKey key : keys) {
                        WatchedConfig watched = configs.get(key);
                        for (PushChannel channel :
                                watched == null ? List.<PushChannel>of() : watched.watchers()) {
                            all.add(
                                    new Listener(
                                            key,
                                            channel.subscriber(),
                                            channel.md5(key),
                                            channel.hasReturned(key)
                                                    ? Listener.Presence.RETURNED
                                                    : Listener.Presence.WAITING));
                        }
                    }
                    return all;
                });
    }

    /**
     * Returns the configurations that clients at an address listen to, with the md5 that they have.
     */
    public CompletionStage<Map<ConfigKey, String>> watchedBy(String ip) {
        return query(
                () -> {
                    Map<ConfigKey, String> watched = new TreeMap<>();
                    clientSubscriptions.forEach(
                            (channel, interest) -> {
                                if (channel.subscriber().ip().equals(ip)) {
                                    interest.configs.forEach(
                                            key -> watched.put(key, channel.md5(key)));
                                }
                            });
                    return watched;
                });
    }

    /** Returns the memory used by all subscriptions and listeners. */
    public long bytes() {
        return bytes.get();
    }

    private <T> CompletionStage<T> query(Supplier<T> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        request(() -> answer.complete(question.get()));
        return answer;
    }

    /** Runs a client's request on the loop. Refuses it if too many wait; the client repeats it. */
    private void request(Runnable task) {
        if (waiting.incrementAndGet() > settings.queueCapacity()) {
            waiting.decrementAndGet();
            throw new FaultException(new Fault.Busy("push", settings.queueCapacity()));
        }
        loop.execute(
                () -> {
                    task.run();
                    waiting.decrementAndGet();
                });
    }

    private void requireMemory() {
        PushSettings.Memory memory = settings.memory();
        if (bytes.get() + waiting.get() * SUBSCRIPTION_BYTES > memory.max()) {
            throw FaultException.unavailable(
                    "subscriptions and listeners use all of the %d MB for them (%s)"
                            .formatted(memory.max() >> 20, memory.key()),
                    "give the node a larger heap, or the clients more nodes");
        }
    }

    private void addBytes(ClientSubscriptions interest, long more) {
        interest.bytes += more;
        bytes.addAndGet(more);
    }

    private WatchedService createWatched(ServiceName service) {
        bytes.addAndGet(bytes(service));
        return new WatchedService(runtime, settings, loop, serviceRetries, () -> pushing);
    }

    private WatchedConfig createWatched(ConfigKey key) {
        bytes.addAndGet(bytes(key));
        return new WatchedConfig(configRetries);
    }

    private static long bytes(ServiceName service) {
        int named = service.group().length() + service.name().length();
        return SUBJECT_BYTES + service.namespace().id().length() + named;
    }

    private static long bytes(ConfigKey key) {
        int named = key.group().length() + key.dataId().length();
        return SUBJECT_BYTES + key.namespace().id().length() + named;
    }

    private void publishUnseen(ServiceName service, long sinceNanos) {
        EncodedValue<ServiceView> view = unseen.remove(service);
        WatchedService watched = services.get(service);
        if (view != null && watched != null) {
            watched.changed(view, sinceNanos);
        }
    }

    private void removeFrom(ServiceName service, PushChannel channel) {
        WatchedService watched = services.get(service);
        if (watched != null && watched.unsubscribe(channel)) {
            services.remove(service);
            bytes.addAndGet(-bytes(service));
        }
    }

    private void removeFrom(ConfigKey key, PushChannel channel) {
        WatchedConfig watched = configs.get(key);
        if (watched != null && watched.unwatch(channel)) {
            configs.remove(key);
            bytes.addAndGet(-bytes(key));
        }
    }

    private void dropIfIdle(PushChannel channel, ClientSubscriptions interest) {
        if (interest.isEmpty()) {
            clientSubscriptions.remove(channel);
        }
    }
}
