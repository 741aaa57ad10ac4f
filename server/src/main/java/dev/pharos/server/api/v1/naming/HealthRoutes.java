package dev.pharos.server.api.v1.naming;

import static dev.pharos.server.api.http.Route.prompt;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.MetadataParser;
import dev.pharos.server.api.json.NamingJson;
import dev.pharos.server.api.json.TrimmedParameters;
import dev.pharos.server.service.naming.ServiceCatalogService;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * {@code /health} and {@code /cluster}: settings of health checks, and health that an operator sets
 * by hand.
 */
final class HealthRoutes {
    private static final int PORT_MAX = 65_535;

    private final ServiceCatalogService catalog;
    private final int port;

    HealthRoutes(ServiceCatalogService catalog, NamingV1.Location location) {
        this.catalog = catalog;
        this.port = location.port();
    }

    List<Route> routes(String base) {
        return List.of(
                prompt("GET", base + "/health/server", this::server),
                prompt("PUT", base + "/health", this::mark),
                prompt("PUT", base + "/health/instance", this::mark),
                prompt(
                        "GET",
                        base + "/health/checkers",
                        call ->
                                NamingResponses.now(
                                        NamingResponses.encoded(call, NamingJson.checkers()))),
                prompt("PUT", base + "/cluster", this::updateCluster));
    }

    private CompletionStage<HttpResponse> server(HttpCall call) {
        return NamingResponses.json(
                call,
                json ->
                        json.text(
                                "msg",
                                "Hello! I am Nacos-Naming and healthy! total services: "
                                        + catalog.counts().services()
                                        + ", local port:"
                                        + port));
    }

    private CompletionStage<HttpResponse> mark(HttpCall call) {
        Optional<String> healthy = NamingParameters.params(call).text("healthy", "valid");
        if (healthy.isEmpty()) {
            throw new FaultException(new Fault.Invalid("healthy", "", "a value"));
        }
        ServiceName service = NamingParameters.service(call);
        Instance.Address address = NamingParameters.address(call);
        return NamingResponses.ok(
                call,
                catalog.markHealth(
                        NamingParameters.caller(call),
                        service,
                        address,
                        TrimmedParameters.isYes(healthy.get())));
    }

    private CompletionStage<HttpResponse> updateCluster(HttpCall call) {
        TrimmedParameters parameters = NamingParameters.params(call);
        String name = parameters.required("clusterName");
        ServiceName service = NamingParameters.service(call);
        parameters.required("checkPort");
        boolean useInstancePort =
                TrimmedParameters.isYes(parameters.required("useInstancePort4Check"));
        InstanceCluster cluster =
                new InstanceCluster(
                        name,
                        NamingJson.checker(parameters.required("healthChecker")),
                        // An unused port may have any value: golden 12/cl-upd-badport.
                        useInstancePort
                                ? parameters.lenientInteger("checkPort", 0)
                                : checkPort(parameters),
                        useInstancePort,
                        MetadataParser.parse(parameters.text("metadata")));
        return NamingResponses.ok(
                call, catalog.updateCluster(NamingParameters.caller(call), service, cluster));
    }

    private static int checkPort(TrimmedParameters parameters) {
        int port = parameters.requiredInteger("checkPort");
        if (port < 0 || port > PORT_MAX) {
            throw new FaultException(
                    new Fault.Invalid("checkPort", Integer.toString(port), "0..65535"));
        }
        return port;
    }
}
