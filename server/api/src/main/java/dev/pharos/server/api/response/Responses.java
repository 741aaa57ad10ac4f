package dev.pharos.server.api.response;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.spi.StageFailures;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/** Builds responses in the format of the API version that the request uses. */
public final class Responses {
    private static final String JSON = "application/json";
    private static final String HTML = "text/html";

    private Responses() {}

    /**
     * Returns a handler that makes a change, and answers {@code ok} when the change has completed.
     */
    public static Function<Request, CompletionStage<HttpResponse>> okAfter(
            Function<Request, CompletionStage<?>> change) {
        return request -> change.apply(request).thenApply(_ -> ok(request));
    }

    public static HttpResponse ok(Request request) {
        return request.api().generation() == 1
                ? acceptedText(request.call(), 200, "ok")
                : Results.ok();
    }

    /** Answers {@code true} when the change has completed. */
    public static CompletionStage<HttpResponse> done(Request request, CompletionStage<?> change) {
        return change.thenApply(_ -> json(request, "true".getBytes(StandardCharsets.UTF_8)));
    }

    public static HttpResponse object(Request request, Consumer<JsonWriter> members) {
        return request.api().generation() == 1
                ? json(request, JsonWriter.object(members))
                : Results.object(members);
    }

    /**
     * Returns a response with JSON that is already encoded. In the naming API v1, this fails if the
     * {@code Accept} header does not allow JSON.
     */
    public static HttpResponse json(Request request, byte[] json) {
        if (request.api().generation() > 1) {
            return Results.of(result -> result.raw("data", json));
        }
        if (request.api() == Api.NAMING_V1) {
            String accepted = request.call().header("Accept").orElse("*/*");
            if (!accepted.contains("*/*")
                    && !accepted.contains("json")
                    && !accepted.contains("tion/*")) {
                throw Field.invalid(Fault.Topic.ACCEPTED_TYPE, "Accept", accepted, Phrase.of(JSON));
            }
        }
        return request.api() == Api.CONFIG_V1
                ? ConfigResponses.json(json)
                : HttpResponse.json(200, json);
    }

    /**
     * Returns a plain text response. If the {@code Accept} header asks for JSON or HTML first, the
     * response has that content type, although the text is unchanged. Nacos 2.5.1 does the same.
     *
     * <p>A text that contains {@code <} is never marked as HTML. Errors repeat parameters of the
     * request, so a browser could otherwise run a script from a link.
     */
    public static HttpResponse acceptedText(HttpCall call, int status, String text) {
        String accepted = call.header("Accept").orElse("");
        HttpResponse response = HttpResponse.text(status, text);
        if (accepted.startsWith(JSON)) {
            return response.withContentType(JSON);
        }
        return accepted.startsWith(HTML) && !text.contains("<")
                ? response.withContentType(HTML + ";charset=UTF-8")
                : response;
    }

    /** Turns one kind of fault into a custom response. Other failures pass through unchanged. */
    public static <F extends Fault> CompletionStage<HttpResponse> recover(
            CompletionStage<HttpResponse> stage, Class<F> kind, Function<F, HttpResponse> answer) {
        return stage.exceptionallyCompose(
                failure -> {
                    Fault fault = StageFailures.fault(failure).orElse(null);
                    return kind.isInstance(fault)
                            ? completedStage(answer.apply(kind.cast(fault)))
                            : CompletableFuture.failedStage(failure);
                });
    }
}
