package dev.pharos.server.api.rpc;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.api.grpc.GrpcConnection;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.grpc.PushRequest;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.service.config.ListenedConfig;
import dev.pharos.server.service.config.listen.ListenSession;
import dev.pharos.server.spi.client.ChangeEvent;
import dev.pharos.server.spi.client.ClientCache;
import dev.pharos.server.spi.client.Subscriber;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** The configurations that one gRPC client listens to, and the notifications about them. */
final class ConfigListening {
    /**
     * The minimum interval between two notifications about the same configuration. Python clients
     * lose a notification that arrives while they are still fetching the previous change.
     */
    private static final Duration CONFIG_PAUSE = Duration.ofMillis(100);

    private final Map<ConfigKey, ListenedConfig> listenedConfigs = new ConcurrentHashMap<>();

    /** The changed configurations that the client has been notified of but has not fetched yet. */
    private final Set<ConfigKey> announced = ConcurrentHashMap.newKeySet();

    private final GrpcConnection connection;
    private final RpcDispatcher.Services services;
    private final ListenSession session;
    private final ClientCache cache;
    private final boolean listensLate;
    private final RelistenDelay relisten;

    /** Whether the client has neither read nor listened on this connection. */
    private volatile boolean isNew = true;

    ConfigListening(
            GrpcConnection connection,
            RpcDispatcher.Services services,
            Subscriber client,
            String socketIp) {
        this.connection = connection;
        this.services = services;
        this.session = services.configs().periods().open(client, socketIp);
        this.cache = new JavaClientCache(connection, services.runtime(), listenedConfigs);
        this.relisten = new RelistenDelay(services.runtime(), connection::sinceRedirect);
        Optional<Duration> delay = connection.setup().listenDelay();
        this.listensLate = delay.isPresent();
        delay.ifPresent(
                time ->
                        services.configs()
                                .listeners()
                                .expectListener(
                                        client,
                                        Namespace.of(connection.setup().namespace()),
                                        time));
    }

    /** Returns whether the SDK repeats its listen requests only long after a reconnect. */
    boolean listensLate() {
        return listensLate;
    }

    /**
     * Returns a stage that completes when a listen request may be answered. A new client usually
     * reads before it listens. If its first request is a listen request with an md5, it counts as
     * reconnected.
     */
    CompletionStage<Void> awaitAnswerTime(
            List<ListenedConfig> named, List<ListenedConfig> changed) {
        boolean hasReconnected = isNew && named.stream().anyMatch(one -> !one.md5().isEmpty());
        isNew = false;
        if (!connection.setup().isJavaSdk()) {
            return CompletableFuture.completedStage(null);
        }
        return hasReconnected && changed.isEmpty()
                ? relisten.awaitAfterReconnect()
                : relisten.await();
    }

    void hasListened() {
        services.configs().listeners().noteListen(connection.id());
    }

    ListenSession session() {
        return session;
    }

    /**
     * Records that the client listens to a configuration. The data id, group, namespace and md5 are
     * stored as the client sent them. Returns false if the client was already listening to this
     * configuration. Fails with {@code TooLarge} if the client listens to too many configurations.
     */
    boolean add(ListenedConfig listening) {
        ConfigKey key = listening.key();
        if (listenedConfigs.size() >= ConnectedClient.SUBSCRIPTIONS_MAX
                && !listenedConfigs.containsKey(key)) {
            throw ConnectedClient.tooMany("configListenContexts");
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
        isNew = false;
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

    void remove(ConfigKey key) {
        listenedConfigs.remove(key);
        session.unlistens(key);
        announced.remove(key);
    }

    boolean offer(ChangeEvent.ConfigChanged changed) {
        ListenedConfig listening = listenedConfigs.get(changed.key());
        if (listening == null) {
            return !connection.isClosed();
        }
        announced.add(changed.key());
        session.notified();
        relisten.configChanged();
        return connection.offer(new ConfigPush(changed, listening));
    }

    String md5(ConfigKey key) {
        ListenedConfig listening = listenedConfigs.get(key);
        return listening == null ? ConfigContent.NO_MD5 : listening.md5();
    }

    Optional<ClientCache> cache() {
        return Optional.of(cache).filter(_ -> connection.setup().isJavaSdk());
    }

    /** Ends the records about the listener. */
    void disconnected() {
        session.end(ListenSession.Ending.of(connection.end()));
        services.configs().listeners().noteDisconnect(connection.id());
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
}
