package dev.pharos.server.api.v2;

import static dev.pharos.server.api.http.Route.prompt;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.PersistentCommand.AdjustOverride;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.MetadataParser;
import dev.pharos.server.api.json.ServiceJson;
import dev.pharos.server.api.shared.Heartbeats;
import dev.pharos.server.api.shared.RequestFields;
import dev.pharos.server.api.shared.Results;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.NamingSettingsService;
import dev.pharos.server.spi.ServiceList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@code ns/instance}: finds instances, and renews them. */
final class InstanceRoutesV2 {
    private static final String STATUSES = "/instance/statuses/";
    private static final String NAMESPACE_END = "##";

    private final InstanceService instances;
    private final Heartbeats heartbeats;

    InstanceRoutesV2(InstanceService instances, NamingSettingsService settings) {
        this.instances = instances;
        this.heartbeats = new Heartbeats(instances, settings);
    }

    List<Route> routes(String base) {
        return List.of(
                prompt("GET", base + "/instance", this::detail)
                        .taking("serviceName*, ip*, port*, groupName, namespaceId, clusterName"),
                prompt("GET", base + "/instance/list", this::list)
                        .taking(
                                "serviceName*, groupName, namespaceId, clusterName, ip, port,"
                                        + " healthyOnly"),
                prompt("PATCH", base + "/instance", this::patch)
                        .taking(
                                "serviceName* with its group, ip*, port*, weight*, enabled*,"
                                        + " metadata*, namespaceId, cluster"),
                prompt("PUT", base + "/instance/beat", this::beat)
                        .taking("serviceName* with its group, ip, port, clusterName, beat"),
                prompt("GET", base + STATUSES + "*", this::statuses));
    }

    private CompletionStage<HttpResponse> detail(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        ServiceName service = fields.service();
        Instance.Address address = fields.address();
        Instance found = instances.view(fields.caller(), service).value().require(address);
        return completedStage(
                Results.object(
                        json ->
                                json.text("serviceName", service.grouped())
                                        .text("ip", found.ip())
                                        .number("port", found.port())
                                        .text("clusterName", found.cluster())
                                        .number("weight", found.weight())
                                        .flag("healthy", found.healthy())
                                        .nullMember("instanceId")
                                        .texts("metadata", found.metadata())));
    }

    /** Returns the enabled instances, of all clusters unless some are named. */
    private CompletionStage<HttpResponse> list(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        ServiceName service = fields.service();
        fields.values().integer("port", 0);
        ServiceList list =
                instances.query(fields.caller(), service, fields.text("clusterName", ""));
        byte[] json =
                ServiceJson.http(
                        list, fields.text("clusterName", ""), fields.flag("healthyOnly", false));
        return completedStage(Results.of(result -> result.raw("data", json)));
    }

    private CompletionStage<HttpResponse> patch(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        fields.required("enabled");
        fields.required("weight");
        Instance.Address address = fields.address();
        AdjustOverride change =
                new AdjustOverride(
                        grouped(fields),
                        new Instance.Address(
                                address.ip(),
                                address.port(),
                                fields.text("cluster", address.cluster())),
                        Optional.of(fields.flag("enabled", true)),
                        Optional.of(fields.values().decimal("weight", 1)),
                        Optional.of(MetadataParser.parse(fields.required("metadata"))));
        return instances
                .adjust(fields.caller(), change)
                .thenApply(_ -> HttpResponse.text(200, "ok"));
    }

    private CompletionStage<HttpResponse> beat(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        return heartbeats
                .renew(call, fields.caller(), grouped(fields))
                .thenApply(response -> HttpResponse.json(200, heartbeats.json(response)));
    }

    /** Parses a service name that includes its group. Fails: {@code Invalid}. */
    private static ServiceName grouped(RequestFields fields) {
        return grouped("serviceName", fields.namespace(), fields.required("serviceName"));
    }

    private static ServiceName grouped(String field, Namespace namespace, String name) {
        if (!name.contains(ServiceName.SEPARATOR)) {
            throw new FaultException(new Fault.Invalid(field, name, "groupName@@serviceName"));
        }
        return ServiceName.parse(namespace, name);
    }

    /**
     * Answers for the service that the last name of the path tells, after its namespace. The header
     * keeps browsers from saving the answer under that name, which anybody can choose.
     */
    private CompletionStage<HttpResponse> statuses(HttpCall call) {
        String key = call.path().substring(call.path().lastIndexOf('/') + 1);
        int end = key.indexOf(NAMESPACE_END);
        Namespace namespace = Namespace.ofServices(end < 0 ? "" : key.substring(0, end));
        String name = end < 0 ? key : key.substring(end + NAMESPACE_END.length());
        List<String> statuses =
                instances
                        .view(new RequestFields(call).caller(), grouped("key", namespace, name))
                        .value()
                        .instances()
                        .stream()
                        .map(one -> one.ip() + ":" + one.port() + "_" + one.healthy())
                        .toList();
        return completedStage(
                HttpResponse.json(200, JsonWriter.object(json -> json.texts("ips", statuses)))
                        .withHeader("Content-Disposition", "inline;filename=f.txt"));
    }
}
