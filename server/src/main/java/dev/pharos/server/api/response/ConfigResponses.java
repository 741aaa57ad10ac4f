package dev.pharos.server.api.response;

import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Formats of responses below {@code /v1/cs}. Source: golden 20-config-v1-basic. */
public final class ConfigResponses {
    public static final String PLAIN = "text/plain;charset=UTF-8";
    private static final String JSON = "application/json;charset=UTF-8";

    private ConfigResponses() {}

    /** Declares every body as JSON, as a filter of Nacos does. */
    public static HttpResponse json(byte[] body) {
        return HttpResponse.of(200, JSON, body);
    }

    /** Declares a body that is JSON already as other bodies. */
    public static HttpResponse asJson(HttpResponse response) {
        return response.withContentType(JSON);
    }

    public static HttpResponse json(String body) {
        return text(200, body);
    }

    public static HttpResponse text(int status, String body) {
        return HttpResponse.of(status, JSON, body.getBytes(StandardCharsets.UTF_8));
    }

    public static HttpResponse uncached(HttpResponse response) {
        return response.withHeader("Pragma", "no-cache")
                .withHeader("Expires", "Thu, 01 Jan 1970 00:00:00 GMT")
                .withHeader("Cache-Control", "no-cache,no-store");
    }

    /** Returns the envelope of v1, with a code and a message. */
    public static HttpResponse result(
            int status, int code, @Nullable String message, Consumer<JsonWriter> data) {
        return asJson(ResultsV1.of(status, code, message, data));
    }
}
