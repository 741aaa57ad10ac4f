package dev.pharos.server.api.v2;

import static dev.pharos.server.api.http.Route.prompt;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.NacosVersion;
import dev.pharos.server.api.json.NamespaceJson;
import dev.pharos.server.api.shared.ClusterChangeRoutes;
import dev.pharos.server.api.shared.ClusterRoutes;
import dev.pharos.server.api.shared.CoreOperations;
import dev.pharos.server.api.shared.IdGenerators;
import dev.pharos.server.api.shared.LogLevelSetter;
import dev.pharos.server.api.shared.NamespaceManagementRoutes;
import dev.pharos.server.api.shared.NodeHealth;
import dev.pharos.server.api.shared.RaftOperations;
import dev.pharos.server.api.shared.RequestFields;
import dev.pharos.server.api.shared.ResultCode;
import dev.pharos.server.api.shared.Results;
import dev.pharos.server.service.config.NamespaceService;
import dev.pharos.server.spi.ClusterView;
import dev.pharos.server.spi.NodeRuntime;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Nodes, namespaces and health in API v2. */
public final class AdminV2 {
    /** The services that this API calls. */
    public record Services(
            NodeRuntime runtime,
            ClusterView view,
            NamespaceService namespaces,
            NodeHealth health,
            RaftOperations raft,
            LogLevelSetter levels) {}

    private final Services services;

    AdminV2(Services services) {
        this.services = services;
    }

    /** Returns the routes below {@code /v2/core}. */
    List<Route> core(String base) {
        String cluster = base + "/cluster";
        return Stream.of(
                        new ClusterRoutes(services.runtime(), services.view(), NacosVersion.V2)
                                .routes(cluster),
                        ClusterChangeRoutes.routes(cluster),
                        List.of(
                                prompt(
                                        "GET",
                                        cluster + "/node/self/health",
                                        _ -> completedStage(Results.text("UP"))),
                                prompt("DELETE", cluster + "/nodes", AdminV2::removeNodes)
                                        .taking("addresses*")),
                        new OperatorRoutesV2(
                                        services.levels(),
                                        new IdGenerators(services.view()),
                                        services.raft())
                                .routes(base))
                .flatMap(List::stream)
                .toList();
    }

    private static CompletionStage<HttpResponse> removeNodes(HttpCall call) {
        new RequestFields(call).required("addresses");
        return completedStage(CoreOperations.removal());
    }

    /** Returns the routes below {@code /v2/console}; {@code form} is the JSON of a namespace. */
    List<Route> console(String base, NamespaceJson namespaceJson) {
        NamespaceManagementRoutes namespaces =
                new NamespaceManagementRoutes(
                        services.namespaces(),
                        new NamespaceManagementRoutes.ApiVariant(
                                namespaceJson, ResultCode.NAMESPACE_INVALID, "namespaceId", true));
        String health = base + "/health";
        return Stream.of(
                        namespaces.routes(base + "/namespace"),
                        List.of(
                                prompt(
                                        "GET",
                                        health + "/liveness",
                                        _ -> completedStage(Results.ok())),
                                prompt(
                                        "GET",
                                        health + "/readiness",
                                        _ ->
                                                completedStage(
                                                        Results.text(
                                                                services.health()
                                                                        .limitation()
                                                                        .orElse("ok"))))))
                .flatMap(List::stream)
                .toList();
    }
}
