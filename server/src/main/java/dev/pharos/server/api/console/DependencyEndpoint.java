package dev.pharos.server.api.console;

import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.naming.NamingParams.SERVICE;

import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.naming.ServiceHistoryEndpoints;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.naming.DependencyService;
import dev.pharos.server.spi.NodeAddress;
import java.util.List;
import java.util.Map;

/** Serves the callers and callees of a service. */
public record DependencyEndpoint(DependencyService dependencies) implements Endpoints {
    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(
                                USER,
                                "Lists the applications that subscribe to a service, and the"
                                        + " services to which its providers subscribe")
                        .at("/v3/console/ops/service/dependencies")
                        .takes(SERVICE)
                        .blocking(this::list));
    }

    private HttpResponse list(Request request) {
        var found = dependencies.of(request.caller(), request.get(SERVICE));
        List<String> silent = found.silentNodes().stream().map(NodeAddress::toString).toList();
        return Results.object(
                json ->
                        json.objects(
                                        "callers",
                                        found.callers().entrySet(),
                                        DependencyEndpoint::writeCaller)
                                .objects(
                                        "callees",
                                        found.callees().entrySet(),
                                        DependencyEndpoint::writeCallee)
                                .texts("silentNodes", silent));
    }

    private static void writeCaller(
            JsonWriter json, Map.Entry<DependencyService.Application, Long> caller) {
        json.text("name", caller.getKey().name())
                .objects("services", caller.getKey().services(), ServiceHistoryEndpoints::writeName)
                .flag("byAddress", caller.getKey().isByAddress())
                .number("clients", caller.getValue());
    }

    private static void writeCallee(
            JsonWriter json, Map.Entry<DependencyService.Callee, Long> callee) {
        ServiceHistoryEndpoints.writeName(json, callee.getKey().service())
                .flag("byAddress", callee.getKey().isByAddress())
                .number("clients", callee.getValue());
    }
}
