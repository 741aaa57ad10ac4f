package dev.pharos.server.api.config;

import static dev.pharos.server.api.config.ConfigParams.CLIENT_TAG;
import static dev.pharos.server.api.config.ConfigParams.KEY;
import static dev.pharos.server.api.config.ConfigParams.READER;
import static dev.pharos.server.api.endpoint.Access.APPLICATION;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigReader;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.ConfigView.SelectedVersion;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.ResultCode;
import dev.pharos.server.api.response.ConfigResponses;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.api.response.ResultsV1;
import dev.pharos.server.service.config.Application;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.client.EncodedValue;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Serves the content of a configuration to HTTP clients. A client that matches a gray release gets
 * the content of that release.
 */
public record ConfigContentEndpoints(NodeRuntime runtime, ConfigService configs)
        implements Endpoints {
    /**
     * The Node.js SDK repeats a refused read without a pause for 5 s, and then uses its snapshot.
     */
    private static final Duration NODE_JS_PAUSE = Duration.ofSeconds(1);

    private static final String NODE_JS_AGENT = "nodejs-";

    /**
     * The date format of HTTP headers. Java's RFC 1123 format is not used because it writes days 1
     * to 9 with one digit, which HTTP clients reject.
     */
    private static final DateTimeFormatter HTTP_DATE =
            DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.ENGLISH)
                    .withZone(ZoneOffset.UTC);

    /**
     * The cache key for a response of the v1 API. It has everything that the response depends on.
     */
    private record ResponseKey(
            String md5,
            String type,
            String encryptedKey,
            long modifiedMillis,
            Optional<GrayRelease.Rule> rule) {}

    /** The cache key for the UTF-8 bytes of a configuration's content. */
    private record Body(String md5) {}

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(APPLICATION, "Returns the content of a configuration as text")
                        .at("/v1/cs/configs")
                        .takes(KEY, READER)
                        .async(this::readV1OrPause),
                get(APPLICATION, "Returns the content of a configuration")
                        .at("/v2/cs/config")
                        .takes(KEY, READER)
                        .immediate(this::readV2),
                get(APPLICATION, "Returns the content of a configuration with its md5 and type")
                        .at("/v3/client/cs/config")
                        .takes(KEY, CLIENT_TAG)
                        .immediate(this::readV3));
    }

    /** Serves a read. A Node.js client whose read is held first waits for a moment. */
    private CompletionStage<HttpResponse> readV1OrPause(Request request) {
        Supplier<Application> application =
                () -> Application.of(request.caller(), request.get(READER));
        if (!request.caller().agent().startsWith(NODE_JS_AGENT)
                || !configs.listeners().holds().protects(request.get(KEY), application)) {
            return CompletableFuture.completedStage(readV1(request));
        }
        var paused = new CompletableFuture<Request>();
        runtime.afterAbout(NODE_JS_PAUSE, runtime.tasks(), () -> paused.complete(request));
        return paused.thenApply(this::readV1);
    }

    private HttpResponse readV1(Request request) {
        Caller caller = request.caller();
        ConfigKey key = request.get(KEY);
        SelectedVersion found = configs.select(caller, key, request.get(READER)).orElse(null);
        if (found == null) {
            return ConfigResponses.text(404, "config data not exist\n");
        }
        ConfigContent content = found.content().requireReadable();
        var cacheKey =
                new ResponseKey(
                        content.md5(),
                        content.type(),
                        content.encryptedKey(),
                        found.modifiedMillis(),
                        found.gray().map(GrayRelease::rule));
        return configs.find(caller, key)
                .map(view -> view.encoded(cacheKey, _ -> responseV1(found, body(view, content))))
                .orElseGet(() -> responseV1(found, content.text().getBytes(UTF_8)));
    }

    /**
     * Returns the content as UTF-8. The bytes have their own cache entry, which stays as long as a
     * slow reader holds them.
     */
    private static byte[] body(EncodedValue<ConfigView> view, ConfigContent content) {
        return view.encoded(new Body(content.md5()), _ -> content.text().getBytes(UTF_8));
    }

    /** Creates the response that all readers of this version share. */
    private static HttpResponse responseV1(SelectedVersion found, byte[] body) {
        ConfigContent content = found.content();
        HttpResponse response =
                ConfigResponses.uncached(HttpResponse.of(200, ConfigResponses.PLAIN, body))
                        .ofSharedBody()
                        .withHeader("Config-Type", content.type())
                        .withHeader("Content-MD5", content.md5())
                        .withHeader("Last-Modified", date(found.modifiedMillis()));
        if (found.gray().isEmpty() || !content.encryptedKey().isEmpty()) {
            response = response.withHeader("Encrypted-Data-Key", content.encryptedKey());
        }
        return switch (found.gray().map(GrayRelease::rule).orElse(null)) {
            case null -> response;
            case GrayRelease.AddressRule _ -> response.withHeader("isBeta", "true");
            case GrayRelease.TagRule(String tag) ->
                    response.withHeader("tag", URLEncoder.encode(tag, UTF_8));
        };
    }

    static String date(long millis) {
        return HTTP_DATE.format(Instant.ofEpochMilli(millis));
    }

    private HttpResponse readV2(Request request) {
        ConfigKey key = request.get(KEY);
        ConfigContent found =
                configs.select(request.caller(), key, request.get(READER))
                        .orElseThrow(() -> FaultException.notFound(key))
                        .content();
        return ConfigResponses.asJson(Results.text(found.text()))
                .withHeader("Config-Type", found.type())
                .withHeader("Content-MD5", found.md5());
    }

    /**
     * Serves a read in API v3. If the configuration does not exist, the response has status 200 and
     * an error code, as in Nacos 3.0.3.
     */
    private HttpResponse readV3(Request request) {
        ConfigReader reader = new ConfigReader(request.ip(), request.get(CLIENT_TAG), false);
        return configs.select(request.caller(), request.get(KEY), reader)
                .map(found -> Results.object(json -> write(json, found)))
                .orElseGet(() -> Results.of(ResultCode.NOT_FOUND, ResultsV1.NO_DATA));
    }

    private static void write(JsonWriter json, SelectedVersion found) {
        GrayRelease.Rule rule = found.gray().map(GrayRelease::rule).orElse(null);
        String encryptedKey = found.content().encryptedKey();
        json.number("resultCode", 200)
                .number("errorCode", 0)
                .nullMember("message")
                .nullMember("requestId")
                .text("content", found.content().text())
                .textOrNull(
                        "encryptedDataKey",
                        rule != null && encryptedKey.isEmpty() ? null : encryptedKey)
                .text("contentType", found.content().type())
                .text("md5", found.content().md5())
                .number("lastModified", found.lastModified())
                .textOrNull("tag", rule instanceof GrayRelease.TagRule(String tag) ? tag : null)
                .flag("beta", rule instanceof GrayRelease.AddressRule)
                .flag("success", true);
    }
}
