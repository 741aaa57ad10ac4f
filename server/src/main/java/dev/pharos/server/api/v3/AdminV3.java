package dev.pharos.server.api.v3;

import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.NacosVersion;
import dev.pharos.server.api.json.NamespaceJson;
import dev.pharos.server.api.shared.ClusterChangeRoutes;
import dev.pharos.server.api.shared.ClusterRoutes;
import dev.pharos.server.api.shared.ConnectedClients;
import dev.pharos.server.api.shared.IdGenerators;
import dev.pharos.server.api.shared.LogLevelSetter;
import dev.pharos.server.api.shared.NamespaceManagementRoutes;
import dev.pharos.server.api.shared.NodeHealth;
import dev.pharos.server.api.shared.RaftOperations;
import dev.pharos.server.api.shared.ResultCode;
import dev.pharos.server.api.shared.ServerState;
import dev.pharos.server.service.config.NamespaceService;
import dev.pharos.server.service.mcp.McpService;
import dev.pharos.server.spi.ClusterView;
import dev.pharos.server.spi.NodeRuntime;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Nodes, namespaces and the state of the node in API v3. */
public final class AdminV3 {
    /** The services that this API calls. */
    public record Services(
            NodeRuntime runtime,
            ClusterView view,
            NamespaceService namespaces,
            Supplier<ServerState> state,
            NodeHealth health,
            ConnectedClients clients,
            RaftOperations raft,
            LogLevelSetter levels,
            McpService mcpServers) {}

    private final ClusterRoutes cluster;
    private final NamespaceManagementRoutes namespaces;
    private final NamespaceManagementRoutes consoleNamespaces;
    private final StateRoutes state;
    private final LoaderRoutes loader;
    private final OperatorRoutesV3 operator;
    private final McpRoutes mcpServers;

    AdminV3(Services services) {
        this.cluster = new ClusterRoutes(services.runtime(), services.view(), NacosVersion.V3);
        this.namespaces = namespaces(services.namespaces(), "namespaceId", true);
        this.consoleNamespaces = namespaces(services.namespaces(), "customNamespaceId", false);
        this.loader = new LoaderRoutes(services.clients());
        this.mcpServers = new McpRoutes(services.mcpServers());
        this.operator =
                new OperatorRoutesV3(
                        services.levels(), new IdGenerators(services.view()), services.raft());
        this.state = new StateRoutes(services.state(), services.health());
    }

    private static NamespaceManagementRoutes namespaces(
            NamespaceService namespaces, String newId, boolean isIdRequired) {
        return new NamespaceManagementRoutes(
                namespaces,
                new NamespaceManagementRoutes.ApiVariant(
                        NamespaceJson.OF_3X, ResultCode.NAMESPACE_EXISTS, newId, isIdRequired));
    }

    /** Returns the routes of operators' tools. {@code base} ends in {@code /v3/admin/core}. */
    List<Route> admin(String base) {
        String namespace = base + "/namespace";
        return Stream.of(
                        cluster.routes(base + "/cluster"),
                        namespaces.routes(namespace),
                        List.of(namespaces.count(namespace + "/check")),
                        state.admin(base),
                        loader.routes(base),
                        operator.routes(base),
                        ClusterChangeRoutes.routes(base + "/cluster"),
                        mcpServers.routes(base.substring(0, base.lastIndexOf('/'))))
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the routes of web consoles. {@code root} ends in {@code /v3/console}. */
    List<Route> console(String root) {
        String base = root + "/core";
        String namespace = base + "/namespace";
        return Stream.of(
                        consoleNamespaces.routes(namespace),
                        List.of(
                                cluster.nodes(base + "/cluster/nodes", "keyword"),
                                consoleNamespaces.exists(namespace + "/exist")),
                        state.console(root),
                        mcpServers.routes(root))
                .flatMap(List::stream)
                .toList();
    }
}
