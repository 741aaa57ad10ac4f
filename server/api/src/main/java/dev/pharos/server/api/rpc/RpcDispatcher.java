package dev.pharos.server.api.rpc;

import dev.pharos.core.contact.ConnectionEnd;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.api.grpc.GrpcConnection;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.grpc.PayloadHandler;
import dev.pharos.server.api.grpc.RequestRefusedException;
import dev.pharos.server.api.json.InvalidJsonException;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.rpc.RpcCall.Answerer;
import dev.pharos.server.service.agent.AgentService;
import dev.pharos.server.service.asset.AssetService;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.lock.LockService;
import dev.pharos.server.service.mcp.McpService;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.PatternSubscriptionService;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.service.naming.SubscriptionService;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.Readiness;
import dev.pharos.server.spi.client.PushCounter;
import dev.pharos.server.spi.client.Subscriber;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.log.NamedRefusals;
import dev.pharos.server.spi.naming.ProviderConnections;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/** Dispatches each gRPC request of a 2.x or 3.x client to the handler for its type. */
public final class RpcDispatcher implements PayloadHandler, ProviderConnections {
    /** The value of the connection label {@code module} for a client of locks. */
    private static final String LOCK = "lock";

    private final Map<String, Answerer> table = new HashMap<>();
    private final Map<GrpcConnection, ConnectedClient> clients = new ConcurrentHashMap<>();
    private final Services services;
    private final Redirects redirects;
    private final RequestRetries retries;
    private final LockRpc locks;

    /**
     * Encodes long instance lists outside the event loop. Just after the node has started, encoding
     * megabytes of JSON takes half a second. On an event loop, that would delay all clients of the
     * loop.
     */
    private final ListEncoder listEncoder;

    /**
     * The services that the handlers call.
     *
     * @param view the current state of the cluster, used to choose the node to which a client is
     *     redirected
     * @param readiness the readiness of this node. While the node is not ready, all clients are
     *     redirected.
     * @param refusals the helper that adds this node's address to error messages
     * @param servesAi whether the requests for MCP servers, agents and prompts are served
     */
    public record Services(
            NodeRuntime runtime,
            ClusterView view,
            Readiness readiness,
            NamedRefusals refusals,
            InstanceService instances,
            ServiceCatalogService catalog,
            SubscriptionService subscriptions,
            ConfigService configs,
            PatternSubscriptionService<ServiceName> servicePatterns,
            PatternSubscriptionService<ConfigKey> configPatterns,
            LockService locks,
            McpService mcpServers,
            AgentService agents,
            AssetService assets,
            boolean servesAi,
            PushCounter pushes,
            RpcAuthenticator authenticator) {}

    public RpcDispatcher(Services services) {
        this.services = services;
        NodeRuntime runtime = services.runtime();
        this.redirects = new Redirects(runtime, services.view(), services.readiness());
        this.retries =
                new RequestRetries(runtime, (from, again) -> answer(from, again, parsed(again)));
        Executor encoder = runtime.loop("encoder");
        this.listEncoder = new ListEncoder(services.instances(), encoder);
        table.putAll(
                new NamingRpc(
                                services.instances(),
                                services.catalog(),
                                services.subscriptions(),
                                redirects,
                                encoder)
                        .table());
        table.putAll(UnsupportedRpc.table());
        table.putAll(new ConfigRpc(services.configs(), redirects, encoder).table());
        this.locks = new LockRpc(runtime, services.locks());
        table.put("LockOperationRequest", locks);
        var names = new PatternRpc<>(runtime, services.servicePatterns(), NameFormat.SERVICES);
        table.put("NamingFuzzyWatchRequest", redirects.over(names));
        var keys = new PatternRpc<>(runtime, services.configPatterns(), NameFormat.CONFIGS);
        table.put("ConfigFuzzyWatchRequest", redirects.over(keys));
        new McpRpc(services.mcpServers(), encoder).table().forEach(this::putAi);
        putAi("QueryPromptRequest", new PromptRpc(services.assets(), runtime.tasks()));
        new AgentRpc(services.agents(), encoder).table().forEach(this::putAi);
    }

    /**
     * Adds a handler of an AI registry. Its data is stored as configurations, so it answers "not
     * found" only while this node is current.
     */
    private void putAi(String type, Answerer handler) {
        String off = "AI registries while nacos.extension.ai.enabled is false";
        table.put(
                type,
                servesAi()
                        ? redirects.over(
                                call -> services.configs().guard(() -> handler.answer(call)))
                        : call -> UnsupportedRpc.refuse(call, off));
    }

    @Override
    public boolean servesAi() {
        return services.servesAi();
    }

    /** Returns the component that redirects clients to other nodes. */
    public Redirects redirects() {
        return redirects;
    }

    /**
     * Closes the connections that have used a revoked API token, so that they get no more pushes.
     */
    public void closeRevoked() {
        clients.values().forEach(client -> client.login().closeIfRevoked());
    }

    @Override
    public Map<ClientId, Duration> findSilent() {
        Map<ClientId, Duration> silent = new HashMap<>();
        clients.forEach(
                (connection, client) -> {
                    if (client.hasInstances()) {
                        connection
                                .unusualSilence()
                                .ifPresent(time -> silent.put(client.id(), time));
                    }
                });
        return silent;
    }

    @Override
    public Map<ClientId, Duration> ping(Set<ClientId> connections) {
        Map<ClientId, Duration> ages = new HashMap<>();
        clients.forEach(
                (connection, client) -> {
                    if (connections.contains(client.id())) {
                        connection.ping().ifPresent(age -> ages.put(client.id(), age));
                    }
                });
        return ages;
    }

    @Override
    public void closeReplaced(Collection<ClientId> connections) {
        Set<ClientId> replaced = Set.copyOf(connections);
        String reason =
                "the client was silent, and another connection has taken over its instances";
        clients.forEach(
                (connection, client) -> {
                    if (replaced.contains(client.id())) {
                        connection.close(reason, ConnectionEnd.REPLACED);
                    }
                });
    }

    /** Returns the client connections, in no particular order. */
    public List<GrpcConnection> connections() {
        return List.copyOf(clients.keySet());
    }

    /** Returns descriptions of the connected clients, for display to operators. */
    public List<Subscriber> clients() {
        return clients.values().stream().map(ConnectedClient::subscriber).toList();
    }

    /**
     * Returns the supported request types in alphabetical order. Types that are always refused are
     * left out.
     */
    public List<String> supportedTypes() {
        Set<String> refused = UnsupportedRpc.table().keySet();
        return table.keySet().stream().filter(type -> !refused.contains(type)).sorted().toList();
    }

    @Override
    public Set<String> types() {
        return Set.copyOf(table.keySet());
    }

    @Override
    public CompletionStage<Payload> request(GrpcConnection from, Payload request) {
        JsonObject json = parsed(request);
        CompletionStage<Payload> response = answer(from, request, json);
        retries.watch(from, request, json, response);
        return response;
    }

    @Override
    public void overloaded(GrpcConnection connection) {
        if (connection.setup().isNaming()) {
            retries.dropped(connection);
        }
    }

    private CompletionStage<Payload> answer(GrpcConnection from, Payload request, JsonObject json) {
        ConnectedClient client = clients.get(from);
        Answerer answerer = table.get(request.type());
        if (client == null || answerer == null) {
            throw new RequestRefusedException(301, "the connection has ended");
        }
        client.setUsed();
        CompletableFuture<Caller> caller =
                services.authenticator().authenticate(client, request, json).toCompletableFuture();
        if (caller.isDone()) {
            return dispatch(answerer, client, caller, request, json);
        }
        // A new JWT is verified on another thread, but the handler must run on the event loop.
        return caller.handleAsync(
                        (_, _) -> dispatch(answerer, client, caller, request, json), from::onLoop)
                .thenCompose(response -> response);
    }

    /** Answers a request whose authentication has succeeded or failed. */
    private CompletionStage<Payload> dispatch(
            Answerer answerer,
            ConnectedClient client,
            CompletableFuture<Caller> caller,
            Payload request,
            JsonObject json) {
        if (client.isClosed()) {
            throw new RequestRefusedException(301, "the connection has ended");
        }
        if (caller.isCompletedExceptionally()) {
            return caller.exceptionNow() instanceof FaultException refused
                    ? CompletableFuture.completedStage(
                            RpcResponses.failed(
                                    RpcCall.of(client, client.caller(), request, json), refused))
                    : CompletableFuture.failedStage(caller.exceptionNow());
        }
        RpcCall call = RpcCall.of(client, caller.resultNow(), request, json);
        Optional<Fault> removed = services.readiness().removedReason();
        return removed.isPresent()
                ? redirects.refuse(call, new FaultException(removed.get()))
                : answered(answerer, call);
    }

    /** Runs a handler, and converts a fault or a JSON type error to a failed response. */
    private static CompletionStage<Payload> answered(Answerer answerer, RpcCall call) {
        try {
            return answerer.answer(call);
        } catch (FaultException refused) {
            return CompletableFuture.completedStage(RpcResponses.failed(call, refused));
        } catch (InvalidJsonException unexpected) {
            return CompletableFuture.completedStage(RpcResponses.invalid(call, unexpected));
        }
    }

    private static JsonObject parsed(Payload request) {
        if (!request.isText()) {
            throw RequestRefusedException.unparsable(request.type(), "expected text in UTF-8");
        }
        try {
            return Json.parseWhole(request.json());
        } catch (InvalidJsonException broken) {
            throw RequestRefusedException.unparsable(
                    request.type(), String.valueOf(broken.getMessage()));
        }
    }

    @Override
    public void connected(GrpcConnection connection) {
        ConnectedClient client = new ConnectedClient(connection, services, listEncoder);
        clients.put(connection, client);
        redirects.connected(client);
        if (connection.setup().isNaming()) {
            services.instances().connect(client.id());
        } else if (LOCK.equals(connection.setup().labels().get("module"))) {
            locks.connect(client);
        }
    }

    @Override
    public void disconnected(GrpcConnection connection) {
        ConnectedClient client = clients.remove(connection);
        if (client != null) {
            redirects.disconnected(client);
            locks.disconnect(client);
            client.disconnected();
            services.instances().disconnect(client.id(), connection.end(), client.closeDetails());
            services.subscriptions().removeChannel(client);
        }
    }
}
