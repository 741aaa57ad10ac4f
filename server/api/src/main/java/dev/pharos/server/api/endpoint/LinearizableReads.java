package dev.pharos.server.api.endpoint;

import static dev.pharos.server.api.endpoint.Field.raw;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Makes a read linearizable if the client asks for it.
 *
 * <p>With {@code consistency=strong}, a {@code GET} of services or configurations first waits until
 * this node has applied all committed changes. Without that parameter, this node answers at once
 * from its current state. Ephemeral instances are never linearizable.
 *
 * @param barrier starts the wait. The returned stage completes when this node has applied all
 *     changes that were committed before the call.
 * @param blocking the executor that runs blocking handlers after the barrier
 */
public record LinearizableReads(Supplier<CompletionStage<Void>> barrier, Executor blocking) {
    private static final String NAME = "consistency";
    private static final String STRONG = "strong";
    private static final Pattern SERVICES =
            Pattern.compile("/v[123](/admin|/client|/console)?/ns(/|$)");
    private static final Pattern CONFIGS =
            Pattern.compile("/v[123](/admin|/client|/console)?/cs(/|$)");

    static final Param<Optional<String>> CONSISTENCY =
            raw(NAME)
                    .known(STRONG, "local")
                    .about(
                            "set to strong for an up-to-date read: the response then includes all"
                                    + " acknowledged writes of persistent data")
                    .as(LinearizableReads::checked)
                    .optional();

    /** Returns whether a path belongs to the endpoints for services, in any API version. */
    public static boolean isOfServices(String path) {
        return SERVICES.matcher(path).lookingAt();
    }

    /** Returns whether a path belongs to the endpoints for configurations, in any API version. */
    public static boolean isOfConfigs(String path) {
        return CONFIGS.matcher(path).lookingAt();
    }

    static boolean isOffered(String path, String method) {
        return method.equals("GET") && (isOfServices(path) || isOfConfigs(path));
    }

    private static String checked(String value) {
        if (!List.of(STRONG, "local", "").contains(value)) {
            throw Field.invalid(NAME, value, new Phrase("strong or local"));
        }
        return value;
    }

    /**
     * Wraps a {@code GET} route. If a call asks for strong consistency, the wrapped route first
     * waits until this node has applied all committed changes. Routes with other HTTP methods are
     * returned unchanged.
     */
    public Route over(Route route) {
        return route.method().equals("GET") ? route.servedBy(call -> serve(route, call)) : route;
    }

    private CompletionStage<HttpResponse> serve(Route route, HttpCall call) {
        if (!call.parameter(NAME).orElse("").equals(STRONG)) {
            return route.handler().serve(call);
        }
        return route.mode() == Route.Mode.BLOCKING
                ? barrier.get().thenComposeAsync(_ -> route.handler().serve(call), blocking)
                : barrier.get().thenCompose(_ -> route.handler().serve(call));
    }
}
