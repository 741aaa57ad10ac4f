package dev.pharos.server.api.shared;

import static dev.pharos.server.api.http.Route.prompt;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.NamingJson;
import dev.pharos.server.service.naming.ServiceCatalogService;
import java.util.concurrent.CompletionStage;

/** {@code ns/health}: health that an operator sets by hand, and the kinds of health checks. */
public final class HealthMarkRoutes {
    private static final String MARK =
            "healthy*, serviceName*, ip*, port*, groupName, namespaceId, clusterName";

    private final ServiceCatalogService catalog;

    public HealthMarkRoutes(ServiceCatalogService catalog) {
        this.catalog = catalog;
    }

    /** Returns the route that sets the health of an instance. */
    public Route mark(String path) {
        return prompt("PUT", path, this::mark).taking(MARK);
    }

    /** Returns the route that lists the kinds of health checks with their settings. */
    public Route checkers(String path) {
        return prompt(
                "GET",
                path,
                _ -> completedStage(Results.of(json -> json.raw("data", NamingJson.checkers()))));
    }

    private CompletionStage<HttpResponse> mark(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        fields.required("healthy");
        return catalog.markHealth(
                        fields.caller(),
                        fields.service(),
                        fields.address(),
                        fields.flag("healthy", true))
                .thenApply(_ -> Results.ok());
    }
}
