package dev.pharos.server.bootstrap;

import dev.pharos.core.model.Fault;
import dev.pharos.server.api.auth.AuthApi;
import dev.pharos.server.api.auth.HttpAuthenticator;
import dev.pharos.server.api.console.ConsoleApi;
import dev.pharos.server.api.console.ConsoleFiles;
import dev.pharos.server.api.http.Authenticator;
import dev.pharos.server.api.http.ErrorResponder;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Router;
import dev.pharos.server.api.json.McpDocuments;
import dev.pharos.server.api.json.NacosVersion;
import dev.pharos.server.api.json.NamespaceJson;
import dev.pharos.server.api.rpc.RpcAuthenticator;
import dev.pharos.server.api.rpc.RpcDispatcher;
import dev.pharos.server.api.shared.ConfigBodies;
import dev.pharos.server.api.shared.ConfigTransfers;
import dev.pharos.server.api.shared.ConnectedClients;
import dev.pharos.server.api.shared.IdGenerators;
import dev.pharos.server.api.shared.NodeHealth;
import dev.pharos.server.api.shared.RaftOperations;
import dev.pharos.server.api.shared.ServerState;
import dev.pharos.server.api.v1.admin.BackupV1;
import dev.pharos.server.api.v1.admin.ClusterV1;
import dev.pharos.server.api.v1.admin.CmdbV1;
import dev.pharos.server.api.v1.admin.ConsoleV1;
import dev.pharos.server.api.v1.admin.CoreOpsV1;
import dev.pharos.server.api.v1.admin.LinearizableReads;
import dev.pharos.server.api.v1.admin.LoaderV1;
import dev.pharos.server.api.v1.config.ConfigErrorResponder;
import dev.pharos.server.api.v1.config.ConfigV1;
import dev.pharos.server.api.v1.naming.NamingV1;
import dev.pharos.server.api.v1.naming.PrometheusDiscovery;
import dev.pharos.server.api.v1.naming.PushStatistics;
import dev.pharos.server.api.v1.naming.UdpSubscriptions;
import dev.pharos.server.api.v2.AdminV2;
import dev.pharos.server.api.v2.ApiV2;
import dev.pharos.server.api.v2.NamingV2;
import dev.pharos.server.api.v3.AdminV3;
import dev.pharos.server.api.v3.ApiV3;
import dev.pharos.server.api.v3.ConfigV3;
import dev.pharos.server.api.v3.NamingV3;
import dev.pharos.server.logging.LogLevels;
import dev.pharos.server.service.account.AccountService;
import dev.pharos.server.service.config.ConfigImportService;
import dev.pharos.server.service.mcp.McpService;
import dev.pharos.server.settings.SettingKey;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.ClientDirectory;
import dev.pharos.server.spi.NodeRuntime;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Creates the client APIs of a node (HTTP and gRPC) over one set of services. */
record ClientApis(
        NodeRuntime runtime,
        NodeServices services,
        UdpSubscriptions udpSubscriptions,
        NodeInfo info) {

    /** Routers of the HTTP port, and of the port for web consoles. */
    record Routers(Router main, Router console) {}

    /**
     * Creates the routers for all HTTP APIs.
     *
     * @param payloads the gRPC API, whose clients the loader API can move
     */
    Routers routers(RpcDispatcher payloads) {
        AdvertisedEndpoints endpoints = info.endpoints();
        String context = endpoints.context();
        ErrorResponder errors = new ConfigErrorResponder();
        NodeHealth health =
                new NodeHealth(this::refusal, services.staleReason(), info.findings()::now);
        LinearizableReads linearizable = new LinearizableReads(services.barrier(), runtime.tasks());
        LinearizableReads linearizableConfigs =
                new LinearizableReads(services.configBarrier(), runtime.tasks());
        Supplier<List<ConnectedClients.Client>> clients = () -> clients(payloads);
        ClientDirectory clientDirectory =
                info.clientDirectory()
                        .apply(
                                ConnectedClients.connections(
                                        () -> info.view().now().ownNode().address(),
                                        clients,
                                        payloads::clients));
        ConnectedClients connected = new ConnectedClients(info.view(), clientDirectory, clients);
        LoaderV1 loader = new LoaderV1(connected);
        ApiV2 apiV2 = apiV2(clientDirectory, health);
        ApiV3 apiV3 = apiV3(clientDirectory, health, connected);
        String consoleContext = info.settings().of(SettingKeys.CONSOLE_CONTEXT_PATH);
        ConsoleFiles files = new ConsoleFiles(errors);
        ConsoleApi consoleApi =
                info.console().api(services, clientDirectory, transfers(), runtime.tasks());
        Router console =
                Router.of(
                        List.of(
                                ConsoleV1.section(
                                        services.namespaces(),
                                        NamespaceJson.OF_3X,
                                        () -> state(NacosVersion.V3, SettingKeys.AUTH_CLIENTS),
                                        health,
                                        errors,
                                        consoleContext),
                                authApi().v1(consoleContext, errors),
                                authApi().v3(consoleContext),
                                ConsoleV1.actuator(Optional.empty(), health, errors, ""),
                                apiV2.consoleSection(consoleContext),
                                apiV3.consoleSection(consoleContext),
                                consoleApi.section(consoleContext),
                                files.section(consoleContext)),
                        errors);
        Router main =
                Router.of(
                        List.of(
                                linearizable.over(naming(endpoints, clientDirectory)),
                                linearizableConfigs.over(configs(context, clientDirectory)),
                                ConsoleV1.section(
                                        services.namespaces(),
                                        NamespaceJson.OF_2X,
                                        () -> state(NacosVersion.V2, SettingKeys.AUTH_CLIENTS),
                                        health,
                                        errors,
                                        context),
                                authApi().v1(context, errors),
                                authApi().v3(context),
                                ConsoleV1.actuator(exposedMetrics(), health, errors, context),
                                CmdbV1.section(errors, context),
                                CoreOpsV1.section(
                                        LogLevels::set,
                                        new IdGenerators(info.view()),
                                        raftOperations(),
                                        errors,
                                        context),
                                PrometheusDiscovery.section(
                                        services.catalog(),
                                        info.settings().of(SettingKeys.PROMETHEUS_DISCOVERY),
                                        info.settings().of(SettingKeys.AUTH_CLIENTS),
                                        errors,
                                        context),
                                ClusterV1.section(
                                        runtime, info.view(), info.formation(), errors, context),
                                ClusterV1.list(runtime, info.view(), errors, context),
                                loader.section(errors, context + "/v1/core/loader"),
                                loader.section(errors, context + "/v2/core/loader"),
                                apiV2.section(context),
                                apiV3.section(context),
                                consoleApi.section(context),
                                files.section(context),
                                BackupV1.section(
                                        services.backups(),
                                        services.database(),
                                        runtime.tasks(),
                                        errors,
                                        context)),
                        errors);
        return new Routers(main, console);
    }

    private AuthApi authApi() {
        return new AuthApi(
                new AuthApi.Services(
                        services.accounts().logins(),
                        services.accounts().accounts(),
                        services.accounts().audit()),
                info.settings().of(SettingKeys.AUTH_CLIENTS),
                !info.settings().of(SettingKeys.FIRST_ADMIN));
    }

    /**
     * Creates the authenticator for the routes below a context path.
     *
     * @param operatorToken of the owner of the data folder
     */
    Authenticator authenticator(Optional<HttpAuthenticator.Secret> operatorToken, String context) {
        AccountServices accounts = services.accounts();
        return new HttpAuthenticator(
                new HttpAuthenticator.Services(
                        accounts.logins(), accounts.access(), accounts.writer()),
                new AuthSettings(info.settings()).authentication(operatorToken),
                context);
    }

    private static List<ConnectedClients.Client> clients(RpcDispatcher payloads) {
        return payloads.connections().stream()
                .<ConnectedClients.Client>map(ReconnectableClient::new)
                .toList();
    }

    private Router.Section naming(AdvertisedEndpoints endpoints, ClientDirectory clientDirectory) {
        return NamingV1.section(
                runtime,
                new NamingV1.Services(
                        services.instances(),
                        services.catalog(),
                        services.subscriptions(),
                        udpSubscriptions,
                        info.view(),
                        clientDirectory,
                        services.settings(),
                        LogLevels::set),
                new NamingV1.Location(endpoints.context(), endpoints.http(), endpoints.httpPort()));
    }

    private ApiV2 apiV2(ClientDirectory clients, NodeHealth health) {
        return new ApiV2(
                new NamingV2.Services(
                        services.instances(),
                        services.catalog(),
                        services.settings(),
                        services.subscriptions(),
                        clients),
                services.configs(),
                new ConfigBodies(runtime.tasks()),
                new AdminV2.Services(
                        runtime,
                        info.view(),
                        services.namespaces(),
                        health,
                        raftOperations(),
                        LogLevels::set));
    }

    private RaftOperations raftOperations() {
        return new RaftOperations(info.view(), services.raft());
    }

    private ApiV3 apiV3(ClientDirectory clients, NodeHealth health, ConnectedClients connected) {
        return new ApiV3(
                new NamingV3.Services(
                        services.instances(),
                        services.catalog(),
                        services.settings(),
                        services.subscriptions(),
                        clients,
                        LogLevels::set,
                        info.endpoints().http()),
                new ConfigV3.Services(
                        services.configs(),
                        transfers(),
                        services.capacities(),
                        clients,
                        LogLevels::set),
                new AdminV3.Services(
                        runtime,
                        info.view(),
                        services.namespaces(),
                        () -> state(NacosVersion.V3, SettingKeys.AUTH_CONSOLE),
                        health,
                        connected,
                        raftOperations(),
                        LogLevels::set,
                        mcpServers()));
    }

    private McpService mcpServers() {
        return new McpService(
                runtime,
                services.accounts().access(),
                services.configs(),
                services.instances(),
                services.catalog(),
                new McpDocuments());
    }

    private ConfigTransfers transfers() {
        return new ConfigTransfers(
                services.configs(),
                new ConfigImportService(services.configs(), services.namespaces()),
                new ConfigBodies(runtime.tasks()));
    }

    private Router.Section configs(String context, ClientDirectory clientDirectory) {
        return ConfigV1.section(
                runtime,
                services.configs(),
                transfers(),
                services.capacities(),
                new ConfigV1.Operator(LogLevels::set, this::refusal, clientDirectory),
                context);
    }

    /** Returns the reason why durable writes are refused now, if they are. */
    Optional<Fault> refusal() {
        return services.refusal().get().or(() -> info.view().now().refusal());
    }

    /** Returns the page of metrics, if the actuator exposes it. */
    private Optional<Supplier<HttpResponse>> exposedMetrics() {
        List<String> exposed = List.of(info.settings().of(SettingKeys.ACTUATOR).split("[, ]+", -1));
        return exposed.contains("prometheus") || exposed.contains("*")
                ? Optional.of(info.metrics())
                : Optional.empty();
    }

    /**
     * Returns the server state that consoles ask for.
     *
     * @param loginPage whether consoles show their login page
     */
    private ServerState state(NacosVersion version, SettingKey<Boolean> loginPage) {
        Settings settings = info.settings();
        AccountService accounts = services.accounts().accounts();
        boolean createsAdmin = settings.of(SettingKeys.FIRST_ADMIN);
        return new ServerState(
                version,
                settings.of(SettingKeys.STANDALONE),
                info.endpoints().httpPort(),
                new ServerState.Login(
                        settings.of(SettingKeys.AUTH_CLIENTS),
                        settings.of(loginPage),
                        !createsAdmin && accounts.awaitsFirstAdmin(),
                        createsAdmin && accounts.isUnused()),
                settings.of(SettingKeys.CONTENT_MAX),
                settings.of(SettingKeys.HISTORY_RETENTION));
    }

    RpcDispatcher payloads() {
        return new RpcDispatcher(
                new RpcDispatcher.Services(
                        runtime,
                        info.view(),
                        services.instances(),
                        services.catalog(),
                        services.subscriptions(),
                        services.configs(),
                        services.servicePatterns(),
                        services.configPatterns(),
                        mcpServers(),
                        counted(udpSubscriptions.statistics()),
                        new RpcAuthenticator(
                                services.accounts().logins(),
                                services.accounts().writer(),
                                info.settings().of(SettingKeys.AUTH_CLIENTS))));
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
