package dev.pharos.server.bootstrap.node;

import dev.pharos.server.api.console.LockEndpoint;
import dev.pharos.server.api.endpoint.Operation;
import dev.pharos.server.api.grpc.GrpcServer;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.HttpServer;
import dev.pharos.server.api.net.EventLoops;
import dev.pharos.server.api.rpc.RpcDispatcher;
import dev.pharos.server.api.udp.UdpSubscriptions;
import dev.pharos.server.bootstrap.cluster.ClusterRuntime;
import dev.pharos.server.bootstrap.ports.AdvertisedEndpoints;
import dev.pharos.server.bootstrap.ports.ListenPorts;
import dev.pharos.server.bootstrap.ports.TlsPorts;
import dev.pharos.server.bootstrap.services.FirstAdmin;
import dev.pharos.server.bootstrap.services.NodeServices;
import dev.pharos.server.bootstrap.settings.ComponentSettings;
import dev.pharos.server.bootstrap.storage.DurableLog;
import dev.pharos.server.metrics.Meters;
import dev.pharos.server.metrics.PrometheusPage;
import dev.pharos.server.service.lock.LockService;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.Readiness;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.tls.TlsPort;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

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

    private final Deque<Runnable> closing = new ArrayDeque<>();
    private final List<Operation> operations;
    private final List<String> payloadTypes;
    private final AdvertisedEndpoints endpoints;
    private final PrometheusPage page;
    private final FirstAdmin firstAdmin;
    private final Readiness readiness;

    private NodeAssembly(NodeRuntime runtime, Settings settings, NodeComponents components)
            throws IOException, SettingException {
        var converted = new ComponentSettings(settings);
        ListenPorts ports = ListenPorts.of(settings);
        this.endpoints = AdvertisedEndpoints.of(settings, ports);
        Meters meters = Meters.of(endpoints.context(), components.peerMeter());
        var buffers = new NodeBuffers();
        components.cluster().map(ClusterRuntime::messageBudget).ifPresent(buffers::add);
        var node =
                new NodeContext(
                        runtime,
                        settings,
                        converted,
                        components,
                        endpoints,
                        meters,
                        buffers,
                        closing);
        Findings findings = components.findings();
        NodeCore core = NodeCore.open(node);
        NodeServices services = core.services();
        DurableLog log = core.log();
        NodeInfo info = new NodeInfoFactory(node, core).create(this::metricsPage);
        this.readiness = info.readiness();

        // Create the client APIs. From here on, a failure must close the open sockets.
        EventLoops loops = EventLoops.standard();
        closing.push(loops::close);
        try {
            closing.push(buffers.watch(runtime, findings)::close);
            ClientServers servers = new ClientServers(node, ports, loops);
            UdpSubscriptions udp = servers.openUdp(services.subscriptions());
            ClientApis clientApis = new ClientApis(runtime, services, udp, info);
            this.firstAdmin =
                    new FirstAdmin(
                            runtime,
                            services.accounts().accounts(),
                            info.view(),
                            clientApis::refusal,
                            components.cluster());
            LockService locks = Locks.of(runtime, info, core.gate(), log.services());
            RpcDispatcher payloads = clientApis.payloads(locks);
            Webhooks webhooks =
                    new Webhooks(clientApis, core.stateMachines(), core.gate(), log.services());
            closing.push(core.encryption()::close);
            Links links = new Links(node, core, info, loops);
            List<Operation> features =
                    new ArrayList<>(
                            new LoginFeatures(node, services.accounts())
                                    .start(info.view(), payloads));
            features.addAll(
                    Operation.of(
                            "Encryption",
                            core.encryption()
                                    .start(
                                            log,
                                            services.accounts().access(),
                                            info,
                                            links.service()::checkDecryption)));
            features.addAll(
                    Operation.of("Trends", new Trends(node, core, info.view(), payloads).start()));
            features.addAll(Operation.of("Locks", new LockEndpoint(locks)));
            features.addAll(Operation.of("Webhooks", webhooks.endpoints()));
            HttpApis httpApis =
                    new HttpApis(
                            clientApis,
                            payloads,
                            components.operatorToken(),
                            links.service(),
                            features);
            this.operations = httpApis.operations();
            this.payloadTypes = payloads.supportedTypes();
            TlsPorts tls = new TlsPorts(settings);
            Optional<TlsPort> grpcTls = servers.closeLater(tls.openGrpc(runtime, findings));
            var certificate = components.operator().flatMap(OperatorAccess::certificate);
            Optional<TlsPort> httpTls =
                    servers.closeLater(tls.openHttp(runtime, findings, certificate));
            GrpcServer grpc = servers.grpc(grpcTls, payloads);
            HttpServer http = servers.http(httpApis.mainRouter());
            var configs = core.stateMachines().configs();
            var stats =
                    new NodeStats(
                            services,
                            configs,
                            udp,
                            grpc,
                            http,
                            buffers,
                            info.view(),
                            httpApis.health(),
                            findings,
                            links.runners());
            this.page = new PrometheusPage(meters, stats);
            closing.push(page::close);

            // Start the state machines first, then gRPC. Start HTTP last, because HTTP answers the
            // readiness probes, which must not succeed before the rest has started.
            NamingStateMachine naming = core.stateMachines().naming();
            naming.start();
            BackgroundJobs.start(node, core, info.view());
            udp.start();
            locks.start();
            closing.push(locks::close);
            webhooks.start();
            closing.push(webhooks::close);
            links.start();
            closing.push(links::close);
            closing.push(info.console().start(runtime, services)::close);
            servers.start(grpc);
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
                            () -> servers.http(httpApis.consoleRouter()),
                            httpTls,
                            findings)
                    .ifPresent(listener -> closing.push(listener::close));
            closing.push(info.console().changes()::close);
            closing.push(services.instances()::ignoreDisconnects);
            closing.push(links::handOver);
        } catch (IOException | SettingException e) {
            close();
            throw e;
        }
    }

    public Readiness readiness() {
        return readiness;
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
        return new NodeAssembly(runtime, settings, components);
    }

    /** Returns the actual HTTP port, even if the setting is 0 and the system chose the port. */
    public int httpPort() {
        return endpoints.httpPort();
    }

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
     * Waits for running requests to finish, and then stops all components in reverse start order.
     * Blocks for a few seconds.
     */
    @Override
    public void close() {
        while (!closing.isEmpty()) {
            closing.pop().run();
        }
    }

    private HttpResponse metricsPage() {
        return HttpResponse.of(200, PrometheusPage.TYPE, page.text());
    }
}
