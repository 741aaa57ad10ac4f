package dev.pharos.server.api.rpc;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.grpc.GrpcConnection;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.grpc.PushRequest;
import dev.pharos.server.api.json.InvalidJsonException;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.service.config.ListenedConfig;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.client.ClientCache;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the cache of a Java client with a {@code ClientConfigMetricRequest}, which the Java SDK
 * answers since 2.0.
 *
 * <p>Each request names one configuration. The client does not split its response, and the sizes of
 * its contents are unknown, so a response with several contents could exceed any limit.
 */
final class JavaClientCache implements ClientCache {
    /** Ends the wait if the connection closes, because a push then has no outcome. */
    private static final Duration TIMEOUT = Duration.ofSeconds(6);

    /** The client's own read waits meanwhile, usually for three seconds. */
    private static final Duration SNAPSHOT_TIMEOUT = Duration.ofSeconds(1);

    /** How long a client is left alone after it has not answered. */
    private static final Duration REST = Duration.ofSeconds(10);

    private final GrpcConnection connection;
    private final NodeRuntime runtime;
    private final Map<ConfigKey, ListenedConfig> listened;
    private volatile long restsUntilNanos;

    JavaClientCache(
            GrpcConnection connection,
            NodeRuntime runtime,
            Map<ConfigKey, ListenedConfig> listened) {
        this.connection = connection;
        this.runtime = runtime;
        this.listened = listened;
        this.restsUntilNanos = runtime.nanos();
    }

    @Override
    public CompletionStage<Optional<String>> content(ConfigKey key) {
        ListenedConfig config = listened.get(key);
        return config == null
                ? CompletableFuture.completedStage(Optional.empty())
                : ask("cacheData", config, TIMEOUT)
                        .thenApply(text -> text.filter(one -> !one.isEmpty()));
    }

    @Override
    public CompletionStage<Optional<String>> snapshot(ConfigKey key, String tenant) {
        var config = new ListenedConfig(key.dataId(), key.group(), Optional.of(tenant), "");
        return ask("snapshotData", config, SNAPSHOT_TIMEOUT);
    }

    /** Returns an empty text if the client has no content, and nothing if it does not answer. */
    private CompletionStage<Optional<String>> ask(
            String type, ListenedConfig config, Duration timeout) {
        var response = new CompletableFuture<Optional<Payload>>();
        if (runtime.nanos() - restsUntilNanos < 0
                || !connection.offer(new Question(type, config, response))) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        return response.completeOnTimeout(
                        Optional.empty(), timeout.toMillis(), TimeUnit.MILLISECONDS)
                .thenApplyAsync(this::read, runtime.tasks());
    }

    private Optional<String> read(Optional<Payload> response) {
        if (response.isEmpty()) {
            restsUntilNanos = runtime.nanos() + REST.toNanos();
        }
        return response.map(payload -> contentIn(payload.json()).orElse(""));
    }

    /**
     * Returns the content in a response. The field {@code metrics} has one text, which is JSON
     * again. That JSON has the content, followed by a colon and the md5.
     */
    private static Optional<String> contentIn(byte[] response) {
        try {
            return onlyValue(Json.parse(response), "metrics")
                    .flatMap(metrics -> onlyValue(Json.parse(metrics), "metricValues"))
                    .filter(value -> value.contains(":"))
                    .map(value -> value.substring(0, value.lastIndexOf(':')));
        } catch (InvalidJsonException | FaultException unreadable) {
            // The error is not logged, because it may quote the content.
            return Optional.empty();
        }
    }

    private static Optional<String> onlyValue(JsonObject json, String name) {
        return json.textMap(name).values().stream().findFirst();
    }

    /** Returns the key of the client's cache, which has the namespace as the client has sent it. */
    private static String cacheKey(ListenedConfig config) {
        Stream<String> tenant = config.tenant().filter(id -> !id.isEmpty()).stream();
        return Stream.concat(Stream.of(config.dataId(), config.group()), tenant)
                .map(part -> part.replace("%", "%25").replace("+", "%2B"))
                .collect(Collectors.joining("+"));
    }

    private record Question(
            String type, ListenedConfig config, CompletableFuture<Optional<Payload>> response)
            implements PushRequest {
        /** No question replaces another question, because each has its own future. */
        @Override
        public Object key() {
            return this;
        }

        @Override
        public Payload payload(String requestId) {
            BiConsumer<JsonWriter, String> wanted =
                    (json, key) -> json.text("type", type).text("key", key);
            byte[] body =
                    JsonWriter.object(
                            json ->
                                    json.objects("metricsKeys", List.of(cacheKey(config)), wanted)
                                            .text("module", "config"));
            return Payload.request("ClientConfigMetricRequest", requestId, body);
        }

        /** Returns true, because the response escapes the content twice. */
        @Override
        public boolean hasLongResponse() {
            return true;
        }

        @Override
        public void responded(Payload payload) {
            response.complete(Optional.of(payload));
        }

        @Override
        public void missing() {
            response.complete(Optional.empty());
        }
    }
}
