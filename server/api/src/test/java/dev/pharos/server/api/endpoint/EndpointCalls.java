package dev.pharos.server.api.endpoint;

import dev.pharos.server.api.http.Authenticator;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Calls endpoints below {@code /nacos} without a socket and without a login. */
public final class EndpointCalls {
    private EndpointCalls() {}

    public static List<Route> routes(Endpoints... classes) {
        return Operation.of("Test", classes).stream()
                .map(one -> one.route("/nacos", _ -> Authenticator.NONE))
                .toList();
    }

    /** Returns the response of the handler; a refusal is thrown, or fails the future. */
    public static CompletableFuture<HttpResponse> serve(Endpoints endpoints, HttpCall call) {
        Route route =
                routes(endpoints).stream()
                        .filter(
                                one ->
                                        one.method().equals(call.method())
                                                && one.path().equals(call.path()))
                        .findFirst()
                        .orElseThrow();
        return route.handler().serve(call).toCompletableFuture();
    }

    /** Returns a request at a path without the context path, with the value of one parameter. */
    static Request read(Param<?> param, String method, String uri, Map<String, String> headers) {
        HttpCall call = HttpCall.of(method, uri, headers, new byte[0]);
        Api api = Api.of(call.path());
        return new Request(
                call, api, call.path(), Param.steps(api, List.of(param)), Optional.empty());
    }

    static <T> T value(Param<T> param, String uri) {
        return read(param, "GET", uri, Map.of()).get(param);
    }
}
