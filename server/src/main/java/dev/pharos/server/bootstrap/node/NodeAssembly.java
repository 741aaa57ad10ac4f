package dev.pharos.server.bootstrap.node;

import dev.pharos.server.api.endpoint.Operation;
import dev.pharos.server.api.grpc.GrpcServer;
import dev.pharos.server.api.grpc.PayloadHandler;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.HttpServer;
import dev.pharos.server.api.http.Router;
import dev.pharos.server.api.net.EventLoops;
import dev.pharos.server.api.net.UdpSender;
import dev.pharos.server.api.rpc.RpcDispatcher;
import dev.pharos.server.api.udp.UdpSubscriptions;
import dev.pharos.server.bootstrap.api.ClientApis;
import dev.pharos.server.bootstrap.api.ConsoleListener;
import dev.pharos.server.bootstrap.api.DnsListener;
import dev.pharos.server.bootstrap.api.HttpApis;
import dev.pharos.server.bootstrap.api.Webhooks;
import dev.pharos.server.bootstrap.cluster.ClusterRuntime;
import dev.pharos.server.bootstrap.ports.AdvertisedEndpoints;
import dev.pharos.server.bootstrap.ports.ListenPorts;
import dev.pharos.server.bootstrap.ports.TlsPorts;
import dev.pharos.server.bootstrap.process.OwnResources;
import dev.pharos.server.bootstrap.services.AccountServices;
import dev.pharos.server.bootstrap.services.ConsoleSources;
import dev.pharos.server.bootstrap.services.Encryption;
import dev.pharos.server.bootstrap.services.FirstAdmin;
import dev.pharos.server.bootstrap.services.Locks;
import dev.pharos.server.bootstrap.services.NodeInfo;
import dev.pharos.server.bootstrap.services.NodeServices;
import dev.pharos.server.bootstrap.settings.ComponentSettings;
import dev.pharos.server.bootstrap.settings.DirectorySettings;
import dev.pharos.server.bootstrap.storage.AgreedStorage;
import dev.pharos.server.bootstrap.storage.DurableLog;
import dev.pharos.server.bootstrap.storage.DurableStorage;
import dev.pharos.server.cluster.membership.ClusterMaintenance;
import dev.pharos.server.cluster.membership.StandaloneCluster;
import dev.pharos.server.cluster.membership.TroubleHandler;
import dev.pharos.server.cluster.replication.EphemeralReplication;
import dev.pharos.server.cluster.replication.EphemeralSnapshots;
import dev.pharos.server.folder.DiskCheck;
import dev.pharos.server.healthcheck.HealthCheckScheduler;
import dev.pharos.server.healthcheck.SocketProber;
import dev.pharos.server.metrics.Meters;
import dev.pharos.server.metrics.ProbeMeter;
import dev.pharos.server.metrics.PrometheusPage;
import dev.pharos.server.push.LocalClients;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.service.account.AccountSync;
import dev.pharos.server.service.lock.LockService;
import dev.pharos.server.service.memory.MemoryMonitor;
import dev.pharos.server.service.naming.SubscriptionService;
import dev.pharos.server.service.retention.RetentionJob;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.Readiness;
import dev.pharos.server.spi.client.ClientDirectory;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.FormationControl;
import dev.pharos.server.spi.finding.FindingWatch;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.log.MemberLevels;
import dev.pharos.server.spi.log.StateMemoryLimits;
import dev.pharos.server.spi.naming.EphemeralCommandLog;
import dev.pharos.server.spi.naming.Prober;
import dev.pharos.server.spi.store.NacosAccounts;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.LevelGate;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.state.SubjectMachine;
import dev.pharos.server.tls.TlsPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Builds and runs one node with plain constructors, in the order in which its parts start; closing
 * runs in reverse. Nothing is static, so several nodes fit in one process.
 */
public final class NodeAssembly implements AutoCloseable {
    /** Drain timeout. {@code Main} halts after 9 s, and logs and files are closed after HTTP. */
    private static final Duration DRAIN = Duration.ofSeconds(6);

    private final NodeRuntime runtime;
    private final Settings settings;
    private final ComponentSettings componentSettings;
    private final NodeComponents components;
    private final Deque<Runnable> closing = new ArrayDeque<>();
    private final List<Operation> operations;
    private final List<String> payloadTypes;
    private final AdvertisedEndpoints endpoints;
    private final Meters meters;
    private final PrometheusPage page;
    private final FirstAdmin firstAdmin;
    private final Readiness readiness;

    private NodeAssembly(NodeRuntime runtime, Settings settings, NodeComponents components)
            throws IOException, SettingException {
        this.runtime = runtime;
        this.settings = settings;
        this.componentSettings = new ComponentSettings(settings);
        this.components = components;
        ListenPorts ports = ListenPorts.of(settings);
        this.endpoints = AdvertisedEndpoints.of(settings, ports);
        this.meters = Meters.of(endpoints.context(), components.peerMeter());

        // Push dispatcher and the state machines with a single writer.
        PushDispatcher dispatcher =
                new PushDispatcher(runtime, componentSettings.push(), meters.push());
        NamingStateMachine naming =
                new NamingStateMachine(runtime, componentSettings.state(), dispatcher);
        DurableStorage storage = openStorage();
        ConfigStateMachine configs =
                new ConfigStateMachine(
                        runtime, componentSettings.state(), dispatcher, storage.historyStore());

        // Logs, which order commands and deliver them to the state machines.
        StateMachines stateMachines =
                new StateMachines(
                        naming,
                        configs,
                        SubjectMachine.of(
                                runtime, componentSettings.state(), storage.subjects().all()));
        LevelGate gate =
                new LevelGate(
                        components.cluster().map(ClusterRuntime::levels).orElse(MemberLevels.ALONE),
                        stateMachines);
        components
                .cluster()
                .ifPresent(
                        cluster -> cluster.membership().requireLevel(stateMachines.level()::get));
        Encryption encryption = new Encryption(runtime, settings, stateMachines);
        DurableLog log =
                restoreState(storage, stateMachines)
                        .wrapped(gate::guard)
                        .wrapped(encryption::inFrontOf);
        components
                .ephemeralSnapshot()
                .map(Path::getParent)
                .ifPresent(folder -> watchDisk(folder, log));
        EphemeralCommandLog ephemeral = ephemeral(naming);

        // Services for all client APIs.
        NodeServices services =
                NodeServices.of(
                        runtime,
                        componentSettings,
                        new NodeServices.Logs(ephemeral, log, encryption.decryption()),
                        stateMachines,
                        dispatcher,
                        memory(),
                        gate);
        new DirectorySettings(settings).apply(services.accounts().logins(), components.findings());
        log.accounts().ifPresent(nacosAccounts -> syncAccounts(nacosAccounts, services));
        NodeInfo info = nodeInfo(log, stateMachines, dispatcher);

        // Client APIs. Sockets are open from here on.
        EventLoops loops = EventLoops.standard();
        closing.push(loops::close);
        try {
            UdpSubscriptions udpSubscriptions =
                    openUdp(loops, services.subscriptions(), ports.httpSocket());
            ClientApis clientApis = new ClientApis(runtime, services, udpSubscriptions, info);
            this.firstAdmin =
                    new FirstAdmin(
                            runtime,
                            services.accounts().accounts(),
                            info.view(),
                            clientApis::refusal,
                            components.cluster());
            LockService locks = Locks.of(runtime, info, gate, log.services());
            RpcDispatcher payloads = clientApis.payloads(locks);
            Webhooks webhooks = new Webhooks(clientApis, stateMachines, log.services());
            closing.push(encryption::close);
            HttpApis httpApis =
                    new HttpApis(
                            clientApis,
                            payloads,
                            components.operatorToken(),
                            webhooks,
                            encryption.start(log, services.accounts().access(), info));
            this.operations = httpApis.operations();
            this.payloadTypes = payloads.supportedTypes();
            TlsPorts tls = new TlsPorts(settings);
            Optional<TlsPort> grpcTls = closeLater(tls.openGrpc(runtime, components.findings()));
            Optional<TlsPort> httpTls =
                    closeLater(
                            tls.openHttp(
                                    runtime,
                                    components.findings(),
                                    components.operator().flatMap(OperatorAccess::certificate)));
            GrpcServer grpc =
                    grpc(
                            new GrpcServer.Sockets(
                                    ports.grpcSocket(), loops.group(), loops.channels(), grpcTls),
                            payloads);

            HttpServer http = http(loops, httpApis.mainRouter());
            this.page =
                    new PrometheusPage(
                            meters,
                            new NodeStats(
                                    services,
                                    configs,
                                    udpSubscriptions,
                                    grpc,
                                    http,
                                    info.view(),
                                    httpApis.health()));
            closing.push(page::close);

            this.readiness = info.readiness();

            // Start order: state machines, then gRPC, and HTTP last, because it reports whether the
            // node is ready.
            naming.start();
            startJobs(services, naming, log.commands(), info.view());
            udpSubscriptions.start();
            locks.start();
            closing.push(locks::close);
            webhooks.start();
            closing.push(webhooks::close);
            closing.push(info.console().start(runtime, services)::close);
            start(grpc, ports);
            if (settings.of(SettingKeys.DNS_ENABLED)) {
                closing.push(
                        DnsListener.start(
                                runtime, info, naming, services.namespaces(), loops, meters.dns()));
            }
            closing.push(() -> http.drain(DRAIN));
            http.start(ports.httpSocket(), ListenPorts.KEY, httpTls);
            if (components.cluster().isPresent()) {
                components.cluster().get().setServing(true);
                closing.push(() -> components.cluster().get().setServing(false));
                payloads.redirects().start(http::setKeepsAlive);
                closing.push(payloads.redirects()::close);
            }
            ConsoleListener.start(
                            settings,
                            () -> http(loops, httpApis.consoleRouter()),
                            httpTls,
                            components.findings())
                    .ifPresent(listener -> closing.push(listener::close));
            closing.push(info.console().changes()::close);
            closing.push(services.instances()::ignoreDisconnects);
        } catch (IOException | SettingException e) {
            close();
            throw e;
        }
    }

    public Readiness readiness() {
        return readiness;
    }

    private void watchDisk(Path folder, DurableLog log) {
        FindingWatch watch =
                DiskCheck.watch(
                        runtime,
                        folder,
                        meters.log().writes(),
                        log.servicesRefusal(),
                        log.health(),
                        components.findings());
        closing.push(watch::close);
    }

    /** Starts the work that is due from time to time; in a cluster, the leader does most of it. */
    private void startJobs(
            NodeServices services, NamingStateMachine naming, CommandLog log, ClusterView view) {
        BooleanSupplier leads = () -> view.now().isLeading();
        Prober prober =
                counted(
                        new SocketProber(runtime, componentSettings.allowedNetworks()),
                        meters.probes());
        HealthCheckScheduler checks =
                new HealthCheckScheduler(
                        runtime, naming::services, log, prober, leads, components.findings());
        naming.setLastChecks(checks);
        checks.start(() -> naming.settings().healthChecks());
        new RetentionJob(
                        runtime,
                        services.configs(),
                        services.catalog(),
                        services.namespaces(),
                        componentSettings.retention(),
                        leads)
                .start();
        services.reviews().requests().publisher().start(leads);
        services.reviews()
                .watch(runtime, components.findings())
                .forEach(watch -> closing.push(watch::close));
        services.memory().start(runtime);
    }

    /**
     * Starts a node and returns when it is ready. Blocks for a moment.
     *
     * @param runtime clock and threads; stays open when the node is closed
     * @throws IOException when a port is not available, naming the setting to change
     * @throws SettingException when settings contradict each other
     */
    public static NodeAssembly start(
            NodeRuntime runtime, Settings settings, NodeComponents components)
            throws IOException, SettingException {
        return new NodeAssembly(runtime, settings, components);
    }

    /** Returns the HTTP port, also when the system chose it. */
    public int httpPort() {
        return endpoints.httpPort();
    }

    /** Returns the gRPC port. */
    public int grpcPort() {
        return endpoints.grpcPort();
    }

    /** Returns all gRPC payload types of this node, in alphabetical order. */
    public List<String> payloadTypes() {
        return payloadTypes;
    }

    public FirstAdmin firstAdmin() {
        return firstAdmin;
    }

    public AdvertisedEndpoints endpoints() {
        return endpoints;
    }

    /** Returns all HTTP operations of this node. */
    public List<Operation> operations() {
        return operations;
    }

    /**
     * Drains requests and stops all parts in reverse order of their start. Blocks for a few
     * seconds.
     */
    @Override
    public void close() {
        while (!closing.isEmpty()) {
            closing.pop().run();
        }
    }

    /**
     * Restores the state from before the last stop: durable state first, then ephemeral instances.
     */
    private DurableLog restoreState(DurableStorage storage, StateMachines stateMachines)
            throws IOException {
        components
                .cluster()
                .ifPresent(cluster -> stateMachines.naming().joinCluster(cluster.incarnation()));
        stateMachines.announceChanges(false);
        DurableLog log = storage.start(runtime, stateMachines, meters.log());
        closing.push(log.commands()::close);
        if (components.ephemeralSnapshot().isPresent()) {
            EphemeralSnapshots snapshots =
                    EphemeralSnapshots.start(
                            runtime, components.ephemeralSnapshot().get(), stateMachines.naming());
            closing.push(snapshots::close);
        }
        stateMachines.announceChanges(true);
        return log;
    }

    /**
     * Returns the log for ephemeral instances. In a cluster it first fetches the state of all peers
     * that can be reached.
     */
    private EphemeralCommandLog ephemeral(NamingStateMachine naming) {
        EphemeralCommandLog local = naming::submit;
        if (components.cluster().isEmpty()) {
            return local;
        }
        ClusterRuntime cluster = components.cluster().get();
        EphemeralReplication.Dependencies dependencies =
                new EphemeralReplication.Dependencies(
                        local, naming, cluster.link(), cluster.view());
        EphemeralReplication replication =
                EphemeralReplication.start(runtime, componentSettings.replication(), dependencies)
                        .toCompletableFuture()
                        .join();
        closing.push(replication::close);
        return replication.log();
    }

    /**
     * Opens the durable storage. It is closed after the log, which writes to it until its own end.
     */
    private DurableStorage openStorage() throws IOException {
        DurableStorage opened = components.storageFactory().open();
        DurableStorage storage =
                components
                        .cluster()
                        .<DurableStorage>map(cluster -> new AgreedStorage(opened, cluster))
                        .orElse(opened);
        closing.push(storage.historyStore()::close);
        return storage;
    }

    private void syncAccounts(NacosAccounts nacosAccounts, NodeServices services) {
        AccountServices accounts = services.accounts();
        accounts.accounts().awaitNacosAccounts(true);
        new AccountSync(
                        runtime,
                        nacosAccounts,
                        accounts.ofCluster(services.barrier()),
                        components.findings())
                .start(() -> accounts.accounts().awaitNacosAccounts(false));
    }

    private MemoryMonitor memory() {
        return new MemoryMonitor(
                components.findings(),
                () ->
                        components
                                .cluster()
                                .map(ClusterRuntime::peerMemoryLimits)
                                .orElse(StateMemoryLimits.NONE));
    }

    private NodeInfo nodeInfo(
            DurableLog log, StateMachines stateMachines, PushDispatcher dispatcher) {
        NodeAddress address = new NodeAddress(endpoints.host(), endpoints.httpPort());
        StandaloneCluster standaloneCluster =
                new StandaloneCluster(address, endpoints.grpcPort(), log.status());
        ClusterView view = components.cluster().map(ClusterRuntime::view).orElse(standaloneCluster);
        FormationControl formation =
                components.cluster().map(ClusterRuntime::formation).orElse(standaloneCluster);
        ConsoleSources console =
                ConsoleSources.of(
                        runtime,
                        stateMachines,
                        componentSettings.allowedNetworks(),
                        components.cluster().map(ClusterRuntime::link),
                        new ConsoleSources.Watched(
                                view, log, components.findings(), dispatcher, meters.push()));
        Optional<TroubleHandler> trouble = handleTrouble(log, stateMachines);
        return new NodeInfo(
                endpoints,
                settings,
                view,
                trouble.map(Readiness.class::cast).orElse(Readiness.ALWAYS),
                trouble.map(
                        handler ->
                                ClusterMaintenance.open(
                                        runtime,
                                        components.cluster().orElseThrow().membership(),
                                        handler,
                                        log.raft())),
                connections ->
                        clientDirectory(
                                new LocalClients(
                                        dispatcher,
                                        connections,
                                        () ->
                                                List.of(
                                                        OwnResources.now(
                                                                view.now().ownNode().address(),
                                                                components.ephemeralSnapshot())),
                                        console.pushes()::samples)),
                formation,
                components.findings(),
                this::metricsPage,
                console);
    }

    /** Starts to handle the trouble of a cluster's node. */
    private Optional<TroubleHandler> handleTrouble(DurableLog log, StateMachines stateMachines) {
        if (components.cluster().isEmpty() || log.health().isEmpty()) {
            return Optional.empty();
        }
        TroubleHandler handler =
                components
                        .cluster()
                        .get()
                        .handleTrouble(
                                runtime,
                                new TroubleHandler.Sources(
                                        log.refusal(), log.health().get(), log.raft()));
        closing.push(handler::close);
        stateMachines.refuseOutdatedReadsWhile(() -> handler.unreadyReason().isPresent());
        return Optional.of(handler);
    }

    private ClientDirectory clientDirectory(ClientDirectory here) {
        return components.cluster().map(cluster -> cluster.clientDirectory(here)).orElse(here);
    }

    /**
     * Opens the UDP socket for pushes on a port chosen by the system; clients acknowledge to it.
     */
    private UdpSubscriptions openUdp(
            EventLoops loops, SubscriptionService subscriptions, InetSocketAddress http)
            throws IOException {
        InetSocketAddress any = new InetSocketAddress(http.getAddress(), 0);
        UdpSender sender =
                UdpSender.open(
                        loops, any, UdpSender.Limits.standard(), UdpSubscriptions::acknowledged);
        closing.push(sender::close);
        return new UdpSubscriptions(
                runtime, subscriptions, sender, componentSettings.allowedNetworks());
    }

    private Optional<TlsPort> closeLater(Optional<TlsPort> tls) {
        if (tls.isPresent()) {
            closing.push(tls.get()::close);
        }
        return tls;
    }

    private GrpcServer grpc(GrpcServer.Sockets sockets, PayloadHandler payloads) {
        return new GrpcServer(
                sockets,
                componentSettings.grpc(),
                payloads,
                meters.requests()::rpc,
                runtime::millis);
    }

    private HttpServer http(EventLoops loops, Router router) {
        return new HttpServer(
                loops,
                componentSettings.http(),
                router,
                componentSettings.origins(),
                done -> {
                    meters.requests()
                            .http(done.method(), done.route(), done.status(), done.nanos());
                    components.accessListener().answered(done);
                });
    }

    private void start(GrpcServer grpc, ListenPorts ports) throws IOException {
        try {
            grpc.start();
        } catch (IOException e) {
            throw ports.portError(e);
        }
        grpc.ready();
        closing.push(grpc::close);
    }

    private static Prober counted(Prober prober, ProbeMeter meter) {
        return (checker, ip, port, deadline) -> {
            meter.record(checker.type());
            return prober.probe(checker, ip, port, deadline);
        };
    }

    private HttpResponse metricsPage() {
        return HttpResponse.of(200, PrometheusPage.TYPE, page.text());
    }
}
