package dev.pharos.server.remote.link;

import dev.pharos.core.link.Link;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.grpc.GrpcClient;
import dev.pharos.server.api.net.EventLoops;
import dev.pharos.server.api.net.HostLookup;
import dev.pharos.server.service.link.side.OtherSide;
import dev.pharos.server.service.link.side.RefusedException;
import dev.pharos.server.spi.AllowedNetworks;
import dev.pharos.server.spi.BufferBudget;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.tls.TrustedCertificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/**
 * Opens sessions with the other side of a link.
 *
 * @param allowed the networks to which this node may connect
 * @param responses the memory for the arriving responses of all links
 */
public record RemoteConnector(
        NodeRuntime runtime, EventLoops loops, AllowedNetworks allowed, BufferBudget responses)
        implements OtherSide.Connector {
    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(5);
    private static final int PORT_MAX = 65_535;
    private static final int HEAP_SHARE = 4;

    public RemoteConnector(NodeRuntime runtime, EventLoops loops, AllowedNetworks allowed) {
        this(
                runtime,
                loops,
                allowed,
                BufferBudget.ofHeap(
                        "link-responses", new Phrase("responses to links"), HEAP_SHARE));
    }

    @Override
    public OtherSide open(Link link, String address, OtherSide.Listener listener)
            throws IOException {
        URI url = URI.create(address);
        InetAddress host = resolve(url.getHost());
        Link.Connection options = link.connection();
        TrustedCertificates trusted = TrustedCertificates.parse(options.trust());
        RemoteHttp http =
                new RemoteHttp(
                        new LinkTransport(address, trusted, responses),
                        options.user(),
                        options.password(),
                        runtime::steadyMillis);
        Product product;
        try {
            product = Product.detect(http, options.protocol());
        } catch (IOException e) {
            http.close();
            throw e;
        }
        RemoteCatalog catalog = new RemoteCatalog(http, product);
        int port = url.getPort() + options.grpcOffset();
        NamingConnections.Opener opener =
                namespace -> {
                    try {
                        GrpcClient client = grpc(host, port, options.grpcTls(), trusted);
                        return new NamingConnection(client, catalog, namespace, listener)
                                .open(runtime);
                    } catch (IOException e) {
                        throw withoutGrpc(port, e);
                    }
                };
        RemoteServer server = new RemoteServer(runtime, link, address, catalog, opener);
        try {
            server.start(link.scope().namespaces().stream().findFirst().orElse(Namespace.PUBLIC));
            return server;
        } catch (IOException e) {
            server.close();
            throw e;
        }
    }

    private GrpcClient grpc(InetAddress host, int port, boolean hasTls, TrustedCertificates trusted)
            throws IOException {
        if (port < 1 || port > PORT_MAX) {
            throw new PhrasedException(new Phrase("this is not a valid port"));
        }
        InetSocketAddress address = new InetSocketAddress(host, port);
        return hasTls
                ? new GrpcClient(loops, address, trusted.all())
                : new GrpcClient(loops, address);
    }

    private static IOException withoutGrpc(int port, IOException cause) {
        Phrase message =
                new Phrase(
                        "gRPC does not work at port {port} ({reason}). Open that port, or see the"
                                + " options --grpc-offset, --grpc-tls and --protocol");
        Phrase reason = RemoteHttp.brief(Phrase.messageOf(cause));
        return new PhrasedException(message.with("port", port).with("reason", reason), cause);
    }

    /** Resolves a host name, and checks that all its addresses are allowed. */
    private InetAddress resolve(String host) throws IOException {
        List<InetAddress> all = HostLookup.resolve(host, LOOKUP_TIMEOUT);
        for (InetAddress one : all) {
            if (!allowed.contains(one)) {
                throw new RefusedException(
                        new Phrase(
                                        "the address {address} is not in"
                                                + " pharos.registry.allowed-networks")
                                .with("address", one.getHostAddress()));
            }
        }
        return all.getFirst();
    }
}
