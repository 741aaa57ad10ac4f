package dev.pharos.server.api.response;

import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Builds responses in the envelope that some v1 endpoints use. In this envelope, the code 200 means
 * success.
 */
public final class ResultsV1 {
    /** Writes {@code data} as null. */
    public static final Consumer<JsonWriter> NO_DATA = json -> json.nullMember("data");

    private ResultsV1() {}

    /**
     * Returns a successful response. The function must write the field {@code data}, including its
     * name.
     */
    public static HttpResponse of(Consumer<JsonWriter> data) {
        return of(200, 200, null, data);
    }

    /**
     * Returns a response with text as its data. The HTTP status is 200, even if the code is an
     * error.
     */
    public static HttpResponse text(int code, String text) {
        return of(200, code, null, json -> json.text("data", text));
    }

    /** Returns an error with the HTTP status 200. */
    public static HttpResponse refusal(int code, String message) {
        return of(200, code, message, NO_DATA);
    }

    public static HttpResponse of(
            int status, int code, @Nullable String message, Consumer<JsonWriter> data) {
        Consumer<JsonWriter> head =
                json -> json.number("code", code).textOrNull("message", message);
        return HttpResponse.json(status, JsonWriter.object(head.andThen(data)));
    }
}
