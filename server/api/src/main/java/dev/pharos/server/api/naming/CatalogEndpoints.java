package dev.pharos.server.api.naming;

import static dev.pharos.server.api.endpoint.Access.APPLICATION;
import static dev.pharos.server.api.endpoint.Api.NAMING_V1;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;
import static dev.pharos.server.api.endpoint.CommonParams.PAGE;
import static dev.pharos.server.api.endpoint.CommonParams.REQUIRED_PAGE;
import static dev.pharos.server.api.endpoint.Field.raw;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.naming.NamingParams.GROUP_V1;
import static dev.pharos.server.api.naming.NamingParams.SERVICE;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.core.naming.ServiceDefinition;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.naming.GroupedNames;
import dev.pharos.server.api.json.naming.InstanceJson;
import dev.pharos.server.api.json.naming.NameExpression;
import dev.pharos.server.api.json.naming.NamingJson;
import dev.pharos.server.api.response.Responses;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.spi.client.EncodedValue;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Serves services and instances in the formats that Nacos' consoles use. */
public record CatalogEndpoints(ServiceCatalogService catalog) implements Endpoints {
    /**
     * The service name. A request without this parameter gets the same response as a request for an
     * unknown service.
     */
    private static final Param<String> NAME = raw("serviceName").or("");

    private static final Param<String> CLUSTER_NAME = text("clusterName").required();
    private static final Param<Page.Request> LIST_PAGE = PAGE.in(NAMING_V1, REQUIRED_PAGE);
    private static final Param<Boolean> WITH_INSTANCES =
            text("withInstances").strictFlag().or(false);
    private static final Param<Boolean> USED_ONLY =
            text("ignoreEmptyService")
                    .flag()
                    .or(false)
                    .in(NAMING_V1, text("hasIpCount").strictFlag().or(false));
    private static final Param<NameExpression> NAME_FILTER =
            NamingParams.expression("serviceNameParam");
    private static final Param<NameExpression> GROUP_FILTER =
            NamingParams.expression("groupNameParam");

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(APPLICATION, "Searches for services, and shows their instance counts")
                        .at(
                                "/v1/ns/catalog/services",
                                "/v3/admin/ns/service/list",
                                "/v3/console/ns/service/list")
                        .takes(
                                LIST_PAGE,
                                WITH_INSTANCES,
                                USED_ONLY,
                                NAME_FILTER,
                                GROUP_FILTER,
                                NAMESPACE)
                        .blocking(this::services),
                get(APPLICATION, "Shows a service with the health checks of its clusters")
                        .at("/v1/ns/catalog/service")
                        .takes(NAME, GROUP_V1, NAMESPACE)
                        .immediate(request -> show(request, CatalogEndpoints::service)),
                get(APPLICATION, "Lists all instances in one cluster of a service, with pagination")
                        .at("/v1/ns/catalog/instances")
                        .takes(SERVICE, CLUSTER_NAME, REQUIRED_PAGE)
                        .immediate(this::instances),
                get(
                                APPLICATION,
                                "Returns 0 for all health check durations, because Pharos does not"
                                        + " measure them")
                        .at("/v1/ns/catalog/rt/service")
                        .takes(NAME, GROUP_V1, NAMESPACE)
                        .immediate(request -> show(request, CatalogEndpoints::roundTrips)));
    }

    private HttpResponse services(Request request) {
        List<ServiceView> all =
                catalog.services(request.caller(), request.get(NAMESPACE)).stream()
                        .map(EncodedValue::value)
                        .filter(view -> request.get(NAME_FILTER).test(view.name().name()))
                        .filter(view -> request.get(GROUP_FILTER).test(view.name().group()))
                        .filter(view -> !request.get(USED_ONLY) || !view.instances().isEmpty())
                        .toList();
        Page<ServiceView> page = Page.of(all, request.get(LIST_PAGE));
        boolean isV1 = request.api() == NAMING_V1;
        BiConsumer<JsonWriter, ServiceView> item =
                request.get(WITH_INSTANCES)
                        ? (json, view) -> ServiceInfoJson.withInstances(json, view, isV1)
                        : (json, view) -> ServiceInfoJson.summary(json, view, isV1);
        if (!isV1) {
            return Results.page(page, item);
        }
        return request.get(WITH_INSTANCES)
                ? Responses.json(request, JsonWriter.objects(page.items(), item))
                : Responses.object(
                        request,
                        json ->
                                json.number("count", all.size())
                                        .objects("serviceList", page.items(), item));
    }

    private HttpResponse instances(Request request) {
        ServiceName service = request.get(SERVICE);
        String cluster = request.get(CLUSTER_NAME);
        Optional<ServiceView> view =
                catalog.find(request.caller(), service).map(EncodedValue::value);
        if (view.isEmpty()) {
            return missing(request, "service " + service.grouped());
        }
        List<Instance> all = NamingJson.clusters(view.get()).getOrDefault(cluster, List.of());
        if (all.isEmpty()) {
            return missing(request, "cluster " + cluster);
        }
        List<Instance> page = Page.of(all, request.get(REQUIRED_PAGE)).items();
        BiConsumer<JsonWriter, Instance> item =
                (json, one) -> InstanceJson.members(json, service, one);
        return Responses.object(
                request, json -> json.objects("list", page, item).number("count", all.size()));
    }

    private HttpResponse show(Request request, BiConsumer<JsonWriter, ServiceView> members) {
        return Optional.of(request.get(NAME))
                .filter(name -> !name.isEmpty())
                .map(
                        name ->
                                GroupedNames.service(
                                        request.get(NAMESPACE), request.get(GROUP_V1), name))
                .flatMap(service -> catalog.find(request.caller(), service))
                .map(view -> Responses.object(request, json -> members.accept(json, view.value())))
                .orElseGet(() -> missing(request, "service " + request.get(NAME)));
    }

    private static HttpResponse missing(Request request, String subject) {
        return Responses.acceptedText(request.call(), 404, subject + " is not found");
    }

    private static void service(JsonWriter json, ServiceView view) {
        ServiceDefinition definition = view.definitionOrDefault();
        json.object(
                "service",
                service -> {
                    service.text("name", view.name().name())
                            .text("groupName", view.name().group())
                            .number("protectThreshold", definition.protectThreshold());
                    NamingJson.selector(service, definition.selector());
                    service.texts("metadata", definition.metadata());
                });
        json.objects(
                "clusters",
                NamingJson.clusters(view).keySet(),
                (one, name) -> cluster(one, view, view.cluster(name)));
    }

    private static void cluster(JsonWriter json, ServiceView view, InstanceCluster cluster) {
        json.text("serviceName", view.name().grouped()).text("name", cluster.name());
        NamingJson.checker(json, cluster.checker());
        json.number("defaultPort", InstanceCluster.DEFAULT_CHECK_PORT)
                .number("defaultCheckPort", cluster.checkPort())
                .flag("useIPPort4Check", cluster.useInstancePort())
                .texts("metadata", cluster.metadata());
    }

    private static void roundTrips(JsonWriter json, ServiceView view) {
        json.objects(
                "clusters",
                NamingJson.clusters(view).keySet(),
                (one, name) ->
                        one.text("name", name)
                                .number("checkRTBest", 0)
                                .number("checkRTWorst", 0)
                                .number("checkRTNormalized", 0));
    }
}
