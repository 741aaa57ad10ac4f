package dev.pharos.server.api.config;

import static dev.pharos.server.api.config.ConfigParams.KEY;
import static dev.pharos.server.api.endpoint.Access.ADMIN;
import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.Api.CONFIG_V1;
import static dev.pharos.server.api.endpoint.CommonParams.AGGREGATION;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Resource;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.config.ConfigJson;
import dev.pharos.server.api.response.ConfigResponses;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.spi.client.ClientDirectory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * Shows which clients listen to which configurations. A caller sees only the configurations that
 * the caller may read.
 */
public record ListenerEndpoints(AccessControl access, ClientDirectory clients)
        implements Endpoints {
    private static final Param<String> IP = text("ip").required();
    private static final Param<Optional<Long>> SAMPLE_TIME =
            text("sampleTime").about("ignored").longInteger().optional();
    private static final Param<Boolean> ALL =
            text("all")
                    .about("searches all namespaces, unless the request names a namespace")
                    .flag()
                    .or(false)
                    .in(CONFIG_V1, text("all").is("true"));
    private static final Param<Optional<String>> NAMED =
            text("namespaceId").optional().in(CONFIG_V1, text("tenant").nonBlank().optional());

    @Override
    public List<Endpoint> endpoints() {
        Endpoint.Start listeners =
                get(
                        USER,
                        "Lists the client addresses that listen to a configuration, with the md5 of"
                                + " the content that each client has");
        return List.of(
                listeners
                        .at("/v1/cs/configs/listener")
                        .takes(SAMPLE_TIME, KEY)
                        .async(r -> statusV1(clients.listeners(readableKey(r)), true)),
                get(
                                USER,
                                "Lists the client addresses that listen to a configuration."
                                        + " Includes only the clients of this node")
                        .at("/v1/cs/communication/configWatchers")
                        .takes(KEY)
                        .async(r -> statusV1(clients.local().listeners(readableKey(r)), false)),
                listeners
                        .at("/v3/admin/cs/config/listener", "/v3/console/cs/config/listener")
                        .takes(AGGREGATION, KEY)
                        .async(r -> status("config", directory(r).listeners(readableKey(r)))),
                get(USER, "Lists the configurations that the clients at one IP address listen to")
                        .at("/v1/cs/listener")
                        .takes(SAMPLE_TIME, IP, NAMED, ALL)
                        .async(this::listenedV1),
                get(
                                ADMIN,
                                "Lists the configurations that the clients at one IP address listen"
                                        + " to. Includes only the clients of this node")
                        .at("/v1/cs/communication/watcherConfigs")
                        .takes(IP)
                        .async(r -> statusV1(listened(r, clients.local(), _ -> true), false)),
                get(USER, "Lists the configurations that the clients at one IP address listen to")
                        .at("/v3/admin/cs/listener", "/v3/console/cs/config/listener/ip")
                        .takes(IP, NAMESPACE, NAMED, ALL, AGGREGATION)
                        .async(this::listenedV3));
    }

    private ConfigKey readableKey(Request request) {
        ConfigKey key = request.get(KEY);
        access.requireRead(request.caller(), key);
        return key;
    }

    private CompletionStage<HttpResponse> listenedV1(Request request) {
        Optional<String> named = request.get(NAMED);
        Predicate<Namespace> isShown =
                one ->
                        named.map(ConfigJson.tenant(one)::equals)
                                .orElse(request.get(ALL) || one.isPublic());
        return statusV1(listened(request, clients, isShown), true);
    }

    private CompletionStage<HttpResponse> listenedV3(Request request) {
        boolean isAll = request.get(ALL) && request.get(NAMED).isEmpty();
        Predicate<Namespace> isShown = one -> isAll || one.equals(request.get(NAMESPACE));
        return status("ip", listened(request, directory(request), isShown));
    }

    private CompletionStage<Map<String, String>> listened(
            Request request, ClientDirectory nodes, Predicate<Namespace> isShown) {
        boolean isV3 = request.api().generation() == 3;
        Predicate<Resource> mayRead = access.mayRead(request.caller());
        return nodes.listenedFrom(request.get(IP))
                .thenApply(
                        found -> {
                            Map<String, String> shown = new TreeMap<>();
                            for (ConfigKey key : found.keySet()) {
                                if (isShown.test(key.namespace())
                                        && mayRead.test(Resource.of(key))) {
                                    shown.put(ConfigJson.groupKey(key, isV3), found.get(key));
                                }
                            }
                            return shown;
                        });
    }

    private ClientDirectory directory(Request request) {
        return request.get(AGGREGATION) ? clients : clients.local();
    }

    /**
     * Returns the listeners in the format of API v1. The misspelling "lisenters" is part of Nacos'
     * format.
     */
    private static CompletionStage<HttpResponse> statusV1(
            CompletionStage<Map<String, String>> listeners, boolean isOfAllNodes) {
        return listeners
                .thenApply(found -> JsonWriter.object(json -> writeV1(json, found, isOfAllNodes)))
                .thenApply(ConfigResponses::json);
    }

    private static void writeV1(JsonWriter json, Map<String, String> found, boolean isOfAllNodes) {
        if (isOfAllNodes) {
            json.number("collectStatus", 200);
        }
        json.texts("lisentersGroupkeyStatus", found);
    }

    private static CompletionStage<HttpResponse> status(
            String query, CompletionStage<Map<String, String>> listeners) {
        return listeners.thenApply(found -> Results.object(json -> writeV3(json, query, found)));
    }

    private static void writeV3(JsonWriter json, String query, Map<String, String> found) {
        json.text("queryType", query).texts("listenersStatus", found);
    }
}
