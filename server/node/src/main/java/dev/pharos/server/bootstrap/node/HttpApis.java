package dev.pharos.server.bootstrap.node;

import dev.pharos.server.api.agent.AgentEndpoints;
import dev.pharos.server.api.asset.PromptEndpoints;
import dev.pharos.server.api.asset.SkillCache;
import dev.pharos.server.api.asset.SkillEndpoints;
import dev.pharos.server.api.asset.SkillIndexEndpoints;
import dev.pharos.server.api.auth.AccountEndpoints;
import dev.pharos.server.api.auth.AuditEndpoints;
import dev.pharos.server.api.auth.HttpAuthenticator;
import dev.pharos.server.api.auth.LoginEndpoints;
import dev.pharos.server.api.auth.LogoutEndpoints;
import dev.pharos.server.api.config.CapacityEndpoints;
import dev.pharos.server.api.config.ConfigBodies;
import dev.pharos.server.api.config.ConfigContentEndpoints;
import dev.pharos.server.api.config.ConfigOperatorEndpoints;
import dev.pharos.server.api.config.ConfigReadEndpoints;
import dev.pharos.server.api.config.ConfigWriteEndpoints;
import dev.pharos.server.api.config.GrayListEndpoints;
import dev.pharos.server.api.config.HistoryEndpoints;
import dev.pharos.server.api.config.ListenerEndpoints;
import dev.pharos.server.api.config.LongPolls;
import dev.pharos.server.api.config.NamespaceEndpoints;
import dev.pharos.server.api.config.NamespaceEndpointsV1;
import dev.pharos.server.api.console.ConsoleFiles;
import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.LinearizableReads;
import dev.pharos.server.api.endpoint.OpenApiEndpoint;
import dev.pharos.server.api.endpoint.Operation;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.http.Router;
import dev.pharos.server.api.json.NacosVersion;
import dev.pharos.server.api.json.config.NamespaceJson;
import dev.pharos.server.api.link.LinkEndpoints;
import dev.pharos.server.api.mcp.McpClientEndpoints;
import dev.pharos.server.api.mcp.McpEndpoints;
import dev.pharos.server.api.naming.CatalogEndpoints;
import dev.pharos.server.api.naming.ClientEndpoints;
import dev.pharos.server.api.naming.DiscoveryEndpoints;
import dev.pharos.server.api.naming.HeartbeatEndpoints;
import dev.pharos.server.api.naming.InstanceReadEndpoints;
import dev.pharos.server.api.naming.InstanceWriteEndpoints;
import dev.pharos.server.api.naming.MetadataEndpoints;
import dev.pharos.server.api.naming.NamingGate;
import dev.pharos.server.api.naming.NamingOperatorEndpoints;
import dev.pharos.server.api.naming.PrometheusEndpoints;
import dev.pharos.server.api.naming.ServiceReadEndpoints;
import dev.pharos.server.api.naming.ServiceWriteEndpoints;
import dev.pharos.server.api.node.ActuatorEndpoints;
import dev.pharos.server.api.node.BackupEndpoints;
import dev.pharos.server.api.node.ClusterEndpoints;
import dev.pharos.server.api.node.ConnectedClients;
import dev.pharos.server.api.node.LoaderEndpoints;
import dev.pharos.server.api.node.LogLevelEndpoints;
import dev.pharos.server.api.node.MaintenanceEndpoints;
import dev.pharos.server.api.node.NodeHealth;
import dev.pharos.server.api.node.RaftEndpoints;
import dev.pharos.server.api.node.RaftStateEndpoints;
import dev.pharos.server.api.node.RemovalGate;
import dev.pharos.server.api.node.ServerState;
import dev.pharos.server.api.node.StateEndpoints;
import dev.pharos.server.api.response.ApiErrors;
import dev.pharos.server.api.response.Routers;
import dev.pharos.server.api.rpc.RpcDispatcher;
import dev.pharos.server.api.transfer.ConfigTransfers;
import dev.pharos.server.api.transfer.TransferEndpoints;
import dev.pharos.server.api.udp.UdpSubscriptions;
import dev.pharos.server.bootstrap.process.ProductVersion;
import dev.pharos.server.bootstrap.services.AccountServices;
import dev.pharos.server.bootstrap.services.NodeServices;
import dev.pharos.server.bootstrap.settings.AuthSettings;
import dev.pharos.server.logging.LogLevels;
import dev.pharos.server.service.account.AccountService;
import dev.pharos.server.service.asset.AssetService;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.namespace.NamespaceService;
import dev.pharos.server.service.config.transfer.ConfigImportService;
import dev.pharos.server.service.link.LinkService;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.NamingSettingsService;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.settings.SettingKey;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.client.ClientConnection;
import dev.pharos.server.spi.client.ClientDirectory;
import dev.pharos.server.spi.cluster.MemberHealth;
import dev.pharos.server.spi.finding.Diagnosis;
import dev.pharos.server.spi.log.CatchUpStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Creates all HTTP endpoints of a node, and the routers of its two HTTP ports. */
public final class HttpApis {
    /** The APIs on the console port. That port also serves the console's files and the actuator. */
    private static final Set<Api> OF_CONSOLES =
            Set.of(Api.AUTH_V1, Api.AUTH_V3, Api.CONSOLE_V1, Api.CONSOLE_V2, Api.CONSOLE_V3);

    /** Matches the paths of services and their instances. */
    private static final Pattern OF_SERVICES =
            Pattern.compile("/(ns|service|instance|events)(/|$)");

    /** Matches the paths of the other data that is always in the Raft log. */
    private static final Pattern OF_SUBJECTS = Pattern.compile("/(auth|link|webhook|request)(/|$)");

    private final NodeRuntime runtime;
    private final NodeServices services;
    private final NodeCore node;
    private final WebConsole console;
    private final Settings settings;
    final NodeHealth health;
    private final HttpAuthenticator authenticator;
    private final List<Operation> files = Operation.of("Web console", new ConsoleFiles());

    /** The HTTP operations that behave the same on the main port and on the console port. */
    private final List<Operation> common = new ArrayList<>();

    /**
     * The operations on services and configurations. A node refuses them after it has been removed
     * from the cluster.
     */
    private final List<Operation> ofClients = new ArrayList<>();

    private final List<Operation> operations = new ArrayList<>();

    /**
     * Creates the endpoints.
     *
     * @param payloads the gRPC API. Some HTTP endpoints move its clients to other nodes
     * @param features the operations of features that are assembled elsewhere
     * @param metrics returns the metrics page for Prometheus, and blocks briefly
     */
    HttpApis(
            NodeCore node,
            Logins logins,
            WebConsole console,
            RpcDispatcher payloads,
            UdpSubscriptions udp,
            LinkService links,
            List<Operation> features,
            Supplier<HttpResponse> metrics) {
        this.node = node;
        this.console = console;
        this.runtime = node.runtime();
        this.services = node.services();
        this.settings = node.settings();
        this.health = healthShowing(() -> console.diagnosis.shownTo(_ -> false));
        AccountServices accounts = services.accounts();
        this.authenticator = logins.http();
        Supplier<List<ClientConnection>> connected = () -> List.copyOf(payloads.connections());
        ClientDirectory clients =
                console.clientDirectory(
                        ConnectedClients.connections(node::address, connected, payloads::clients));
        ConfigBodies bodies = new ConfigBodies(runtime.tasks());
        ConfigTransfers transfers =
                new ConfigTransfers(
                        services.configs(),
                        new ConfigImportService(services.configs(), services.namespaces()),
                        bodies);

        ofClients.addAll(naming(clients, udp));
        ofClients.addAll(configs(clients, bodies, transfers));
        ofClients.addAll(
                services.reviews()
                        .operations(
                                console.effects,
                                clients,
                                node.servicesByAddress(),
                                transfers,
                                bodies));
        ofClients.addAll(Operation.of("Recovery from applications", Recovery.start(node, clients)));
        if (settings.of(SettingKeys.AI)) {
            ofClients.addAll(aiRegistries());
        }

        common.addAll(ofClients);
        common.addAll(accounts(accounts));
        common.addAll(features);
        common.addAll(Operation.of("Links", new LinkEndpoints(links, ProductVersion::current)));
        common.addAll(
                nodes(new ConnectedClients(node.view(), clients, connected), payloads, links));
        common.addAll(console.operations(clients, transfers, logins.reports()));
        operations.addAll(common);
        operations.addAll(ofPort(NamespaceJson.OF_2X, NacosVersion.V2));
        operations.addAll(
                Operation.of(
                        "Health",
                        new ActuatorEndpoints(
                                Optional.of(metrics).filter(_ -> exposesMetrics(settings)),
                                this::healthFor),
                        new OpenApiEndpoint(node.endpoints().context())));
        operations.addAll(files);
    }

    private List<Operation> naming(ClientDirectory clients, UdpSubscriptions udp) {
        InstanceService instances = services.instances();
        ServiceCatalogService catalog = services.catalog();
        NamingSettingsService switches = services.settings();

        return Operation.of(
                "Services and instances",
                new InstanceWriteEndpoints(instances, catalog, switches),
                new HeartbeatEndpoints(instances, switches),
                new DiscoveryEndpoints(instances, udp, switches, runtime.loop("lists")),
                new InstanceReadEndpoints(instances, catalog),
                new MetadataEndpoints(instances, catalog),
                new ServiceWriteEndpoints(catalog),
                new ServiceReadEndpoints(instances, catalog, clients),
                new CatalogEndpoints(catalog),
                new ClientEndpoints(
                        services.accounts().access(), instances, services.subscriptions(), clients),
                new NamingOperatorEndpoints(
                        instances,
                        catalog,
                        services.subscriptions(),
                        switches,
                        udp.statistics(),
                        node.endpoints().address()),
                new PrometheusEndpoints(
                        catalog,
                        settings.of(SettingKeys.PROMETHEUS_DISCOVERY),
                        settings.of(SettingKeys.AUTH_CLIENTS)));
    }

    private List<Operation> configs(
            ClientDirectory clients, ConfigBodies bodies, ConfigTransfers transfers) {
        ConfigService configs = services.configs();
        return Operation.of(
                "Configurations",
                new ConfigWriteEndpoints(configs),
                new ConfigContentEndpoints(node.runtime(), configs),
                new LongPolls(runtime, configs, node.readiness()),
                new ConfigReadEndpoints(configs, bodies),
                new GrayListEndpoints(services.configs()),
                new HistoryEndpoints(configs),
                new TransferEndpoints(transfers, runtime.tasks()),
                new ListenerEndpoints(services.accounts().access(), clients),
                new CapacityEndpoints(services.capacities()),
                new ConfigOperatorEndpoints());
    }

    private List<Operation> aiRegistries() {
        AssetService assets = services.assets();
        SkillCache archives = new SkillCache();
        node.buffers().add(archives.budget());
        return Stream.of(
                        Operation.of(
                                "MCP servers",
                                new McpEndpoints(services.mcpServers()),
                                new McpClientEndpoints(services.mcpServers())),
                        Operation.of("Agents", new AgentEndpoints(services.agents())),
                        Operation.of(
                                "Skills",
                                new SkillEndpoints(assets, archives),
                                new SkillIndexEndpoints(
                                        assets, archives, settings.of(SettingKeys.SKILL_INDEX))),
                        Operation.of("Prompts", new PromptEndpoints(assets)))
                .flatMap(List::stream)
                .toList();
    }

    private List<Operation> accounts(AccountServices accounts) {
        return Operation.of(
                "Accounts",
                new LoginEndpoints(accounts.logins(), accounts.accounts(), authenticator),
                new LogoutEndpoints(accounts.verifier()),
                new AccountEndpoints(accounts.accounts(), !settings.of(SettingKeys.FIRST_ADMIN)),
                new AuditEndpoints(accounts.audit()));
    }

    private List<Operation> nodes(
            ConnectedClients connected, RpcDispatcher payloads, LinkService links) {
        return Operation.of(
                "Nodes",
                new ClusterEndpoints(runtime, node.view(), node.formation()),
                new MaintenanceEndpoints(
                        node.view(),
                        node.maintenance(),
                        payloads.redirects()::progress,
                        links.runners()::isRunning),
                new RaftEndpoints(node.view(), node.log().member().raft()),
                new RaftStateEndpoints(runtime, node.view(), services.catalog()),
                new LoaderEndpoints(connected),
                new LogLevelEndpoints(LogLevels::set),
                new BackupEndpoints(
                        node.log().backups(),
                        node.log().database(),
                        () -> node.lastBackup().record(runtime.millis()),
                        node.encryption().service(node)::repeatConversion,
                        runtime.tasks()));
    }

    /**
     * Returns the operations whose responses depend on the port. The main port presents itself as
     * Nacos 2, and the console port as Nacos 3.
     */
    private List<Operation> ofPort(NamespaceJson format, NacosVersion version) {
        NamespaceService namespaces = services.namespaces();
        List<Operation> all = new ArrayList<>();
        var v1 = new NamespaceEndpointsV1(namespaces, format);
        all.addAll(Operation.of("Namespaces", v1, new NamespaceEndpoints(namespaces, format)));
        Supplier<ServerState> stateV1 = () -> state(version, SettingKeys.AUTH_CLIENTS);
        Supplier<ServerState> stateV3 = () -> state(NacosVersion.V3, SettingKeys.AUTH_CONSOLE);
        all.addAll(
                Operation.of(
                        "Health",
                        new StateEndpoints(
                                stateV1,
                                stateV3,
                                this::healthFor,
                                () -> node.view().recent().self())));
        return all;
    }

    /**
     * Returns the node's health as one caller may see it. The reported problems do not name any
     * resource that the caller may not read.
     */
    private NodeHealth healthFor(HttpCall call) {
        NodeHealth whole = healthShowing(() -> authenticator.findingsFor(call, console.diagnosis));
        return authenticator.maySeeCauses(call) ? whole : whole.withoutCauses();
    }

    private NodeHealth healthShowing(Supplier<List<Diagnosis.Entry>> findings) {
        return new NodeHealth(
                node::refusal,
                this::refusedPart,
                node.state()::whyUnreadable,
                node.readiness()::unreadyReason,
                findings,
                () -> node.view().recent().ownNode().address().toString());
    }

    /**
     * Returns which one refuses writes, the database or the Raft log. The result is present only if
     * the node has a database and exactly one of the two refuses.
     */
    private Optional<NodeHealth.Part> refusedPart() {
        if (node.log().database().isEmpty() || node.readiness().removedReason().isPresent()) {
            return Optional.empty();
        }
        boolean byDatabase = node.log().database().get().refusal().isPresent();
        boolean byLog = node.log().member().refusal().get().or(node.view()::refusal).isPresent();
        return byDatabase == byLog
                ? Optional.empty()
                : Optional.of(byDatabase ? NodeHealth.Part.DATABASE : NodeHealth.Part.LOG);
    }

    /** Returns the operations of the main port. */
    List<Operation> operations() {
        return List.copyOf(operations);
    }

    Router mainRouter() {
        String context = node.endpoints().context();
        return Routers.of(operations.stream().map(one -> route(one, context)).toList(), context)
                .with(node.refusals());
    }

    /** Returns the router of the port that Nacos 3 has for web consoles. */
    Router consoleRouter() {
        String context = settings.of(SettingKeys.CONSOLE_CONTEXT_PATH);
        List<Route> routes = new ArrayList<>();
        Stream.concat(common.stream(), ofPort(NamespaceJson.OF_3X, NacosVersion.V3).stream())
                .filter(one -> OF_CONSOLES.contains(one.api()))
                .forEach(one -> routes.add(route(one, context)));
        files.forEach(one -> routes.add(route(one, context)));
        Operation.of("Health", new ActuatorEndpoints(Optional.empty(), this::healthFor))
                .forEach(one -> routes.add(route(one, "")));
        return Routers.of(routes, context).with(node.refusals());
    }

    private Route route(Operation operation, String context) {
        Route route =
                guardReads(
                        operation,
                        operation.route(
                                context, variant -> authenticator.of(operation, variant, context)));
        route = console.dataAge.over(route, ApiErrors.of(operation.api()).with(route.errorRules()));
        if (ofClients.contains(operation)) {
            route = new RemovalGate(node.readiness()).over(route);
        }
        if (operation.api() == Api.NAMING_V1) {
            route = new NamingGate(services.settings()).over(route);
        }
        if (LinearizableReads.isOfServices(operation.path())) {
            return new LinearizableReads(node.log().services()::barrier, runtime.tasks())
                    .over(route);
        }
        return LinearizableReads.isOfConfigs(operation.path())
                ? new LinearizableReads(node.log().configs()::barrier, runtime.tasks()).over(route)
                : route;
    }

    /**
     * Wraps a {@code GET} route, so that it answers "not found" only while its store is current.
     */
    private Route guardReads(Operation operation, Route route) {
        if (!route.method().equals("GET")) {
            return route;
        }
        CatchUpStatus store = statusOf(operation.path());
        return route.servedBy(call -> store.guard(() -> route.handler().serve(call)));
    }

    private CatchUpStatus statusOf(String path) {
        CatchUpStatus ofServices = node.state().naming().catchUpStatus();
        if (OF_SUBJECTS.matcher(path).find()) {
            Optional<MemberHealth> member = node.log().member().health();
            return CatchUpStatus.of(
                    ofServices::whyUnreadable,
                    () ->
                            ofServices
                                    .whyNotFoundIsUnsafe()
                                    .or(() -> member.flatMap(MemberHealth::whyLagging)));
        }
        return OF_SERVICES.matcher(path).find()
                ? ofServices
                : node.state().configs().catchUpStatus();
    }

    public static boolean exposesMetrics(Settings settings) {
        List<String> exposed = List.of(settings.of(SettingKeys.ACTUATOR).split("[, ]+", -1));
        return exposed.contains("prometheus") || exposed.contains("*");
    }

    /**
     * Returns the server state for consoles.
     *
     * @param loginPage the setting that decides whether consoles show their login page
     */
    private ServerState state(NacosVersion version, SettingKey<Boolean> loginPage) {
        AccountService accounts = services.accounts().accounts();
        boolean createsAdmin = settings.of(SettingKeys.FIRST_ADMIN);
        return new ServerState(
                version,
                settings.of(SettingKeys.STANDALONE),
                node.endpoints().httpPort(),
                new ServerState.Login(
                        settings.of(SettingKeys.AUTH_CLIENTS),
                        Stream.of("oidc", "ldap")
                                .filter(new AuthSettings(settings)::usesSystem)
                                .findFirst()
                                .orElse("nacos"),
                        settings.of(loginPage),
                        !createsAdmin && accounts.awaitsFirstAdmin(),
                        createsAdmin && accounts.isUnused()),
                settings.of(SettingKeys.CONTENT_MAX),
                settings.of(SettingKeys.HISTORY_RETENTION),
                settings.of(SettingKeys.AI));
    }
}
