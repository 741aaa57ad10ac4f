package dev.pharos.server.api.console;

import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.naming.NamingParams.SERVICE;

import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.service.naming.DependencyService;
import java.util.List;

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
                        .answers(
                                DependencyService.Dependencies.class,
                                r -> dependencies.of(r.caller(), r.get(SERVICE))));
    }
}
