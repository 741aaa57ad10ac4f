package dev.pharos.server.cluster.transport;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.BufferBudget;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.cluster.PeerNetwork;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts connections from the nodes that are allowed in this cluster. Only one process is accepted
 * for each node id.
 */
final class PeerListener {
    private static final Logger LOG = LoggerFactory.getLogger(PeerListener.class);
    private static final int CONNECTIONS_MAX = 256;
    private static final int LOGGED_REFUSALS_MAX = 256;
    private static final int HEAP_SHARE = 4;

    /** The longest wait for a peer to confirm this node's shutdown by closing its connection. */
    private static final int GOODBYE_MILLIS = 200;

    final BufferBudget messages =
            BufferBudget.ofHeap("peer-messages", new Phrase("messages of other nodes"), HEAP_SHARE);

    private final PeerContext context;
    private final PeerConnections owner;

    private final PendingHandshakes pending;

    /** All open connections, including connections that have not authenticated. */
    private final Set<InboundConnection> connections = ConcurrentHashMap.newKeySet();

    /** The connections that have authenticated. */
    private final Set<InboundConnection> authenticated = ConcurrentHashMap.newKeySet();

    final ConcurrentMap<NodeId, AcceptedPeer> acceptedPeers = new ConcurrentHashMap<>();
    private final ConcurrentMap<Integer, PeerNetwork.MessageHandler> handlers =
            new ConcurrentHashMap<>();
    private final Set<String> refused = ConcurrentHashMap.newKeySet();
    private @Nullable Channel listening;

    record AcceptedPeer(Handshake handshake, InboundConnection connection) {}

    /** Creates a listener that does not accept connections yet. */
    PeerListener(PeerContext context, PeerConnections owner) {
        this.context = context;
        this.owner = owner;
        this.pending = new PendingHandshakes(owner::expects);
    }

    void open(EventLoopGroup loops) throws IOException {
        PeerSettings settings = context.settings();
        ChannelFuture bound =
                new ServerBootstrap()
                        .group(loops)
                        .channel(NioServerSocketChannel.class)
                        .childOption(ChannelOption.TCP_NODELAY, true)
                        .childHandler(
                                new ChannelInitializer<>() {
                                    @Override
                                    protected void initChannel(Channel channel) {
                                        connected(channel);
                                    }
                                })
                        .bind(settings.bind())
                        .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new PhrasedException(
                    new Phrase(
                                    "the peer port {port} (for connections between nodes) cannot be"
                                            + " opened: {reason} (key {key}; expected: a free"
                                            + " port)")
                            .with("port", settings.bind().getPort())
                            .with("reason", Phrase.messageOf(bound.cause()))
                            .with("key", settings.key()),
                    bound.cause());
        }
        listening = bound.channel();
    }

    int port() {
        Channel channel = listening;
        return channel == null ? 0 : ((InetSocketAddress) channel.localAddress()).getPort();
    }

    void handle(PeerNetwork.Topic topic, PeerNetwork.MessageHandler handler) {
        handlers.put(topic.number(), handler);
    }

    /** Closes the connections of nodes that belong to another cluster. */
    void closeOtherClusters() {
        acceptedPeers.values().stream()
                .filter(peer -> peer.handshake().isOfOtherCluster(context.self().get()))
                .forEach(peer -> peer.connection().close());
    }

    /** Closes all connections. Nodes that are still allowed will reconnect. */
    void closeConnections() {
        connections.forEach(InboundConnection::close);
    }

    void close() {
        Channel channel = listening;
        if (channel != null) {
            channel.close().awaitUninterruptibly();
        }
        List<InboundConnection> peers = List.copyOf(authenticated);
        peers.forEach(InboundConnection::sayGoodbye);
        peers.forEach(peer -> peer.channel().closeFuture().awaitUninterruptibly(GOODBYE_MILLIS));
        closeConnections();
    }

    private void connected(Channel channel) {
        if (context.settings().tls().isPresent()) {
            context.settings().tls().get().accept(channel);
        }
        InboundConnection connection = new InboundConnection(context, this, channel);
        connections.add(connection);
        pending.add(channel, ((InetSocketAddress) channel.remoteAddress()).getAddress());
        channel.closeFuture()
                .addListener(
                        _ -> {
                            connections.remove(connection);
                            pending.remove(channel);
                        });
        channel.pipeline().addLast(new PeerFrameCodec(connection::holdArriving), connection);
    }

    /** Returns why a node with this handshake is refused, or empty if it is accepted. */
    Optional<Phrase> refusal(Handshake handshake) {
        Handshake own = context.self().get();
        Phrase reason;
        if (handshake.isCopyOf(own)) {
            reason =
                    new Phrase(
                                    "the node at {address} goes by the node id {id} too: one of the"
                                            + " two nodes has a copy of the other's data folder")
                            .with("address", own.address())
                            .with("id", own.id());
        } else if (handshake.isOfOtherCluster(own)) {
            reason =
                    new Phrase(
                                    "the node at {one} belongs to the cluster {cluster}, but the"
                                            + " node at {other} belongs to the cluster"
                                            + " {otherCluster}")
                            .with("one", own.address())
                            .with("cluster", own.cluster().orElseThrow())
                            .with("other", handshake.address())
                            .with("otherCluster", handshake.cluster().orElseThrow());
        } else {
            return context.refusalOfRelease(handshake).flatMap(this::logged);
        }
        return logged(reason);
    }

    /** Returns why a node that proves no secret is refused, or empty if its address is accepted. */
    Optional<Phrase> refusalOfAddress(Handshake handshake, InetAddress remote) {
        // This is read first, so that a lookup that ends in between causes no false warning.
        boolean isCertain = owner.knowsAddressesFor(handshake);
        if (owner.expects(remote)) {
            return Optional.empty();
        }
        if (!isCertain) {
            return Optional.of(
                    new Phrase("it has not resolved the addresses of its node list yet"));
        }
        return logged(
                new Phrase(
                                "{address} is not in the list of the node at {node}; add that"
                                        + " address to the node list, or set the same"
                                        + " pharos.cluster.secret on all nodes")
                        .with("address", remote.getHostAddress())
                        .with("node", context.self().get().address()));
    }

    private Optional<Phrase> logged(Phrase reason) {
        if (refused.size() < LOGGED_REFUSALS_MAX && refused.add(reason.english())) {
            LOG.warn("connection from another node refused: {}", reason);
        }
        return Optional.of(reason);
    }

    /**
     * Registers a node that has authenticated. Refuses it if another process with the same node id
     * is still connected. A restarted node is accepted, because its old connection is closed. If
     * the old address has vanished, the connection stays open but falls silent.
     */
    Optional<Phrase> register(Handshake handshake, InboundConnection connection) {
        if (authenticated.size() >= CONNECTIONS_MAX) {
            return Optional.of(
                    new Phrase("{max} nodes are already connected, which is the maximum")
                            .with("max", CONNECTIONS_MAX));
        }
        AcceptedPeer now = new AcceptedPeer(handshake, connection);
        AcceptedPeer accepted =
                acceptedPeers.compute(
                        handshake.id(),
                        (_, before) ->
                                before == null
                                                || !before.handshake().isCopyOf(handshake)
                                                || before.connection().hasFallenSilent()
                                        ? now
                                        : before);
        if (!now.equals(accepted)) {
            return Optional.of(
                    new Phrase("another running process goes by the node id {id}")
                            .with("id", handshake.id()));
        }
        pending.remove(connection.channel());
        authenticated.add(connection);
        owner.setRunning(handshake.id());
        owner.handleInbound(handshake);
        return Optional.empty();
    }

    void unregister(Handshake handshake, InboundConnection connection) {
        authenticated.remove(connection);
        if (acceptedPeers.remove(handshake.id(), new AcceptedPeer(handshake, connection))) {
            owner.handleInbound(handshake);
        }
    }

    Optional<PeerNetwork.MessageHandler> answering(int topic) {
        return Optional.ofNullable(handlers.get(topic));
    }
}
