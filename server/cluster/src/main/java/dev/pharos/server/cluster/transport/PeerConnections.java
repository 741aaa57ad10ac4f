package dev.pharos.server.cluster.transport;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.metrics.PeerMeter;
import dev.pharos.server.spi.BufferBudget;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.PeerNetwork;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Manages this node's connections to its peers. Each node opens a connection to every other node.
 * It sends its own messages over the connection that it opened, and receives the answers on the
 * same connection. So requests travel in only one direction on each connection, and stay in order.
 */
public final class PeerConnections implements PeerNetwork, AutoCloseable {
    /** A second thread makes writes no faster, and doubles the wake-ups for the timers. */
    private static final int THREADS = 1;

    private static final int CONNECT_MILLIS = 1_000;
    private static final int UNSENT_LOW_BYTES = 4 << 20;
    private static final int UNSENT_HIGH_BYTES = 2 * MESSAGE_MAX;
    private static final Duration CLOSING_MAX = Duration.ofSeconds(2);

    private final PeerContext context;
    private final EventLoopGroup loops;
    private final Bootstrap bootstrap;
    final PeerListener listener;

    private final Map<PeerTarget, PeerConnector> connectors = new LinkedHashMap<>();
    private final ConcurrentMap<NodeId, OutboundConnection> routes = new ConcurrentHashMap<>();
    private final ConcurrentMap<OutboundConnection, NodeId> open = new ConcurrentHashMap<>();
    private final List<ReachabilityListener> reachabilityListeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> statusListeners = new CopyOnWriteArrayList<>();
    private final StoppedPeers stopped = new StoppedPeers();
    private volatile boolean hasTargets;
    private volatile Handshake self;
    private volatile boolean closed;

    private PeerConnections(NodeRuntime runtime, PeerSettings settings, Handshake self)
            throws IOException {
        this.context =
                new PeerContext(
                        runtime,
                        settings,
                        new ClusterSecret(settings.secret(), settings.previousSecret()),
                        new PeerMeter(),
                        () -> this.self,
                        new ConcurrentHashMap<>());
        this.self = self;
        this.loops =
                new MultiThreadIoEventLoopGroup(
                        THREADS,
                        new DefaultThreadFactory("pharos-peer", true),
                        NioIoHandler.newFactory());
        this.bootstrap =
                new Bootstrap()
                        .channel(NioSocketChannel.class)
                        .option(ChannelOption.TCP_NODELAY, true)
                        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                        .option(
                                ChannelOption.WRITE_BUFFER_WATER_MARK,
                                new WriteBufferWaterMark(UNSENT_LOW_BYTES, UNSENT_HIGH_BYTES));
        this.listener = new PeerListener(context, this);
        try {
            listener.open(loops);
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /**
     * Opens the peer port. No outgoing connections are made until {@link #setTargets} is called.
     * Blocks briefly.
     *
     * @param self the handshake of this node
     * @throws IOException if the port cannot be opened, with a one-line reason
     */
    public static PeerConnections open(NodeRuntime runtime, PeerSettings settings, Handshake self)
            throws IOException {
        return new PeerConnections(runtime, settings, self);
    }

    /** Returns the meter with the round-trip times to peers. */
    public PeerMeter meter() {
        return context.meter();
    }

    /** Returns the memory limit for the messages of other nodes and for their unread answers. */
    public BufferBudget messageBudget() {
        return listener.messages;
    }

    /**
     * Returns the peer port that this node listens on. If port 0 was configured, this is the port
     * that the operating system chose.
     */
    public int port() {
        return listener.port();
    }

    /**
     * Sets the addresses (targets) to which this node keeps a connection from now on. Outgoing
     * connections to all other nodes are closed.
     */
    public void setTargets(Collection<PeerTarget> targets) {
        Phrase reason = new Phrase("this node no longer needs a connection to that node");
        synchronized (connectors) {
            for (PeerTarget old : List.copyOf(connectors.keySet())) {
                if (!targets.contains(old)) {
                    Objects.requireNonNull(connectors.remove(old)).close(reason);
                }
            }
            for (PeerTarget target : targets) {
                if (!closed && !connectors.containsKey(target)) {
                    PeerConnector connector =
                            new PeerConnector(target, context, loops.next(), bootstrap, this);
                    connectors.put(target, connector);
                    connector.start();
                }
            }
            hasTargets = true;
        }
    }

    /**
     * Returns the connection status of each address that this node connects to, in the order in
     * which the addresses were added.
     */
    public List<PeerStatus> status() {
        synchronized (connectors) {
            return connectors.values().stream().map(PeerConnector::status).toList();
        }
    }

    /**
     * Returns false if the last connection attempt to some peer found no process listening.
     * Otherwise returns true.
     *
     * <p>When several nodes start together, at least the last node to open its port gets true.
     */
    public boolean areAllPresent() {
        synchronized (connectors) {
            return connectors.values().stream().noneMatch(PeerConnector::isAbsent);
        }
    }

    /**
     * Returns whether the cluster was founded without this node. This is true if every node that
     * this node has reached was already in a cluster at their first handshake. It is false if this
     * node has reached no node yet.
     */
    public boolean hasFoundCluster() {
        synchronized (connectors) {
            List<Handshake> first =
                    connectors.values().stream()
                            .flatMap(connector -> connector.firstHandshake().stream())
                            .toList();
            return !first.isEmpty() && first.stream().allMatch(one -> one.cluster().isPresent());
        }
    }

    /** Runs {@code listener} after each change of {@link #status} or of the inbound connections. */
    public void addStatusListener(Runnable listener) {
        statusListeners.add(listener);
    }

    /** Sets the cluster of this node, and closes the connections to nodes of other clusters. */
    public void setCluster(String id) {
        self = self.withCluster(Optional.of(id));
        listener.closeOtherClusters();
        synchronized (connectors) {
            connectors.values().forEach(connector -> connector.closeIfOtherCluster(self));
        }
    }

    /**
     * Closes the connections with a node of a release before 0.7.0, and refuses all further
     * handshakes of that process. A handshake does not name the release, so the node is recognized
     * by its first report.
     */
    public void refuseRelease(NodeId node) {
        PeerListener.AcceptedPeer peer = listener.acceptedPeers.get(node);
        if (peer != null) {
            context.tooOld().put(node, peer.handshake());
            peer.connection().close();
            Optional.ofNullable(routes.get(node))
                    .ifPresent(
                            route ->
                                    context.refusalOfRelease(peer.handshake())
                                            .ifPresent(
                                                    reason ->
                                                            loops.execute(
                                                                    () -> route.close(reason))));
        }
    }

    /** Makes this node a node without a cluster, which the nodes of any cluster accept. */
    public void leaveCluster() {
        self = self.withCluster(Optional.empty());
    }

    /** Returns the handshakes of the nodes that are connected to this node's peer port. */
    public Map<NodeId, Handshake> callers() {
        Map<NodeId, Handshake> all = new HashMap<>();
        listener.acceptedPeers.forEach((node, peer) -> all.put(node, peer.handshake()));
        return all;
    }

    /**
     * Sets the shared secret that nodes use to authenticate each other. All connections are closed
     * and opened again.
     */
    public void setSecret(String known) {
        context.secret().replace(known);
        listener.closeConnections();
        synchronized (connectors) {
            Phrase reason =
                    new Phrase(
                            "this node has started to use a cluster secret, so the connection must"
                                    + " be opened again");
            connectors.values().forEach(connector -> connector.closeConnection(reason));
        }
    }

    @Override
    public void handle(Topic topic, MessageHandler handler) {
        listener.handle(topic, handler);
    }

    @Override
    public boolean reaches(NodeId peer) {
        return routes.containsKey(peer);
    }

    /**
     * While a peer is silent without a known reason, the stopped peers count too. They may have
     * restarted behind the same partition.
     */
    @Override
    public int silentPeers() {
        List<Optional<NodeId>> silent = silentTargets();
        if (silent.stream().allMatch(id -> id.filter(stopped::contains).isPresent())) {
            return 0;
        }
        long unknown = silent.stream().filter(Optional::isEmpty).count();
        return (int) (unknown + silent.stream().flatMap(Optional::stream).distinct().count());
    }

    /**
     * Returns the node that each silent target belonged to, or empty if the target has never
     * answered. Leaves out the former addresses of nodes that have moved.
     */
    private List<Optional<NodeId>> silentTargets() {
        synchronized (connectors) {
            return connectors.values().stream()
                    .filter(PeerConnector::isSilent)
                    .map(connector -> connector.status().handshake().map(Handshake::id))
                    .filter(id -> id.filter(one -> reaches(one) || one.equals(self.id())).isEmpty())
                    .toList();
        }
    }

    /** A peer that this node has never reached may be at any address that has never answered. */
    @Override
    public boolean isStopped(NodeId peer) {
        if (stopped.contains(peer) && !reaches(peer) && silentPeers() == 0) {
            return true;
        }
        List<PeerStatus> known = statusOf(Optional.of(peer));
        List<PeerStatus> candidates = known.isEmpty() ? statusOf(Optional.empty()) : known;
        return !candidates.isEmpty()
                && candidates.stream()
                        .allMatch(one -> one.problem().kind() == PeerProblem.Kind.REFUSED);
    }

    @Override
    public void heardElsewhere(NodeId peer, long atMillis) {
        stopped.heardElsewhere(peer, atMillis);
    }

    /**
     * Records that the process of a node has ended, unless the node is connected at a new address.
     */
    void setStopped(NodeId node) {
        if (!reaches(node)) {
            stopped.add(node, context.runtime().steadyMillis());
        }
    }

    /** Records that a process with this id has sent its handshake. */
    void setRunning(NodeId node) {
        stopped.remove(node);
    }

    private List<PeerStatus> statusOf(Optional<NodeId> id) {
        return status().stream()
                .filter(one -> one.handshake().map(Handshake::id).equals(id))
                .toList();
    }

    @Override
    public String nameOf(NodeId node) {
        return Stream.concat(
                        Stream.of(self), status().stream().flatMap(one -> one.handshake().stream()))
                .filter(one -> one.id().equals(node))
                .map(one -> one.address().toString())
                .findFirst()
                .orElse(node.value());
    }

    @Override
    public void send(NodeId peer, Topic topic, byte[] message) {
        OutboundConnection route = routes.get(peer);
        if (route != null && message.length <= MESSAGE_MAX) {
            route.send(topic, message);
        }
    }

    @Override
    public CompletionStage<byte[]> request(
            NodeId peer, Topic topic, byte[] message, Duration timeout) {
        OutboundConnection route = routes.get(peer);
        if (route == null) {
            return unreachable("no connection to the node " + peer);
        }
        if (message.length > MESSAGE_MAX) {
            return unreachable(
                    "the message is too long to send: %d bytes (expected: at most %d)"
                            .formatted(message.length, MESSAGE_MAX));
        }
        return route.request(topic, message, timeout);
    }

    @Override
    public void addListener(ReachabilityListener added) {
        reachabilityListeners.add(added);
    }

    /** Tells the peers that this node stops, and closes all connections. Blocks briefly. */
    @Override
    public void close() {
        // Set the flag first, so that a late call of setTargets() from a membership check opens no
        // new connections.
        closed = true;
        setTargets(List.of());
        listener.close();
        loops.shutdownGracefully(0, CLOSING_MAX.toMillis(), TimeUnit.MILLISECONDS)
                .awaitUninterruptibly(CLOSING_MAX.toMillis());
    }

    static CompletionStage<byte[]> unreachable(String reason) {
        return CompletableFuture.failedStage(new UnreachableException(reason));
    }

    /** Returns whether the address belongs to a node that this node connects to. Thread-safe. */
    public boolean isOfPeer(InetAddress remote) {
        synchronized (connectors) {
            return connectors.values().stream().anyMatch(connector -> connector.hasAddress(remote));
        }
    }

    /**
     * Returns whether a caller without a secret may be a node of the list. A loopback address
     * counts only if the list is on loopback, because every caller behind a sidecar has such an
     * address.
     */
    boolean expects(InetAddress remote) {
        synchronized (connectors) {
            return isOfPeer(remote) || (remote.isLoopbackAddress() && isListOnLoopback());
        }
    }

    private boolean isListOnLoopback() {
        return self.address().isLoopback()
                || (!connectors.isEmpty()
                        && connectors.values().stream().allMatch(PeerConnector::isOnLoopback));
    }

    /**
     * Returns whether this node knows the IP addresses of its node list well enough to say that the
     * caller is not listed. It does not know them at its start, or while the caller's name does not
     * resolve yet.
     */
    boolean knowsAddressesFor(Handshake caller) {
        synchronized (connectors) {
            return hasTargets
                    && connectors.values().stream().noneMatch(one -> one.mayResolveTo(caller));
        }
    }

    /**
     * Called when another node has connected to this node or has disconnected. If this node is
     * waiting to retry its own connection to that node, it retries immediately.
     */
    void handleInbound(Handshake handshake) {
        synchronized (connectors) {
            connectors.values().forEach(connector -> connector.connectNow(handshake));
        }
        statusListeners.forEach(Runnable::run);
    }

    /**
     * Adds a connection. If several connections lead to one node, messages to that node use the
     * first connection.
     */
    void opened(NodeId node, OutboundConnection outboundConnection) {
        open.put(outboundConnection, node);
        if (routes.putIfAbsent(node, outboundConnection) == null) {
            reachabilityListeners.forEach(one -> one.changed(node, true));
        }
    }

    void closed(OutboundConnection outboundConnection) {
        NodeId node = open.remove(outboundConnection);
        if (node == null || !routes.remove(node, outboundConnection)) {
            return;
        }
        for (Map.Entry<OutboundConnection, NodeId> other : open.entrySet()) {
            if (other.getValue().equals(node)) {
                routes.putIfAbsent(node, other.getKey());
            }
        }
        if (!routes.containsKey(node)) {
            reachabilityListeners.forEach(one -> one.changed(node, false));
        }
    }

    void changed() {
        statusListeners.forEach(Runnable::run);
    }
}
