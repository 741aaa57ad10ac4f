package dev.pharos.server.api.response;

import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Builds the responses for paths below {@code /v1/cs}. The formats are the same as in Nacos. */
public final class ConfigResponses {
    public static final String PLAIN = "text/plain;charset=UTF-8";
    private static final String JSON = "application/json;charset=UTF-8";

    private ConfigResponses() {}

    /**
     * Returns a response with the JSON content type, even if the body is not JSON. Nacos does the
     * same.
     */
    public static HttpResponse json(byte[] body) {
        return HttpResponse.of(200, JSON, body);
    }

    /** Returns a copy of the response whose content type is JSON with a charset. */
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

    /** Returns a response in the v1 envelope, which has a code and a message. */
    public static HttpResponse result(
            int status, int code, @Nullable String message, Consumer<JsonWriter> data) {
        return asJson(ResultsV1.of(status, code, message, data));
    }
}
