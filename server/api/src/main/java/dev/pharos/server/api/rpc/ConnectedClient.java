package dev.pharos.server.api.rpc;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.contact.CloseDetails;
import dev.pharos.core.contact.ConnectionEnd;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.grpc.GrpcConnection;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.grpc.PushRequest;
import dev.pharos.server.api.json.IpAddressParser;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.naming.ServiceJson;
import dev.pharos.server.service.config.ListenedConfig;
import dev.pharos.server.service.config.listen.ListenSession;
import dev.pharos.server.spi.BufferBudget;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.ClientPort;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.client.ChangeEvent;
import dev.pharos.server.spi.client.ClientCache;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.client.PushChannel;
import dev.pharos.server.spi.client.ServiceList;
import dev.pharos.server.spi.client.SharedTail;
import dev.pharos.server.spi.client.Subscriber;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client that is connected over gRPC, as the service layer sees it. The client can register
 * instances and subscribe to changes.
 */
final class ConnectedClient implements PushChannel, Redirects.Client {
    /**
     * The maximum number of subscriptions of one client. It equals the size of the connection's
     * push queue. That queue keeps at most one push for each subscription, so it cannot overflow.
     */
    private static final int SUBSCRIPTIONS_MAX = 10_000;

    /**
     * The minimum interval between two notifications about the same configuration. Python clients
     * lose a notification that arrives while they are still fetching the previous change.
     */
    private static final Duration CONFIG_PAUSE = Duration.ofMillis(100);

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final GrpcConnection connection;
    private final ConnectionLogin login;
    private volatile @Nullable ParsedIp parsedIp;
    private final String socketIp;
    private final ClientPort port;
    private final ClientId id;
    private final RpcDispatcher.Services services;
    private final ListEncoder encoder;
    private final ListenSession session;
    private final ClientCache cache;
    private final boolean listensLate;
    private final Map<ConfigKey, ListenedConfig> listenedConfigs = new ConcurrentHashMap<>();

    /** The changed configurations that the client has been notified of but has not fetched yet. */
    private final Set<ConfigKey> announced = ConcurrentHashMap.newKeySet();

    /**
     * The client's subscriptions to services. Only the event loop of the connection uses this set.
     */
    private final Set<Subscribed> subscribed = new HashSet<>();

    /**
     * Completes when the client's last listen request is done. Only the event loop of the
     * connection uses this field.
     */
    private CompletionStage<Boolean> lastTurn = CompletableFuture.completedStage(true);

    /**
     * The highest {@link ServiceList#stamp} (timestamp) that this client has received in a
     * response. A push must not send a list with a lower stamp, because the client would replace
     * its list with an older one.
     */
    private final AtomicLong answeredStamp = new AtomicLong();

    private volatile boolean hasInstances;
    private volatile boolean isUsed;

    private record Subscribed(ServiceName service, String clusters) {
        @Override
        public String toString() {
            return service + " " + clusters;
        }
    }

    ConnectedClient(
            GrpcConnection connection, RpcDispatcher.Services services, ListEncoder encoder) {
        this.connection = connection;
        this.login = new ConnectionLogin(connection);
        this.socketIp = connection.remote().getAddress().getHostAddress();
        this.port = new ClientPort(connection.remote().getPort());
        this.id = ClientId.connection(connection.id());
        this.services = services;
        this.encoder = encoder;
        this.session = services.configs().periods().open(subscriber(), socketIp);
        this.cache = new JavaClientCache(connection, services.runtime(), listenedConfigs);
        Optional<Duration> delay = connection.setup().listenDelay();
        this.listensLate = delay.isPresent();
        delay.ifPresent(
                time ->
                        services.configs()
                                .listeners()
                                .expectListener(
                                        subscriber(),
                                        Namespace.of(connection.setup().namespace()),
                                        time));
    }

    /** Returns whether the SDK repeats its listen requests only long after a reconnect. */
    boolean listensLate() {
        return listensLate;
    }

    void hasListened() {
        services.configs().listeners().noteListen(connection.id());
    }

    /** Ends the records about the connection. */
    void disconnected() {
        port.markClosed();
        session.end(ListenSession.Ending.of(connection.end()));
        services.configs().listeners().noteDisconnect(connection.id());
    }

    /**
     * Returns the error message for a fault. Where it helps, the message includes this node's
     * address.
     */
    String message(Fault fault) {
        return services.refusals().name(fault).message();
    }

    ClientId id() {
        return id;
    }

    ListenSession listenSession() {
        return session;
    }

    /**
     * Returns the IP address that the client reports for itself. If it reports no usable address,
     * returns the remote address of the connection. Gray releases are matched against the result.
     */
    String ip() {
        String reported = connection.setup().clientIp();
        ParsedIp last = parsedIp;
        if (last == null || !last.reported.equals(reported)) {
            last = new ParsedIp(reported, IpAddressParser.reportedAddress(reported, socketIp));
            parsedIp = last;
        }
        return last.ip;
    }

    /**
     * Returns the tag that the client sent as a connection label. Gray releases by tag are matched
     * against it. Nacos 2.5.1 reads the same label.
     */
    Optional<String> tag() {
        return Optional.ofNullable(connection.setup().labels().get("app_Vipserver-Tag"));
    }

    @Override
    public String origin() {
        Map<String, String> labels = connection.setup().labels();
        return ip() + ' ' + labels.get("module") + ' ' + labels.get("taskId");
    }

    /**
     * Records that the client may have ephemeral instances, which are removed when this connection
     * ends.
     */
    void setHasInstances() {
        hasInstances = true;
    }

    CloseDetails closeDetails() {
        return new CloseDetails(connection.isClosedByPeer(), connection.setup().clientIp());
    }

    @Override
    public boolean hasInstances() {
        return hasInstances;
    }

    void setUsed() {
        isUsed = true;
    }

    @Override
    public boolean isUsed() {
        return isUsed;
    }

    @Override
    public void reset(Optional<NodeAddress> target) {
        connection.reset(target);
    }

    /** Returns the caller of a request that has not been authenticated yet. */
    Caller caller() {
        return new Caller(ip(), connection.setup().clientVersion(), app(), "").from(socketIp, port);
    }

    BufferBudget.Holding holding() {
        return connection.holding();
    }

    ConnectionLogin login() {
        return login;
    }

    /**
     * Runs a task after all earlier tasks of this client have completed. Call this on the event
     * loop of the connection.
     */
    <T> CompletionStage<T> inOrder(Supplier<CompletionStage<T>> next) {
        CompletionStage<T> done = lastTurn.thenCompose(_ -> next.get());
        lastTurn = done.handle((_, failure) -> failure == null);
        return done;
    }

    /**
     * Records that the client listens to a configuration. The data id, group, namespace and md5 are
     * stored as the client sent them. Returns false if the client was already listening to this
     * configuration. Fails with {@code TooLarge} if the client listens to too many configurations.
     */
    boolean addListened(ListenedConfig listening) {
        ConfigKey key = listening.key();
        if (listenedConfigs.size() >= SUBSCRIPTIONS_MAX && !listenedConfigs.containsKey(key)) {
            throw tooMany("configListenContexts");
        }
        return listenedConfigs.put(key, listening) == null;
    }

    /**
     * Delays the pushes about these changed configurations. Call this before sending a listen
     * response that reports the changes.
     *
     * <p>After such a response, the client fetches the configurations. Some clients lose a push
     * that arrives during the fetch.
     */
    void delayAnnounced(List<ListenedConfig> changed) {
        if (!changed.isEmpty()) {
            List<ConfigKey> keys = changed.stream().map(ListenedConfig::key).toList();
            announced.addAll(keys);
            connection.pause(keys, CONFIG_PAUSE);
        }
    }

    /**
     * Delays the next notification about a configuration that the client is fetching. Call this
     * before reading the content, so that a new notification cannot overtake the response.
     *
     * <p>Only the first fetch after a notification causes a delay. Otherwise a client that fetches
     * constantly would never be notified.
     */
    void delayFetched(ConfigKey key) {
        if (listensLate) {
            services.configs().listeners().noteRead(connection.id());
        }
        if (announced.remove(key)) {
            connection.pause(List.of(key), CONFIG_PAUSE);
        }
    }

    /**
     * Records the md5 of the content that a listening client has just fetched, so that the server
     * knows which version the client has. A client also reports its md5 in its next listen request,
     * but the Python and Rust SDKs send that request only minutes later.
     */
    void fetched(ConfigKey key, Optional<ConfigView.SelectedVersion> found) {
        String md5 = found.map(one -> one.content().md5()).orElse(ConfigContent.NO_MD5);
        session.fetched(
                key, found, Optional.ofNullable(listenedConfigs.get(key)).map(ListenedConfig::md5));
        listenedConfigs.computeIfPresent(
                key,
                (_, known) ->
                        new ListenedConfig(known.dataId(), known.group(), known.tenant(), md5));
    }

    boolean isClosed() {
        return connection.isClosed();
    }

    @Override
    public void close(String reason) {
        connection.close(reason, ConnectionEnd.MOVED);
    }

    /**
     * Records a subscription, and returns whether it is new. Fails with {@code TooLarge} if the
     * client has too many subscriptions.
     */
    boolean addSubscription(ServiceName service, String clusters) {
        Subscribed subscription = new Subscribed(service, clusters);
        if (subscribed.size() >= SUBSCRIPTIONS_MAX && !subscribed.contains(subscription)) {
            throw tooMany("subscriptions");
        }
        return subscribed.add(subscription);
    }

    void removeSubscription(ServiceName service, String clusters) {
        subscribed.remove(new Subscribed(service, clusters));
    }

    private static FaultException tooMany(String what) {
        return FaultException.tooLarge(what, SUBSCRIPTIONS_MAX + 1L, SUBSCRIPTIONS_MAX);
    }

    void removeListened(ConfigKey key) {
        listenedConfigs.remove(key);
        session.unlistens(key);
        announced.remove(key);
    }

    /** Queues a push that does not come from a {@link ChangeEvent}. */
    void offer(PushRequest push) {
        connection.offer(push);
    }

    @Override
    public boolean offer(ChangeEvent event) {
        return switch (event) {
            case ChangeEvent.ServiceChanged changed -> offer(changed);
            case ChangeEvent.ConfigChanged changed -> {
                ListenedConfig listening = listenedConfigs.get(changed.key());
                if (listening == null) {
                    yield !connection.isClosed();
                }
                announced.add(changed.key());
                session.notified();
                yield connection.offer(new ConfigPush(changed, listening));
            }
        };
    }

    private boolean offer(ChangeEvent.ServiceChanged changed) {
        if (!RpcResponses.hasMany(changed.view())) {
            return connection.offer(new ServicePush(changed, null));
        }
        var _ =
                encoder.encode(changed.view().value().name(), changed.clusters(), this)
                        .whenComplete(
                                (list, _) -> connection.offer(new ServicePush(changed, list)));
        return !connection.isClosed();
    }

    @Override
    public Subscriber subscriber() {
        return new Subscriber(
                connection.id(),
                ip(),
                connection.remote().getPort(),
                connection.setup().clientVersion(),
                app());
    }

    @Override
    public String md5(ConfigKey key) {
        ListenedConfig listening = listenedConfigs.get(key);
        return listening == null ? ConfigContent.NO_MD5 : listening.md5();
    }

    @Override
    public Optional<ClientCache> cache() {
        return Optional.of(cache).filter(_ -> connection.setup().isJavaSdk());
    }

    private String app() {
        return connection.setup().labels().getOrDefault("AppName", "unknown");
    }

    /**
     * Records that this instance list is sent in a response, so that no later push sends an older
     * list. Returns the argument.
     */
    ServiceList answered(ServiceList list) {
        answeredStamp.accumulateAndGet(list.stamp(), Math::max);
        return list;
    }

    /**
     * Returns the length of a message's end as this client gets it. The first call may compress
     * that end, so make it on the encoder's thread if the end is large.
     */
    int prepare(SharedTail tail) {
        return connection.acceptsGzip() && Payload.isCompressed(tail)
                ? tail.compress()
                : tail.bytes().length;
    }

    /**
     * Pushes the instance list of a service.
     *
     * <p>The list is read just before the push is sent. A list that was read earlier could
     * overwrite a newer list, which the client has meanwhile got in a response.
     *
     * <p>Long lists are an exception. They are read and encoded before the push is queued, so that
     * encoding does not delay the event loop. If the service changes after that, another push
     * follows.
     */
    private final class ServicePush implements PushRequest {
        private static final String TYPE = "NotifySubscriberRequest";

        private final ChangeEvent.ServiceChanged changed;
        private final @Nullable ServiceList encoded;
        private final Subscribed subscription;
        private long sentNanos;

        /**
         * Creates the push.
         *
         * @param encoded the instance list if it is long and was already encoded, otherwise null
         */
        ServicePush(ChangeEvent.ServiceChanged changed, @Nullable ServiceList encoded) {
            this.changed = changed;
            this.encoded = encoded;
            this.subscription = new Subscribed(changed.view().value().name(), changed.clusters());
        }

        @Override
        public Object key() {
            return subscription;
        }

        @Override
        public int approximateLength() {
            return prepare(
                    end(
                            encoded == null
                                    ? services.instances().localView(service())
                                    : encoded.view()));
        }

        private SharedTail end(EncodedValue<ServiceView> view) {
            return ServiceJson.grpcEnd(view, changed.clusters(), false);
        }

        private ServiceList list() {
            ServiceList list = encoded;
            return list != null
                            && list.stamp() > answeredStamp.get()
                            && RpcResponses.hasMany(services.instances().localView(service()))
                    ? list
                    : services.instances().list(service());
        }

        @Override
        public Payload payload(String requestId) {
            sentNanos = System.nanoTime();
            services.pushes().sent();
            ServiceList list = list();
            byte[] names = list.view().encoded(ServicePush.class, ServicePush::names);
            return Payload.request(TYPE, requestId, names)
                    .continuedWith(ServiceJson.grpcOpening(list), end(list.view()));
        }

        private static byte[] names(ServiceView view) {
            ServiceName service = view.name();
            return JsonWriter.object(
                    json ->
                            json.text("namespace", service.namespace().id())
                                    .text("serviceName", service.name())
                                    .text("groupName", service.group())
                                    .text("module", "naming"));
        }

        private ServiceName service() {
            return changed.view().value().name();
        }

        @Override
        public void acknowledged() {
            services.pushes().arrived((System.nanoTime() - sentNanos) / NANOS_PER_MILLI);
            changed.acknowledgement().arrived();
        }

        @Override
        public void missing() {
            changed.acknowledgement().missing();
        }
    }

    private record ConfigPush(ChangeEvent.ConfigChanged changed, ListenedConfig listening)
            implements PushRequest {
        @Override
        public Object key() {
            return changed.key();
        }

        @Override
        public Duration pause() {
            return CONFIG_PAUSE;
        }

        @Override
        public Payload payload(String requestId) {
            byte[] body =
                    JsonWriter.object(
                            json -> ConfigRpc.write(json, listening).text("module", "config"));
            return Payload.request("ConfigChangeNotifyRequest", requestId, body);
        }

        @Override
        public void acknowledged() {
            changed.acknowledgement().arrived();
        }

        @Override
        public void missing() {
            changed.acknowledgement().missing();
        }
    }

    /**
     * The cached result of {@link #ip}, which every request needs. A client can report a new
     * address in another ConnectionSetupRequest.
     */
    private record ParsedIp(String reported, String ip) {}
}
