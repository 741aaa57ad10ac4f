package dev.pharos.server.api.naming;

import dev.pharos.core.naming.settings.NamingSettings;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.naming.NamingSettingsJson;
import dev.pharos.server.service.naming.NamingSettingsService;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Refuses calls to the naming API v1 while an operator has closed that API.
 *
 * <p>The naming settings {@code overriddenServerStatus} and {@code limitedUrlMap} close only this
 * API, as in Nacos 2.5.1. They do not affect clients that use gRPC, v2 or v3.
 */
public record NamingGate(NamingSettingsService settings) {
    private static final String SERVER = "Nacos-Server";

    /**
     * Wraps a route, so that it refuses calls while the naming API is closed. The route that
     * changes the naming settings is never blocked, so that an operator can reopen the API.
     */
    public Route over(Route route) {
        return route.path().endsWith("/switches") && route.method().equals("PUT")
                ? route
                : route.servedBy(
                        call ->
                                refusal(settings.current(), call)
                                        .map(CompletableFuture::completedStage)
                                        .orElseGet(() -> route.handler().serve(call)));
    }

    private static Optional<HttpResponse> refusal(NamingSettings settings, HttpCall call) {
        for (Map.Entry<String, Integer> limit : settings.pathStatuses().entrySet()) {
            if (call.rawUri().startsWith(limit.getKey())) {
                return Optional.of(HttpResponse.empty(limit.getValue()));
            }
        }
        String status = NamingSettingsJson.status(settings);
        boolean reads = call.method().equals("GET");
        boolean open =
                switch (status) {
                    case "UP" -> true;
                    case "READ_ONLY" -> reads;
                    case "WRITE_ONLY" -> !reads;
                    default -> false;
                };
        if (open || isServer(call)) {
            return Optional.empty();
        }
        String text =
                "this request is refused, because the status of the naming API is set to "
                        + status
                        + "; try another server";
        return Optional.of(HttpResponse.text(503, text));
    }

    private static boolean isServer(HttpCall call) {
        return Stream.of("Client-Version", "User-Agent")
                .anyMatch(name -> call.header(name).orElse("").startsWith(SERVER));
    }
}
