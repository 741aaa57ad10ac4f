package dev.pharos.server.api.v2;

import static dev.pharos.server.api.http.Route.prompt;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.core.naming.ServiceDefinition;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.GroupedNames;
import dev.pharos.server.api.json.InstanceJson;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.NamingJson;
import dev.pharos.server.api.shared.RequestFields;
import dev.pharos.server.api.shared.Results;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.naming.ServiceCatalogService;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** {@code ns/service} and {@code ns/catalog}: lists and describes services. */
final class ServiceRoutesV2 {
    private static final int PAGE_SIZE = 20;

    private final ServiceCatalogService catalog;

    ServiceRoutesV2(ServiceCatalogService catalog) {
        this.catalog = catalog;
    }

    List<Route> routes(String base) {
        return List.of(
                prompt("GET", base + "/service", this::detail)
                        .taking("serviceName*, groupName, namespaceId"),
                prompt("GET", base + "/service/list", this::list)
                        .taking("groupName, namespaceId, pageNo, pageSize"),
                prompt("GET", base + "/catalog/instances", this::instances)
                        .taking(
                                "serviceName* with its group, pageNo*, pageSize*, namespaceId,"
                                        + " healthyOnly, enabledOnly"));
    }

    private CompletionStage<HttpResponse> detail(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        ServiceView view = catalog.get(fields.caller(), fields.service());
        return completedStage(Results.object(json -> write(json, view)));
    }

    private static void write(JsonWriter json, ServiceView view) {
        ServiceDefinition definition = view.definitionOrDefault();
        json.text("namespace", view.name().namespace().id())
                .text("serviceName", view.name().name())
                .text("groupName", view.name().group())
                .object(
                        "clusterMap",
                        map ->
                                NamingJson.clusters(view)
                                        .keySet()
                                        .forEach(name -> cluster(map, view, name)))
                .texts("metadata", definition.metadata())
                .number("protectThreshold", definition.protectThreshold());
        NamingJson.selector(json, definition.selector());
        json.flag("ephemeral", view.instances().stream().anyMatch(Instance::ephemeral));
    }

    private static void cluster(JsonWriter map, ServiceView view, String name) {
        InstanceCluster cluster = NamingJson.cluster(view, name);
        map.object(
                name,
                json -> {
                    json.text("clusterName", name);
                    NamingJson.checker(json, cluster.checker());
                    json.texts("metadata", cluster.metadata()).nullMember("hosts");
                });
    }

    /** Returns the names of services in one group. A size of zero asks for their number alone. */
    private CompletionStage<HttpResponse> list(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        int number = fields.values().integer("pageNo", 1);
        int size = fields.values().integer("pageSize", PAGE_SIZE);
        String group = fields.text("groupName", ServiceName.DEFAULT_GROUP);
        List<String> names =
                catalog.services(fields.caller(), fields.namespace()).stream()
                        .map(view -> view.value().name())
                        .filter(name -> name.group().equals(group))
                        .map(ServiceName::name)
                        .toList();
        List<String> shown =
                size == 0 ? List.of() : Page.of(names, new Page.Request(number, size)).items();
        return completedStage(
                Results.object(
                        json -> json.number("count", names.size()).texts("services", shown)));
    }

    private CompletionStage<HttpResponse> instances(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        fields.required("pageNo");
        fields.required("pageSize");
        ServiceName service =
                GroupedNames.service(fields.namespace(), null, fields.required("serviceName"));
        boolean healthyOnly = fields.flag("healthyOnly", false);
        boolean enabledOnly = fields.flag("enabledOnly", false);
        List<Instance> all =
                catalog.find(fields.caller(), service).stream()
                        .flatMap(view -> view.value().instances().stream())
                        .filter(one -> one.healthy() || !healthyOnly)
                        .filter(one -> one.enabled() || !enabledOnly)
                        .toList();
        List<Instance> page = Page.of(all, fields.page()).items();
        return completedStage(
                Results.object(
                        json -> {
                            if (!page.isEmpty()) {
                                json.array(
                                        "instances",
                                        page,
                                        (array, one) ->
                                                array.element(
                                                        host ->
                                                                InstanceJson.membersWithoutId(
                                                                        host, service, one)));
                            }
                            json.number("count", all.size());
                        }));
    }
}
