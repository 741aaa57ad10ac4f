package dev.pharos.server.api.v3;

import static dev.pharos.server.api.http.Route.prompt;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceFilter;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.shared.InstanceWriteRoutes;
import dev.pharos.server.api.shared.RequestFields;
import dev.pharos.server.api.shared.ResultCode;
import dev.pharos.server.api.shared.Results;
import dev.pharos.server.service.naming.HeartbeatRequest;
import dev.pharos.server.service.naming.InstanceService;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@code client/ns}: registers and finds instances for clients without gRPC. */
final class InstanceClientRoutes {
    private final InstanceService instances;
    private final InstanceWriteRoutes writes;

    InstanceClientRoutes(InstanceService instances, InstanceWriteRoutes writes) {
        this.instances = instances;
        this.writes = writes;
    }

    List<Route> routes(String base) {
        String address = "serviceName*, ip*, port*, groupName, namespaceId, clusterName";
        return List.of(
                prompt("POST", base + "/instance", this::register)
                        .taking(
                                address
                                        + ", heartBeat, weight, healthy, enabled, ephemeral,"
                                        + " metadata"),
                prompt("DELETE", base + "/instance", writes::deregister)
                        .taking(address + ", ephemeral"),
                prompt("GET", base + "/instance/list", this::list)
                        .taking("serviceName*, groupName, namespaceId, clusterName"));
    }

    /**
     * Registers an instance, or with {@code heartBeat=true} renews it. The client of an unknown one
     * has to register it again.
     */
    private CompletionStage<HttpResponse> register(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        if (!fields.flag("heartBeat", false)) {
            return writes.register(call);
        }
        HeartbeatRequest heartbeat = new HeartbeatRequest(fields.address(), Optional.empty());
        return instances
                .heartbeat(fields.caller(), fields.service(), heartbeat)
                .thenApply(
                        response ->
                                response.known()
                                        ? Results.ok()
                                        : Results.of(
                                                ResultCode.INSTANCE_NOT_FOUND,
                                                json -> json.nullMember("data")));
    }

    /** Returns the enabled instances of one cluster; none for an unknown service. */
    private CompletionStage<HttpResponse> list(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        ServiceName service = fields.service();
        InstanceFilter filter =
                new InstanceFilter(
                        fields.text("clusterName", Instance.DEFAULT_CLUSTER),
                        fields.flag("healthyOnly", false));
        return completedStage(
                Results.list(
                        filter.of(instances.view(fields.caller(), service).value()).instances(),
                        (json, one) -> ServiceInfoJson.instance(json, service, one)));
    }
}
