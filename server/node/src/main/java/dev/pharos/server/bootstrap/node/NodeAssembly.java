package dev.pharos.server.bootstrap.node;

import dev.pharos.core.lock.LockState;
import dev.pharos.server.api.console.LockEndpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Operation;
import dev.pharos.server.api.grpc.GrpcServer;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.HttpServer;
import dev.pharos.server.api.net.EventLoops;
import dev.pharos.server.api.rpc.RpcDispatcher;
import dev.pharos.server.api.udp.UdpSubscriptions;
import dev.pharos.server.bootstrap.ports.AdvertisedEndpoints;
import dev.pharos.server.bootstrap.ports.ListenPorts;
import dev.pharos.server.bootstrap.ports.TlsPorts;
import dev.pharos.server.bootstrap.services.FirstAdmin;
import dev.pharos.server.bootstrap.services.NodeServices;
import dev.pharos.server.cluster.query.PeerLocks;
import dev.pharos.server.healthcheck.HealthCheckScheduler;
import dev.pharos.server.healthcheck.SocketProber;
import dev.pharos.server.metrics.PrometheusPage;
import dev.pharos.server.service.lock.LockService;
import dev.pharos.server.service.retention.OverrideJob;
import dev.pharos.server.service.retention.RetentionJob;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.Readiness;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.LockFacts;
import dev.pharos.server.spi.naming.Prober;
import dev.pharos.server.spi.naming.ProviderConnections;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.tls.TlsPort;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Builds and runs one node. It creates the components with plain constructors in their start order,
 * and closes them in reverse order.
 *
 * <p>There is no static state, so several nodes can run in one process.
 */
public final class NodeAssembly implements AutoCloseable {
    /**
     * How long the shutdown waits for running HTTP requests to finish. {@code Main} halts the
     * process after 9 s, so this timeout must leave enough time to close the logs and files.
     */
    private static final Duration DRAIN = Duration.ofSeconds(6);

    private final NodeCore node;
    private final List<Operation> operations;
    private final List<String> payloadTypes;

    private final FirstAdmin firstAdmin;

    private NodeAssembly(NodeCore node) throws IOException, SettingException {
        this.node = node;
        NodeServices services = node.services();
        Logins logins = Logins.start(node);
        var console = new WebConsole(node);

        // Create the client APIs. From here on, a failure must close the open sockets.
        EventLoops loops = EventLoops.standard();
        node.onClose(loops::close);
        try {
            node.onClose(node.buffers().watch(node.runtime(), node.findings())::close);
            node.services().memory().gauges().forEach(gauge -> node.buffers().addData(gauge::used));
            node.buffers().addData(node.state().configs()::historyBytes);
            node.services().memory().addCheck(node.buffers()::evictConnections);
            ClientServers servers = new ClientServers(node, loops);
            UdpSubscriptions udp = servers.openUdp();
            this.firstAdmin =
                    new FirstAdmin(
                            node.runtime(),
                            services.accounts().accounts(),
                            node.view(),
                            node::refusal,
                            node.cluster());
            LockService locks = locks();
            RpcDispatcher payloads = servers.payloads(locks, udp.statistics(), logins.grpc());
            Webhooks webhooks = new Webhooks(node);
            Links links = new Links(node, loops);
            List<Operation> features =
                    new ArrayList<>(new LoginFeatures(node, payloads).start(logins.reports()));
            Endpoints encryption = node.encryption().start(node, links.service::checkDecryption);
            features.addAll(Operation.of("Encryption", encryption));
            features.addAll(Operation.of("Trends", new Trends(node, payloads).start()));
            LockFacts.Peers lockPeers =
                    node.cluster()
                            .map(cluster -> PeerLocks.open(cluster.network(), locks::facts))
                            .orElse((_, numbers) -> locks.facts(numbers));
            features.addAll(Operation.of("Locks", new LockEndpoint(locks, node.view(), lockPeers)));
            features.addAll(Operation.of("Webhooks", webhooks.endpoints()));
            // The page needs the HTTP server, so it is created later, but before the first request.
            var metrics = new CompletableFuture<PrometheusPage>();
            HttpApis httpApis =
                    new HttpApis(
                            node,
                            logins,
                            console,
                            payloads,
                            udp,
                            links.service,
                            features,
                            () -> HttpResponse.of(200, PrometheusPage.TYPE, metrics.join().text()));
            this.operations = httpApis.operations();
            this.payloadTypes = payloads.supportedTypes();
            TlsPorts tls = new TlsPorts(node.settings());
            Optional<TlsPort> grpcTls = servers.openTls(tls.grpc(), TlsPort.Protocol.GRPC);
            var certificate = node.components().operator().flatMap(OperatorAccess::certificate);
            Optional<TlsPort> httpTls =
                    servers.openTls(
                            tls.http().map(one -> one.with(certificate)), TlsPort.Protocol.HTTP);
            GrpcServer grpc = servers.grpc(grpcTls, payloads);
            HttpServer http = servers.http(httpApis.mainRouter());
            var stats = new NodeStats(node, udp, grpc, http, httpApis.health, links.runners);
            var page = new PrometheusPage(node.meters(), stats);
            metrics.complete(page);
            node.onClose(page::close);

            // Start the state machines first, then gRPC. Start HTTP last, because HTTP answers the
            // readiness probes, which must not succeed before the rest has started.
            node.state().naming().start();
            startJobs(payloads);
            new HoldFeature(node).start();
            udp.start();
            locks.start();
            node.onClose(locks::close);
            webhooks.start();
            links.runners.start();
            node.onClose(links.runners::close);
            console.start();
            servers.start(grpc);
            if (node.settings().of(SettingKeys.DNS_ENABLED)) {
                DnsListener.start(node, loops, logins.table().networks());
            }
            node.onClose(() -> http.drain(DRAIN));
            http.start(node.ports().httpSocket(), ListenPorts.KEY, httpTls);
            if (node.cluster().isPresent()) {
                node.cluster().get().setServing(true);
                node.onClose(() -> node.cluster().get().setServing(false));
                payloads.redirects().start(http::setKeepsAlive);
                node.onClose(payloads.redirects()::close);
            }
            servers.startConsolePort(httpApis, httpTls);
            node.onClose(console.changes::close);
            node.onClose(services.instances()::ignoreDisconnects);
            node.onClose(links::handOver);
        } catch (IOException | SettingException e) {
            close();
            throw e;
        }
    }

    private LockService locks() {
        return new LockService(
                node.runtime(),
                node.state().of(LockState.SUBJECT),
                new LockService.Cluster(node.log().services(), () -> ledTerm(node.view().now())),
                node.componentSettings().leases());
    }

    /**
     * Returns the current Raft term if this node is the leader and accepts writes. Otherwise
     * returns empty.
     *
     * <p>This node lets locks expire only while the result is present. While writes are refused,
     * clients cannot renew their locks, so the locks must not expire.
     */
    private static OptionalLong ledTerm(ClusterView.Cluster cluster) {
        return cluster.isLeading() && cluster.refusal().isEmpty()
                ? OptionalLong.of(
                        cluster.ownNode().status().map(ClusterView.RaftStatus::term).orElse(0L))
                : OptionalLong.empty();
    }

    /** Starts the periodic jobs. In a cluster, most of them do their work only on the leader. */
    private void startJobs(ProviderConnections connections) {
        NodeRuntime runtime = node.runtime();
        NodeServices services = node.services();
        NamingStateMachine naming = node.state().naming();
        BooleanSupplier leads = node.view()::isLeading;
        Prober sockets = new SocketProber(runtime, node.componentSettings().allowedNetworks());
        Prober counted =
                (checker, ip, port, deadline) -> {
                    node.meters().probes().record(checker.type());
                    return sockets.probe(checker, ip, port, deadline);
                };
        var checks =
                new HealthCheckScheduler(
                        runtime,
                        naming::services,
                        node.log().commands(),
                        counted,
                        leads,
                        node.findings());
        naming.observe(connections);
        naming.setLastChecks(checks);
        checks.start(() -> naming.settings().healthChecks());
        new OverrideJob(
                        runtime,
                        naming,
                        node.log().commands(),
                        node.componentSettings().overrideRetention(),
                        node.findings(),
                        leads)
                .start();
        new RetentionJob(
                        runtime,
                        services.configs(),
                        services.namespaces(),
                        node.componentSettings().retention(),
                        leads)
                .start();
        services.reviews().requests().publisher().start(leads);
        services.reviews().watch(runtime, node.findings()).forEach(one -> node.onClose(one::close));
        services.memory().start(runtime);
    }

    public Readiness readiness() {
        return node.readiness();
    }

    /**
     * Starts a node, and blocks until it is ready.
     *
     * @param runtime the clock and the threads; closing the node does not close them
     * @throws IOException if a port is not available; the message names the setting to change
     * @throws SettingException if the settings contradict each other
     */
    public static NodeAssembly start(
            NodeRuntime runtime, Settings settings, NodeComponents components)
            throws IOException, SettingException {
        return new NodeAssembly(new NodeCore(runtime, settings, components));
    }

    /** Returns the actual HTTP port, even if the setting is 0 and the system chose the port. */
    public int httpPort() {
        return node.endpoints().httpPort();
    }

    public int grpcPort() {
        return node.endpoints().grpcPort();
    }

    /** Returns all gRPC payload types of this node, in alphabetical order. */
    public List<String> payloadTypes() {
        return payloadTypes;
    }

    public FirstAdmin firstAdmin() {
        return firstAdmin;
    }

    public AdvertisedEndpoints endpoints() {
        return node.endpoints();
    }

    /** Returns all HTTP operations of this node. */
    public List<Operation> operations() {
        return operations;
    }

    /**
     * Waits for running requests to finish, and then stops all components in reverse start order.
     * Blocks for a few seconds.
     */
    @Override
    public void close() {
        node.close();
    }
}
