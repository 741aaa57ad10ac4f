package dev.pharos.server.api.naming;

import static dev.pharos.server.api.endpoint.Access.APPLICATION;
import static dev.pharos.server.api.endpoint.Api.NAMING_V1;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.naming.NamingParams.ADDRESS;
import static dev.pharos.server.api.naming.NamingParams.CLUSTER_V1;
import static dev.pharos.server.api.naming.NamingParams.DOM;
import static dev.pharos.server.api.naming.NamingParams.GROUPED_SERVICE;
import static dev.pharos.server.api.naming.NamingParams.SERVICE;

import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.settings.NamingSetting;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.ErrorRule;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.MetadataParser;
import dev.pharos.server.api.json.ResultCode;
import dev.pharos.server.api.response.Responses;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.api.response.ResultsV1;
import dev.pharos.server.service.naming.HeartbeatRequest;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.NamingSettingsService;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Receives the heartbeats of HTTP clients. */
public record HeartbeatEndpoints(InstanceService instances, NamingSettingsService settings)
        implements Endpoints {
    private static final int KNOWN = 10_200;
    private static final int UNKNOWN = 20_404;

    private static final Param<Optional<JsonObject>> BEAT =
            text("beat")
                    .about("the instance as JSON, used to register the instance if it is unknown")
                    .or("")
                    .map(
                            text ->
                                    MetadataParser.isAbsent(text)
                                            ? Optional.empty()
                                            : Optional.of(Json.parameter("beat", text)));
    private static final Param<String> BEAT_IP = text("ip").or("");

    /**
     * The parameter {@code port}, as text. It is not validated here, because it is ignored if the
     * JSON in {@code beat} contains a port.
     */
    private static final Param<String> BEAT_PORT = text("port").or("0");

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                put(
                                APPLICATION,
                                "Sends a heartbeat for an ephemeral instance. In v2, the service"
                                        + " name must be groupName@@serviceName")
                        .at("/v1/ns/instance/beat", "/v2/ns/instance/beat")
                        .takes(GROUPED_SERVICE, BEAT, BEAT_IP, BEAT_PORT, CLUSTER_V1)
                        .async(this::beat),
                put(
                                APPLICATION,
                                "Sends a heartbeat for an ephemeral instance, for Nacos clients"
                                        + " older than 0.8")
                        .at("/v1/ns/api/clientBeat")
                        .alsoAs("GET", "/v1/ns/api/clientBeat")
                        .alsoAs("POST", "/v1/ns/api/clientBeat")
                        .changesOnGet()
                        .takes(DOM, BEAT, BEAT_IP, BEAT_PORT, CLUSTER_V1)
                        .async(this::oldBeat),
                post(
                                APPLICATION,
                                "Sends a heartbeat for an ephemeral instance. If the instance is"
                                        + " unknown, the client must register it again")
                        .at("/v3/client/ns/instance")
                        .errors(ErrorRule.MISSING_SERVICE_AS_INSTANCE_ERROR)
                        .when(text("heartBeat").flag().or(false))
                        .takes(ADDRESS, SERVICE)
                        .async(this::beatV3));
    }

    /**
     * Handles a heartbeat in API v1 or v2. Unlike other v2 responses, the response is not wrapped
     * in an object with {@code code}, {@code message} and {@code data}.
     */
    private CompletionStage<HttpResponse> beat(Request request) {
        return renew(request, request.get(GROUPED_SERVICE))
                .thenApply(this::json)
                .thenApply(
                        json ->
                                request.api() == NAMING_V1
                                        ? Responses.json(request, json)
                                        : HttpResponse.json(200, json));
    }

    private byte[] json(HeartbeatRequest.Response response) {
        boolean isLight = settings.current().isOn(NamingSetting.LIGHT_HEARTBEATS);
        return JsonWriter.object(
                json ->
                        interval(json, response)
                                .number("code", response.known() ? KNOWN : UNKNOWN)
                                .flag("lightBeatEnabled", isLight));
    }

    private CompletionStage<HttpResponse> oldBeat(Request request) {
        return renew(request, request.get(DOM))
                .thenApply(response -> Responses.object(request, json -> interval(json, response)));
    }

    private JsonWriter interval(JsonWriter json, HeartbeatRequest.Response response) {
        long usual = settings.current().number(NamingSetting.HEARTBEAT_INTERVAL);
        return json.number("clientBeatInterval", response.intervalMillis().orElse(usual));
    }

    private CompletionStage<HttpResponse> beatV3(Request request) {
        HeartbeatRequest heartbeat = new HeartbeatRequest(request.get(ADDRESS), Optional.empty());
        return instances
                .heartbeat(request.caller(), request.get(SERVICE), heartbeat)
                .thenApply(
                        beat ->
                                beat.known()
                                        ? Results.ok()
                                        : Results.of(
                                                ResultCode.INSTANCE_NOT_FOUND, ResultsV1.NO_DATA));
    }

    /**
     * Renews an instance. The IP address, port and cluster come from the JSON in the parameter
     * {@code beat}. If the JSON lacks one of these values, the separate request parameter for that
     * value is used.
     */
    private CompletionStage<HeartbeatRequest.Response> renew(Request request, ServiceName service) {
        Optional<JsonObject> beat = request.get(BEAT);
        String cluster = member(beat, "cluster").orElse(request.get(CLUSTER_V1));
        String ip = member(beat, "ip").orElse(request.get(BEAT_IP));
        int port =
                beat.filter(json -> json.has("port")).isPresent()
                        ? beat.get().integer("port", 0)
                        : port(request.get(BEAT_PORT));
        Optional<Instance> described =
                beat.map(json -> described(json, service, ip, port, cluster));
        var heartbeat = new HeartbeatRequest(new Instance.Address(ip, port, cluster), described);
        return instances.heartbeat(request.caller(), service, heartbeat);
    }

    private static Instance described(
            JsonObject beat, ServiceName service, String ip, int port, String cluster) {
        double weight = beat.decimal("weight", 0);
        var metadata = beat.textMap("metadata");
        String id = Instance.defaultId(ip, port, cluster, service);
        return new Instance(ip, port, cluster, weight, true, true, true, metadata, id);
    }

    private static Optional<String> member(Optional<JsonObject> beat, String name) {
        return beat.flatMap(json -> json.text(name)).filter(value -> !value.isBlank());
    }

    private static int port(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException _) {
            throw Field.invalid("port", text, new Phrase("a whole number of at most ten digits"));
        }
    }
}
