package dev.pharos.server.api.v1.naming;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.naming.NamingSettings;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.NamingSettingsJson;
import dev.pharos.server.service.naming.NamingSettingsService;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Refuses calls of the naming API v1 while an operator has closed it.
 *
 * <p>{@code overriddenServerStatus} and {@code limitedUrlMap} close this API alone, as in Nacos:
 * clients that use gRPC, v2 or v3 are not affected. Source: http-v1.md §5 of the reference, golden
 * 90-server-status-override.
 */
final class NamingGate {
    private static final String SERVER = "Nacos-Server";

    private final NamingSettingsService settings;

    NamingGate(NamingSettingsService settings) {
        this.settings = settings;
    }

    /**
     * Returns the route behind the gate. Changing the settings stays possible, so that it can be
     * opened again.
     */
    Route over(Route route) {
        return route.path().endsWith("/switches") && route.method().equals("PUT")
                ? route
                : new Route(
                        route.method(),
                        route.path(),
                        route.pace(),
                        route.parameters(),
                        call -> {
                            Optional<HttpResponse> refusal = refusal(settings.current(), call);
                            return refusal.isPresent()
                                    ? completedStage(refusal.get())
                                    : route.endpoint().serve(call);
                        });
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
        return open || isServer(call)
                ? Optional.empty()
                : Optional.of(
                        HttpResponse.text(503, "naming is " + status + " now; try another server"));
    }

    private static boolean isServer(HttpCall call) {
        return Stream.of("Client-Version", "User-Agent")
                .anyMatch(name -> call.header(name).orElse("").startsWith(SERVER));
    }
}
