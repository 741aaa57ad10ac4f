package dev.pharos.server.api.v1.naming;

import static dev.pharos.server.api.http.Route.blocking;
import static dev.pharos.server.api.http.Route.prompt;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.core.naming.ServiceDefinition;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.InstanceJson;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.NameExpression;
import dev.pharos.server.api.json.NamingJson;
import dev.pharos.server.api.json.TrimmedParameters;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.spi.EncodedValue;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@code /catalog}: services and instances as the consoles of Nacos show them. */
final class CatalogRoutes {
    private final ServiceCatalogService catalog;

    CatalogRoutes(ServiceCatalogService catalog) {
        this.catalog = catalog;
    }

    List<Route> routes(String base) {
        return List.of(
                prompt("GET", base + "/catalog/service", this::service),
                prompt("GET", base + "/catalog/instances", this::instances),
                blocking("GET", base + "/catalog/services", this::services),
                prompt("GET", base + "/catalog/rt/service", this::roundTrips));
    }

    private CompletionStage<HttpResponse> service(HttpCall call) {
        Optional<ServiceView> view = find(call);
        return view.isEmpty()
                ? missing(call, "service " + call.parameter("serviceName").orElse(""))
                : NamingResponses.json(call, json -> members(json, view.get()));
    }

    private CompletionStage<HttpResponse> instances(HttpCall call) {
        TrimmedParameters parameters = NamingParameters.params(call);
        ServiceName service = NamingParameters.service(call);
        String cluster = parameters.required("clusterName");
        Page.Request page = PageParameters.strict(parameters);
        Optional<ServiceView> view =
                catalog.find(NamingParameters.caller(call), service).map(EncodedValue::value);
        if (view.isEmpty()) {
            return missing(call, "service " + service.grouped());
        }
        List<Instance> all = NamingJson.clusters(view.get()).getOrDefault(cluster, List.of());
        if (all.isEmpty()) {
            return missing(call, "cluster " + cluster);
        }
        return NamingResponses.json(
                call,
                json ->
                        json.array(
                                        "list",
                                        Page.of(all, page).items(),
                                        (list, one) ->
                                                list.element(
                                                        object ->
                                                                InstanceJson.members(
                                                                        object, service, one)))
                                .number("count", all.size()));
    }

    private CompletionStage<HttpResponse> services(HttpCall call) {
        TrimmedParameters parameters = NamingParameters.params(call);
        Page.Request page = PageParameters.strict(parameters);
        boolean withInstances = parameters.strictFlag("withInstances", false);
        boolean used = parameters.strictFlag("hasIpCount", false);
        NameExpression name = searched(parameters, "serviceNameParam");
        NameExpression group = searched(parameters, "groupNameParam");
        List<ServiceView> all =
                catalog
                        .services(NamingParameters.caller(call), NamingParameters.namespace(call))
                        .stream()
                        .map(EncodedValue::value)
                        .filter(view -> name.test(view.name().name()))
                        .filter(view -> group.test(view.name().group()))
                        .filter(view -> !used || !view.instances().isEmpty())
                        .toList();
        if (withInstances) {
            byte[] json =
                    JsonWriter.array(
                            Page.of(all, page).items(),
                            (array, view) -> array.element(object -> details(object, view)));
            return NamingResponses.now(NamingResponses.encoded(call, json));
        }
        return NamingResponses.json(
                call,
                json ->
                        json.number("count", all.size())
                                .array(
                                        "serviceList",
                                        Page.of(all, page).items(),
                                        (array, view) ->
                                                array.element(object -> counts(object, view))));
    }

    private static NameExpression searched(TrimmedParameters parameters, String field) {
        return new NameExpression(field, parameters.text(field).orElse(""));
    }

    /**
     * Durations of health checks. They are not measured here, so each cluster has the initial
     * values of 1.1.3.
     */
    private CompletionStage<HttpResponse> roundTrips(HttpCall call) {
        Optional<ServiceView> view = find(call);
        return view.isEmpty()
                ? missing(call, "service " + call.parameter("serviceName").orElse(""))
                : NamingResponses.json(
                        call,
                        json ->
                                json.array(
                                        "clusters",
                                        NamingJson.clusters(view.get()).keySet(),
                                        (array, name) ->
                                                array.element(
                                                        object ->
                                                                object.text("name", name)
                                                                        .number("checkRTBest", 0)
                                                                        .number("checkRTWorst", 0)
                                                                        .number(
                                                                                "checkRTNormalized",
                                                                                0))));
    }

    private Optional<ServiceView> find(HttpCall call) {
        return call.parameter("serviceName").filter(name -> !name.isEmpty()).isEmpty()
                ? Optional.empty()
                : catalog.find(NamingParameters.caller(call), NamingParameters.service(call))
                        .map(EncodedValue::value);
    }

    private static CompletionStage<HttpResponse> missing(HttpCall call, String subject) {
        return NamingResponses.now(NamingResponses.text(call, 404, subject + " is not found"));
    }

    private static void members(JsonWriter json, ServiceView view) {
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
        json.array(
                "clusters",
                NamingJson.clusters(view).keySet(),
                (array, name) ->
                        array.element(
                                cluster -> cluster(cluster, view, NamingJson.cluster(view, name))));
    }

    private static void cluster(JsonWriter json, ServiceView view, InstanceCluster cluster) {
        json.text("serviceName", view.name().grouped()).text("name", cluster.name());
        NamingJson.checker(json, cluster.checker());
        json.number("defaultPort", InstanceCluster.DEFAULT_CHECK_PORT)
                .number("defaultCheckPort", cluster.checkPort())
                .flag("useIPPort4Check", cluster.useInstancePort())
                .texts("metadata", cluster.metadata());
    }

    private static void counts(JsonWriter json, ServiceView view) {
        json.text("name", view.name().name())
                .text("groupName", view.name().group())
                .number("clusterCount", NamingJson.clusters(view).size())
                .number("ipCount", view.instances().size())
                .number(
                        "healthyInstanceCount",
                        view.instances().stream().filter(Instance::healthy).count())
                .text("triggerFlag", "false");
    }

    private static void details(JsonWriter json, ServiceView view) {
        json.nullMember("namespace")
                .text("serviceName", view.name().name())
                .text("groupName", view.name().group())
                .object(
                        "clusterMap",
                        clusters ->
                                NamingJson.clusters(view)
                                        .forEach((name, hosts) -> hosts(clusters, name, hosts)))
                .texts("metadata", view.definitionOrDefault().metadata())
                .number("protectThreshold", view.definitionOrDefault().protectThreshold())
                .nullMember("selector")
                .nullMember("ephemeral");
    }

    private static void hosts(JsonWriter clusters, String name, List<Instance> hosts) {
        clusters.object(
                name,
                cluster ->
                        cluster.array(
                                "hosts",
                                hosts,
                                (array, one) ->
                                        array.element(
                                                object ->
                                                        object.text("ip", one.ip())
                                                                .number("port", one.port())
                                                                .flag("valid", one.healthy())
                                                                .number("weight", one.weight())
                                                                .flag("enabled", one.enabled())
                                                                .texts(
                                                                        "metadata",
                                                                        one.metadata()))));
    }
}
