package dev.pharos.server.api.v3;

import static dev.pharos.server.api.http.Route.prompt;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.shared.RequestFields;
import dev.pharos.server.api.shared.ResultCode;
import dev.pharos.server.api.shared.Results;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.naming.InstanceService;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** {@code ns/instance}: lists instances and shows one. */
final class InstanceRoutesV3 {
    private final InstanceService instances;

    InstanceRoutesV3(NamingV3.Services services) {
        this.instances = services.instances();
    }

    /** Returns the routes of the admin API. */
    List<Route> admin(String base) {
        return List.of(
                prompt("GET", base + "/instance", this::detail)
                        .taking("serviceName*, ip*, port*, groupName, namespaceId, clusterName"),
                prompt("GET", base + "/instance/list", this::list)
                        .taking("serviceName*, groupName, namespaceId, clusterName, healthyOnly"));
    }

    /** Returns the routes of the console API. */
    List<Route> console(String base) {
        return List.of(
                prompt("GET", base + "/instance/list", this::page)
                        .taking(
                                "serviceName*, groupName, namespaceId, clusterName, healthyOnly,"
                                        + " pageNo, pageSize"));
    }

    private CompletionStage<HttpResponse> detail(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        ServiceName service = fields.service();
        Instance.Address address = fields.address();
        Instance instance = instances.view(fields.caller(), service).value().require(address);
        return completedStage(
                Results.object(json -> ServiceInfoJson.instance(json, service, instance)));
    }

    private CompletionStage<HttpResponse> list(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        ServiceName service = fields.service();
        return completedStage(
                instances.find(fields.caller(), service).isEmpty()
                        ? missing(service)
                        : Results.list(
                                chosen(fields, service),
                                (json, one) -> ServiceInfoJson.instance(json, service, one)));
    }

    private CompletionStage<HttpResponse> page(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        ServiceName service = fields.service();
        return completedStage(
                instances.find(fields.caller(), service).isEmpty()
                        ? missing(service)
                        : Results.page(
                                Page.of(chosen(fields, service), fields.page()),
                                (json, one) -> ServiceInfoJson.instance(json, service, one)));
    }

    /** Returns the instances of one cluster, disabled ones included. */
    private List<Instance> chosen(RequestFields fields, ServiceName service) {
        String cluster = fields.text("clusterName", Instance.DEFAULT_CLUSTER);
        boolean healthyOnly = fields.flag("healthyOnly", false);
        return instances.view(fields.caller(), service).value().instances().stream()
                .filter(one -> one.cluster().equals(cluster))
                .filter(one -> one.healthy() || !healthyOnly)
                .toList();
    }

    /** Source: golden 51-admin-naming-v3/inst-list-unknown. */
    private static HttpResponse missing(ServiceName service) {
        return Results.refusal(
                404, ResultCode.SERVER_ERROR, "service " + service.grouped() + " is not found");
    }
}
