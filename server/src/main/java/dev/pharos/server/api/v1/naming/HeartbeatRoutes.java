package dev.pharos.server.api.v1.naming;

import static dev.pharos.server.api.http.Route.prompt;

import dev.pharos.core.model.ServiceName;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.shared.Heartbeats;
import dev.pharos.server.service.naming.HeartbeatRequest;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.NamingSettingsService;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Heartbeats of 1.x clients. */
final class HeartbeatRoutes {
    private final Heartbeats heartbeats;

    HeartbeatRoutes(InstanceService instances, NamingSettingsService settings) {
        this.heartbeats = new Heartbeats(instances, settings);
    }

    List<Route> routes(String base) {
        return List.of(
                prompt(
                        "PUT",
                        base + "/instance/beat",
                        call -> beat(call, NamingParameters.service(call), heartbeats::json)),
                prompt("GET", base + "/api/clientBeat", this::oldBeat),
                prompt("POST", base + "/api/clientBeat", this::oldBeat),
                prompt("PUT", base + "/api/clientBeat", this::oldBeat));
    }

    private CompletionStage<HttpResponse> oldBeat(HttpCall call) {
        return beat(call, NamingParameters.service(call, "dom"), this::oldJson);
    }

    private CompletionStage<HttpResponse> beat(
            HttpCall call,
            ServiceName service,
            Function<HeartbeatRequest.Response, byte[]> encoder) {
        return heartbeats
                .renew(call, NamingParameters.caller(call), service)
                .thenApply(response -> NamingResponses.encoded(call, encoder.apply(response)));
    }

    /** Response at the path that only Nacos 1.1.3 has. */
    private byte[] oldJson(HeartbeatRequest.Response response) {
        return JsonWriter.object(
                json -> json.number("clientBeatInterval", heartbeats.intervalMillis(response)));
    }
}
