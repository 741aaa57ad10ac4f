package dev.pharos.server.push;

import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.IpAddresses;
import dev.pharos.core.model.NamePattern;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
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
import java.util.Collections;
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
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/**
 * Sends changes of services and configurations to subscribed clients.
 *
 * <p>Changes of a service are collected for a short window, and then the newest view is sent. The
 * window grows while changes continue. So a single change arrives within milliseconds, and a burst
 * of changes costs only two messages per second for each subscriber.
 *
 * <p>If a client does not acknowledge a push, the newest view is sent again with a growing delay.
 * The dispatcher never disconnects a client, because the connection itself detects dead clients.
 *
 * <p>Methods throw a {@code Busy} fault if too many requests are queued, and an {@code Unavailable}
 * fault if subscriptions have reached their memory limit. {@link #removeChannel} is never refused.
 * All methods are thread-safe and non-blocking, because they pass their work to a single loop that
 * owns the state.
 */
public final class PushDispatcher {
    // The measured heap usage of a watched name, a subscription and a listener, not counting their
    // strings.
    private static final long WATCHED_BYTES = 300;
    private static final long SUBSCRIPTION_BYTES = 400;
    private static final long LISTENER_BYTES = 200;

    /** The part of a client's agent and application name that these sizes include. */
    private static final long USUAL_NAMES_BYTES = 200;

    private final NodeRuntime runtime;
    private final AnsweredPolls answeredPolls;
    private final PendingListeners pendingListeners;
    private final PushSettings settings;
    private final Executor loop;
    private final PushRetries serviceRetries;
    private final PushRetries configRetries;
    private final PatternSubscriptions<ServiceName> servicePatterns;
    private final PatternSubscriptions<ConfigKey> configPatterns;

    /**
     * The services that have subscribers. Only the dispatcher's thread changes this map, but any
     * thread may read it.
     */
    private final Map<ServiceName, WatchedService> services = new ConcurrentHashMap<>();

    /**
     * The configurations that have listeners. Only the dispatcher's thread changes this map, but
     * any thread may read it.
     */
    private final Map<ConfigKey, WatchedConfig> configs = new ConcurrentHashMap<>();

    /**
     * The subscriptions of each client. Only the dispatcher's thread changes this map. Other
     * threads read it to check whether a client already listens to a configuration.
     */
    private final Map<PushChannel, ClientSubscriptions> clientSubscriptions =
            new ConcurrentHashMap<>();

    /**
     * The memory that all subscriptions and listeners use. Only the dispatcher's thread changes
     * this value.
     */
    private final AtomicLong bytes = new AtomicLong();

    private final LongAdder serviceChanges = new LongAdder();

    private volatile boolean pushing = true;
    private volatile BiPredicate<ConfigKey, PushChannel> isHeld = (_, _) -> false;

    /** The number of client requests that are queued for the dispatcher's thread. */
    private final AtomicInteger waiting = new AtomicInteger();

    /** The number of queued tasks that remove listeners. */
    private final AtomicInteger queuedRemovals = new AtomicInteger();

    /**
     * The service changes that are waiting for the dispatcher's thread. Only the newest view of
     * each service is kept.
     */
    private final Map<ServiceName, EncodedValue<ServiceView>> unseen = new ConcurrentHashMap<>();

    /**
     * The services and configurations that one client subscribes to. They are stored by client, so
     * that cleaning up after a disconnect is fast.
     */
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
        this.pendingListeners = new PendingListeners(runtime);
        this.settings = settings;
        this.loop = runtime.loop("push");
        this.serviceRetries =
                new PushRetries(runtime, settings, loop, meter.services(), meter.missing());
        this.configRetries =
                new PushRetries(runtime, settings, loop, meter.configs(), meter.missing());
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
     * <p>The current view is also pushed once after a short delay. Clients of Nacos 2.x and 3.x
     * need this push after a reconnect, because they then ignore the instances in the subscribe
     * response.
     *
     * @param current supplies the current view of the service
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
                    ClientSubscriptions interest = subscriptionsOf(channel);
                    interest.services.add(service);
                    if (watched.subscribe(channel, clusters, current)) {
                        addBytes(interest, SUBSCRIPTION_BYTES + clusters.length());
                    }
                });
    }

    /**
     * Ends the client's subscription that has exactly this {@code clusters} string. Its other
     * subscriptions are kept.
     */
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

    /**
     * Turns pushes about services on or off. When pushes are turned on again, each service that has
     * changed is pushed once.
     */
    public void setPushing(boolean isWanted) {
        pushing = isWanted;
    }

    /** Sets the test for the listeners that must not be notified. The test must not block. */
    public void setHeldListeners(BiPredicate<ConfigKey, PushChannel> test) {
        isHeld = test;
    }

    /**
     * Makes {@code channel} a listener of a configuration. Repeating the call uses no more memory,
     * so a repeated call succeeds even when the memory limit is reached.
     */
    public void watch(ConfigKey key, PushChannel channel) {
        // Read this counter first, because a queued task may still remove the listener.
        boolean isRemovalQueued = queuedRemovals.get() > 0;
        ClientSubscriptions known = clientSubscriptions.get(channel);
        if (known == null || !known.configs.contains(key)) {
            requireMemory();
        } else if (!isRemovalQueued) {
            // The client already listens. This is common, because clients repeat all their
            // listeners after each change.
            return;
        }
        request(
                () -> {
                    configs.computeIfAbsent(key, this::createWatched).watch(channel);
                    ClientSubscriptions interest = subscriptionsOf(channel);
                    if (interest.configs.add(key)) {
                        addBytes(interest, LISTENER_BYTES);
                    }
                });
    }

    public void unwatch(ConfigKey key, PushChannel channel) {
        admitRequest();
        queuedRemovals.incrementAndGet();
        runAdmitted(
                () -> {
                    ClientSubscriptions interest = clientSubscriptions.get(channel);
                    if (interest != null && interest.configs.remove(key)) {
                        addBytes(interest, -LISTENER_BYTES);
                        removeFrom(key, channel);
                        dropIfIdle(channel, interest);
                    }
                    queuedRemovals.decrementAndGet();
                });
    }

    /** Removes a client with all its subscriptions and listeners. */
    public void removeChannel(PushChannel channel) {
        servicePatterns.removeChannel(channel);
        configPatterns.removeChannel(channel);
        queuedRemovals.incrementAndGet();
        loop.execute(
                () -> {
                    ClientSubscriptions interest = clientSubscriptions.remove(channel);
                    if (interest != null) {
                        addBytes(interest, -interest.bytes);
                        interest.services.forEach(service -> removeFrom(service, channel));
                        interest.configs.forEach(key -> removeFrom(key, channel));
                    }
                    queuedRemovals.decrementAndGet();
                });
    }

    /**
     * Pushes a new view of a service to its subscribers. Call this in the order in which the state
     * machine publishes views.
     *
     * <p>A client may miss this push if its request to subscribe is still queued. That client gets
     * the current view shortly after it has subscribed.
     */
    public void changed(ServiceName service, EncodedValue<ServiceView> view) {
        serviceChanges.increment();
        // Keep the order of the two reads: "waiting" first, then "services". A request adds its
        // service to "services" before it decrements "waiting", so the opposite order could miss a
        // new subscriber.
        boolean isAwaited = waiting.get() > 0 || services.containsKey(service);
        if (isAwaited && unseen.put(service, view) == null) {
            long sinceNanos = runtime.nanos();
            loop.execute(() -> publishUnseen(service, sinceNanos));
        }
    }

    /** Notifies the listeners of a configuration that it has been changed or removed. */
    public void changed(ConfigKey key) {
        // Skip the notification if no client listens to the configuration and no request is queued.
        // A client that starts to listen later reads the new content itself. Keep the order of the
        // two reads: "waiting" first, then "configs". A request adds its key to "configs" before it
        // decrements "waiting", so the opposite order could miss a new listener.
        if (waiting.get() == 0 && !configs.containsKey(key)) {
            return;
        }
        long sinceNanos = runtime.nanos();
        loop.execute(
                () -> {
                    WatchedConfig watched = configs.get(key);
                    if (watched != null) {
                        watched.changed(key, sinceNanos, isHeld);
                    }
                });
    }

    /** Returns the clients that have at least one subscription or listener. */
    public CompletionStage<List<Subscriber>> clients() {
        return query(
                () -> clientSubscriptions.keySet().stream().map(PushChannel::subscriber).toList());
    }

    /** Returns the subscriptions and listeners of the clients at the given IP addresses. */
    public CompletionStage<List<ClientInterests>> interests(Set<String> ips) {
        return query(
                () ->
                        clientSubscriptions.entrySet().stream()
                                .filter(entry -> entry.getKey().subscriber().isIn(ips))
                                .map(entry -> entry.getValue().of(entry.getKey()))
                                .toList());
    }

    /**
     * Returns the IP addresses of the clients that subscribe or listen in the given namespaces. The
     * search for matching names runs on the calling thread, to keep work off the dispatcher's
     * thread.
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

    /** Returns the total number of service changes so far. */
    public long serviceChanges() {
        return serviceChanges.sum();
    }

    /** Returns the clients that currently have an unacknowledged push. */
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

    /**
     * Returns the services that a client subscribes to, or empty if the client is not connected to
     * this node.
     */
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
        return query(() -> watchersOf(key));
    }

    public PendingListeners pendingListeners() {
        return pendingListeners;
    }

    public AnsweredPolls answeredPolls() {
        return answeredPolls;
    }

    /**
     * Returns the listeners of the given configurations. This includes long-polling clients that
     * have just received a response and have not polled again yet.
     */
    CompletionStage<List<Listener>> listeners(List<ConfigKey> keys) {
        return query(
                () -> {
                    List<Listener> all = new ArrayList<>(answeredPolls.away(Set.copyOf(keys)));
                    for (ConfigKey key : keys) {
                        watchersOf(key).forEach(channel -> all.add(listener(key, channel)));
                    }
                    return all;
                });
    }

    private static Listener listener(ConfigKey key, PushChannel channel) {
        var presence =
                channel.hasReturned(key) ? Listener.Presence.RETURNED : Listener.Presence.WAITING;
        return new Listener(key, channel.subscriber(), channel.md5(key), presence);
    }

    /**
     * Returns the configurations that clients at an address listen to, with the md5 that they have.
     */
    public CompletionStage<Map<ConfigKey, String>> watchedBy(String ip) {
        return query(
                () -> {
                    Map<ConfigKey, String> watched = new TreeMap<>();
                    for (var entry : clientSubscriptions.entrySet()) {
                        PushChannel channel = entry.getKey();
                        if (IpAddresses.same(channel.subscriber().ip(), ip)) {
                            for (ConfigKey key : entry.getValue().configs) {
                                watched.put(key, channel.md5(key));
                            }
                        }
                    }
                    return watched;
                });
    }

    /** Returns a live view of the services that have subscribers. */
    public Set<ServiceName> subscribedServices() {
        return Collections.unmodifiableSet(services.keySet());
    }

    /** Returns a live view of the configurations that have listeners. */
    public Set<ConfigKey> listenedConfigs() {
        return Collections.unmodifiableSet(configs.keySet());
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

    /**
     * Runs a client's request on the dispatcher's thread. Throws a {@code Busy} fault if too many
     * requests are queued, and the client then retries.
     */
    private void request(Runnable task) {
        admitRequest();
        runAdmitted(task);
    }

    private void admitRequest() {
        if (waiting.incrementAndGet() > settings.queueCapacity()) {
            waiting.decrementAndGet();
            throw new FaultException(
                    new Fault.Busy(new Phrase("the push queue"), settings.queueCapacity()));
        }
    }

    private void runAdmitted(Runnable task) {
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
                    new Phrase(
                                    "subscriptions and listeners have reached their memory limit of"
                                            + " {max} MB ({key})")
                            .with("max", memory.max() >> 20)
                            .with("key", memory.key()),
                    new Phrase(
                            "give the node a larger heap, or spread the clients over more nodes"));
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
        return WATCHED_BYTES + service.namespace().id().length() + named;
    }

    private static long bytes(ConfigKey key) {
        int named = key.group().length() + key.dataId().length();
        return WATCHED_BYTES + key.namespace().id().length() + named;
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
            addBytes(interest, -interest.bytes);
            clientSubscriptions.remove(channel);
        }
    }

    private List<PushChannel> watchersOf(ConfigKey key) {
        WatchedConfig watched = configs.get(key);
        return watched == null ? List.of() : watched.watchers();
    }

    private ClientSubscriptions subscriptionsOf(PushChannel channel) {
        return clientSubscriptions.computeIfAbsent(
                channel,
                _ -> {
                    ClientSubscriptions interest = new ClientSubscriptions();
                    Subscriber client = channel.subscriber();
                    long names = MemorySize.of(client.agent()) + MemorySize.of(client.app());
                    addBytes(interest, Math.max(0, names - USUAL_NAMES_BYTES));
                    return interest;
                });
    }
}
