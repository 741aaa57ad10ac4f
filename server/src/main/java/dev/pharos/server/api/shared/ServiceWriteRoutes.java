package dev.pharos.server.api.shared;

import static dev.pharos.server.api.http.Route.prompt;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.core.naming.ServiceDefinition;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.MetadataParser;
import dev.pharos.server.api.json.NamingJson;
import dev.pharos.server.service.naming.ServiceCatalogService;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/** {@code ns/service}: creates, changes and removes services. */
public final class ServiceWriteRoutes {
    private static final String SERVICE =
            "serviceName*, groupName, namespaceId, protectThreshold, metadata, selector";
    private static final String CLUSTER =
            "serviceName*, clusterName*, checkPort*, useInstancePort4Check*, healthChecker*,"
                    + " groupName, namespaceId, metadata";
    private static final int PORT_MAX = 65_535;

    private final ServiceCatalogService catalog;

    public ServiceWriteRoutes(ServiceCatalogService catalog) {
        this.catalog = catalog;
    }

    /** Returns the routes. {@code base} ends in {@code ns}. */
    public List<Route> routes(String base) {
        return List.of(
                prompt("POST", base + "/service", this::create).taking(SERVICE),
                prompt("PUT", base + "/service", this::update).taking(SERVICE),
                prompt("DELETE", base + "/service", this::remove)
                        .taking("serviceName*, groupName, namespaceId"));
    }

    /** Returns the route that changes the health check and the metadata of a cluster. */
    public Route cluster(String path) {
        return prompt("PUT", path, this::updateCluster).taking(CLUSTER);
    }

    /** A service is as ephemeral as its instances, so {@code ephemeral} has no effect. */
    private CompletionStage<HttpResponse> create(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        return catalog.create(fields.caller(), fields.service(), definition(fields))
                .thenApply(_ -> Results.ok());
    }

    private CompletionStage<HttpResponse> update(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        return catalog.update(fields.caller(), fields.service(), definition(fields))
                .thenApply(_ -> Results.ok());
    }

    private CompletionStage<HttpResponse> remove(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        return catalog.remove(fields.caller(), fields.service()).thenApply(_ -> Results.ok());
    }

    private static ServiceDefinition definition(RequestFields fields) {
        return new ServiceDefinition(
                (float) fields.values().decimal("protectThreshold", 0),
                MetadataParser.parse(fields.text("metadata")),
                NamingJson.selector(fields.text("selector")),
                new TreeMap<>());
    }

    private CompletionStage<HttpResponse> updateCluster(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        ServiceName service = fields.service();
        String name = fields.required("clusterName");
        int port = fields.values().requiredInteger("checkPort");
        if (port < 0 || port > PORT_MAX) {
            throw new FaultException(
                    new Fault.Invalid("checkPort", Integer.toString(port), "0.." + PORT_MAX));
        }
        fields.required("useInstancePort4Check");
        InstanceCluster cluster =
                new InstanceCluster(
                        name,
                        NamingJson.checker(fields.required("healthChecker")),
                        port,
                        fields.flag("useInstancePort4Check", true),
                        MetadataParser.parse(fields.text("metadata")));
        return catalog.updateCluster(fields.caller(), service, cluster)
                .thenApply(_ -> Results.ok());
    }
}
