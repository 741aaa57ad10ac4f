package dev.pharos.server.bootstrap.node;

import dev.pharos.core.model.Fault;
import dev.pharos.server.api.json.ai.AgentDocuments;
import dev.pharos.server.api.json.ai.McpDocuments;
import dev.pharos.server.api.node.NodeHealth;
import dev.pharos.server.api.rpc.RpcAuthenticator;
import dev.pharos.server.api.rpc.RpcDispatcher;
import dev.pharos.server.api.udp.PushStatistics;
import dev.pharos.server.api.udp.UdpSubscriptions;
import dev.pharos.server.bootstrap.services.NodeServices;
import dev.pharos.server.bootstrap.settings.AuthSettings;
import dev.pharos.server.service.agent.AgentService;
import dev.pharos.server.service.lock.LockService;
import dev.pharos.server.service.mcp.McpService;
import dev.pharos.server.service.versioned.VersionEndpoints;
import dev.pharos.server.spi.NodeRuntime;
import java.util.Optional;

/**
 * Creates the gRPC API of a node, and holds the components that it shares with {@link HttpApis}.
 */
public record ClientApis(
        NodeRuntime runtime,
        NodeServices services,
        UdpSubscriptions udpSubscriptions,
        NodeInfo info) {

    McpService mcpServers() {
        return new McpService(
                services.accounts().access(), services.versions(), endpoints(), new McpDocuments());
    }

    AgentService agents() {
        return new AgentService(services.versions(), endpoints(), new AgentDocuments());
    }

    private VersionEndpoints endpoints() {
        return new VersionEndpoints(services.instances(), services.catalog());
    }

    /** Returns why durable writes are currently refused, or empty if they are accepted. */
    public Optional<Fault> refusal() {
        return services.refusal().get().or(() -> info.view().refusal());
    }

    /**
     * Returns which one refuses writes, the database or the Raft log. The result is present only if
     * the node has a database and exactly one of the two refuses.
     */
    Optional<NodeHealth.Part> refusedPart() {
        if (services.database().isEmpty() || info.readiness().removedReason().isPresent()) {
            return Optional.empty();
        }
        boolean byDatabase = services.database().get().refusal().isPresent();
        boolean byLog =
                services.servicesRefusal().get().or(() -> info.view().refusal()).isPresent();
        return byDatabase == byLog
                ? Optional.empty()
                : Optional.of(byDatabase ? NodeHealth.Part.DATABASE : NodeHealth.Part.LOG);
    }

    public RpcDispatcher payloads(LockService locks) {
        return new RpcDispatcher(
                new RpcDispatcher.Services(
                        runtime,
                        info.view(),
                        info.readiness(),
                        info.refusals(),
                        services.instances(),
                        services.catalog(),
                        services.subscriptions(),
                        services.configs(),
                        services.servicePatterns(),
                        services.configPatterns(),
                        locks,
                        mcpServers(),
                        agents(),
                        counted(udpSubscriptions.statistics()),
                        new RpcAuthenticator(
                                services.accounts().verifier(),
                                services.accounts().access(),
                                services.accounts().writer(),
                                new AuthSettings(info.settings()).clientLogins())));
    }

    private static RpcDispatcher.Pushes counted(PushStatistics statistics) {
        return new RpcDispatcher.Pushes() {
            @Override
            public void sent() {
                statistics.sent();
            }

            @Override
            public void arrived(long tookMillis) {
                statistics.arrived(tookMillis);
            }
        };
    }
}
