package dev.pharos.server.bootstrap.node;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.grpc.GrpcServer;
import dev.pharos.server.api.grpc.PayloadHandler;
import dev.pharos.server.api.http.HttpServer;
import dev.pharos.server.api.http.Router;
import dev.pharos.server.api.net.EventLoops;
import dev.pharos.server.api.net.UdpSender;
import dev.pharos.server.api.rpc.RpcAuthenticator;
import dev.pharos.server.api.rpc.RpcDispatcher;
import dev.pharos.server.api.udp.PushStatistics;
import dev.pharos.server.api.udp.UdpSubscriptions;
import dev.pharos.server.bootstrap.ports.ListenPorts;
import dev.pharos.server.bootstrap.ports.TlsPorts;
import dev.pharos.server.bootstrap.services.NodeServices;
import dev.pharos.server.service.lock.LockService;
import dev.pharos.server.settings.SettingKey;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.tls.TlsPort;
import dev.pharos.server.tls.TlsSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the servers that clients connect to: UDP, gRPC and HTTP. */
record ClientServers(NodeCore node, EventLoops loops) {
    private static final Logger LOG = LoggerFactory.getLogger(ClientServers.class);

    /**
     * Opens the UDP socket that sends pushes and receives their acknowledgements. The operating
     * system chooses the port.
     */
    UdpSubscriptions openUdp() throws IOException {
        InetSocketAddress any = new InetSocketAddress(node.ports().httpSocket().getAddress(), 0);
        UdpSender sender =
                new UdpSender(
                        loops, any, UdpSender.Limits.standard(), UdpSubscriptions::acknowledged);
        node.onClose(sender::close);
        node.buffers().addForClients(sender.budget());
        return new UdpSubscriptions(
                node.runtime(),
                node.services().subscriptions(),
                sender,
                node.componentSettings().allowedNetworks());
    }

    /** Loads the certificate of a port, or returns empty if the port does not use TLS. */
    Optional<TlsPort> openTls(Optional<TlsSettings> port, TlsPort.Protocol protocol)
            throws IOException {
        Optional<TlsPort> tls = TlsPorts.open(node.runtime(), port, protocol, node.findings());
        if (tls.isPresent()) {
            node.onClose(tls.get()::close);
        }
        return tls;
    }

    /** Creates the gRPC API. */
    RpcDispatcher payloads(LockService locks, PushStatistics statistics, RpcAuthenticator logins) {
        NodeServices services = node.services();

        return new RpcDispatcher(
                new RpcDispatcher.Services(
                        node.runtime(),
                        node.view(),
                        node.readiness(),
                        node.refusals(),
                        services.instances(),
                        services.catalog(),
                        services.subscriptions(),
                        services.configs(),
                        services.servicePatterns(),
                        services.configPatterns(),
                        locks,
                        services.mcpServers(),
                        services.agents(),
                        services.assets(),
                        node.settings().of(SettingKeys.AI),
                        statistics,
                        logins));
    }

    GrpcServer grpc(Optional<TlsPort> tls, PayloadHandler payloads) {
        var sockets = new GrpcServer.Sockets(node.ports().grpcSocket(), loops, tls);
        GrpcServer server =
                new GrpcServer(
                        sockets,
                        node.componentSettings().grpc(),
                        payloads,
                        node.meters().requests()::rpc,
                        node.runtime()::millis);
        var port =
                new NodeBuffers.Port(
                        server.connectionBudget(), /* hasSessions= */ true, server::evict);
        node.buffers().addPort(port, List.of(server.requestBudget()));
        node.buffers().addOtherUse(server::unreadBytes);
        server.limitUnreadTo(node.buffers()::freeBytes);
        return server;
    }

    HttpServer http(Router router) {
        HttpServer server =
                new HttpServer(
                        loops,
                        node.componentSettings().http(),
                        router,
                        node.componentSettings().origins(),
                        done -> {
                            node.meters()
                                    .requests()
                                    .http(done.method(), done.route(), done.status(), done.nanos());
                            node.components().accessListener().answered(done);
                        });
        var port =
                new NodeBuffers.Port(
                        server.connectionBudget(), /* hasSessions= */ false, server::evict);
        node.buffers().addPort(port, server.messageBudgets());
        return server;
    }

    void start(GrpcServer grpc) throws IOException {
        try {
            grpc.start();
        } catch (IOException e) {
            throw node.ports().portError(e);
        }
        grpc.ready();
        node.onClose(grpc::close);
    }

    /**
     * Opens the second HTTP port, which Nacos 3 has for web consoles, if that port is set.
     *
     * <p>If the port is in use, the operator is warned but the node still starts. Such conflicts
     * are common, because Nacos' sample settings use port 8080 for every node, and several nodes
     * may share a machine.
     */
    void startConsolePort(HttpApis apis, Optional<TlsPort> tls) {
        SettingKey<Integer> key = SettingKeys.CONSOLE_PORT;
        int port = node.settings().of(key);
        if (port == 0) {
            return;
        }
        HttpServer server = http(apis.consoleRouter());
        try {
            server.start(ListenPorts.socket(node.ports().address(), port), key.toString(), tls);
            LOG.info("console API is listening on port={}", port);
            node.onClose(server::close);
        } catch (IOException refused) {
            LOG.warn(
                    "cannot open the console port: port={} reason=\"{}\"",
                    port,
                    refused.getMessage());
            node.findings()
                    .report(
                            FindingKind.CONSOLE_PORT
                                    .at(key + "=" + port)
                                    .with("reason", Phrase.messageOf(refused)));
        }
    }
}
