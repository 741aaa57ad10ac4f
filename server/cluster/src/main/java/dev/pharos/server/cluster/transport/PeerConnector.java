package dev.pharos.server.cluster.transport;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.transport.PeerProblem.Kind;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.tls.TlsPort;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.CorruptedFrameException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a connection to one peer address, the target. After a failure it reconnects, with growing
 * pauses between attempts.
 *
 * <p>Runs on its event loop. {@link #status} may be called from any thread.
 */
final class PeerConnector {
    private static final Logger LOG = LoggerFactory.getLogger(PeerConnector.class);
    private static final Duration PAUSE_MIN = Duration.ofMillis(50);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(1);

    /**
     * The retry pause if the target turns out to be this node itself. The connector keeps retrying,
     * because another node may get that address later.
     */
    private static final Duration PAUSE_SELF = Duration.ofSeconds(10);

    /**
     * A ping is late if the network has delayed it for this long. This is longer than a pause that
     * {@link BusyTime} can miss.
     */
    private static final Duration LATE = Duration.ofMillis(250);

    /**
     * The network is slow after this many late pings. A single interruption delays only one ping.
     */
    private static final int LATE_PINGS = 2;

    private static final Duration LATE_WINDOW = Duration.ofSeconds(20);

    /**
     * A target counts as silent after this time without a connection. The delay lets this node
     * reconnect after a pause.
     */
    private static final Duration SILENT_AFTER = Duration.ofSeconds(2);

    private final Deque<Long> lateMillis = new ArrayDeque<>();
    private final PeerTarget target;
    private final PeerContext context;
    private final EventLoop loop;
    private final Bootstrap bootstrap;
    private final PeerConnections owner;
    private Duration pause = PAUSE_MIN;
    private boolean closed;

    /**
     * Whether the next connection attempt is made without TLS, because the target did not answer
     * the last attempt with TLS.
     */
    private boolean isPlain;

    /**
     * The node that has closed the last established connection. If its port refuses a connection
     * afterwards, its process has ended. A refusal alone may come from a firewall.
     */
    private Optional<NodeId> closedBy = Optional.empty();

    private boolean waiting;
    private NodeRuntime.Timer retry = () -> {};
    private @Nullable OutboundConnection current;
    private volatile PeerStatus status;

    /** Whether the last attempt found nothing listening at the target. */
    private volatile boolean isAbsent;

    /** The target's handshake from the first successful connection. */
    private volatile Optional<Handshake> firstHandshake = Optional.empty();

    /** The addresses that the target's host name resolves to. */
    private volatile List<InetAddress> addresses = List.of();

    private volatile boolean hasLookedUp;

    PeerConnector(
            PeerTarget target,
            PeerContext context,
            EventLoop loop,
            Bootstrap bootstrap,
            PeerConnections owner) {
        this.target = target;
        this.context = context;
        this.loop = loop;
        this.bootstrap = bootstrap;
        this.owner = owner;
        this.status =
                new PeerStatus(
                        target,
                        Optional.empty(),
                        false,
                        context.runtime().steadyMillis(),
                        PeerProblem.UNTRIED);
    }

    void start() {
        loop.execute(this::resolve);
    }

    PeerStatus status() {
        return status;
    }

    /** Returns whether the last attempt found nothing listening at the target. Thread-safe. */
    boolean isAbsent() {
        return isAbsent;
    }

    /** Returns whether the target neither answers nor refuses connections. Thread-safe. */
    boolean isSilent() {
        PeerStatus now = status;
        Kind kind = now.problem().kind();
        boolean hasLostRoute = firstHandshake.isPresent() && isAbsent && kind != Kind.REFUSED;
        return !now.reached()
                && (kind == Kind.SILENT || hasLostRoute)
                && context.runtime().steadyMillis() - now.sinceMillis() >= SILENT_AFTER.toMillis();
    }

    /** Returns the target's handshake from the first successful connection. Thread-safe. */
    Optional<Handshake> firstHandshake() {
        return firstHandshake;
    }

    /** Returns whether the target's host has this address. Thread-safe. */
    boolean hasAddress(InetAddress address) {
        return addresses.contains(address);
    }

    /** Returns whether the target resolves to a loopback address. Thread-safe. */
    boolean isOnLoopback() {
        return addresses.stream().anyMatch(InetAddress::isLoopbackAddress);
    }

    /**
     * Returns whether the target's address is still unknown, and may be the caller's. Thread-safe.
     */
    boolean mayResolveTo(Handshake caller) {
        return !hasLookedUp || (addresses.isEmpty() && target.entry().equals(caller.address()));
    }

    /**
     * Called when another node has connected or disconnected. If that node is the target, ends the
     * retry pause and connects immediately.
     */
    void connectNow(Handshake handshake) {
        boolean known =
                target.entry().equals(handshake.address())
                        || status.handshake()
                                .filter(one -> one.id().equals(handshake.id()))
                                .isPresent();
        loop.execute(
                () -> {
                    if (known && waiting && pause.compareTo(PAUSE_MIN) > 0) {
                        pause = PAUSE_MIN;
                        retry.cancel();
                        resolve();
                    }
                });
    }

    /** Closes the connection if the target belongs to another cluster. */
    void closeIfOtherCluster(Handshake self) {
        status.handshake()
                .filter(self::isOfOtherCluster)
                .flatMap(Handshake::cluster)
                .map(id -> new Phrase("it belongs to the cluster {cluster}").with("cluster", id))
                .ifPresent(this::closeConnection);
    }

    void close(Phrase reason) {
        loop.execute(
                () -> {
                    closed = true;
                    retry.cancel();
                });
        closeConnection(reason);
    }

    /** Closes the current connection. The connector then reconnects. Thread-safe. */
    void closeConnection(Phrase reason) {
        loop.execute(
                () -> {
                    if (current != null) {
                        current.close(reason);
                    }
                });
    }

    /**
     * Resolves the target's host name and then connects. The name is resolved before each attempt,
     * because its address may change. The lookup runs as a task, because it may block.
     */
    private void resolve() {
        waiting = false;
        if (closed) {
            return;
        }
        context.runtime()
                .tasks()
                .execute(
                        () -> {
                            List<InetAddress> found = addresses(target.entry().host());
                            onLoop(() -> dial(found));
                        });
    }

    private void onLoop(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException _) {
            // The event loop has stopped, so all connections are already closed.
        }
    }

    private static List<InetAddress> addresses(String host) {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException _) {
            return List.of();
        }
    }

    private void dial(List<InetAddress> found) {
        if (closed) {
            return;
        }
        addresses = found;
        hasLookedUp = true;
        if (found.isEmpty()) {
            isAbsent = true;
            failed(
                    new PeerProblem(
                            Kind.UNRESOLVED,
                            "its host name " + target.entry().host() + " cannot be resolved"));
            return;
        }
        InetSocketAddress socket = new InetSocketAddress(found.getFirst(), target.peerPort());
        var _ =
                bootstrap
                        .clone(loop)
                        .handler(
                                new ChannelInitializer<>() {
                                    @Override
                                    protected void initChannel(Channel channel) {
                                        startHandshake(channel);
                                    }
                                })
                        .connect(socket)
                        .addListener(
                                connected -> {
                                    isAbsent = !connected.isSuccess();
                                    if (isAbsent) {
                                        failed(describe(connected.cause()));
                                    }
                                });
    }

    private void startHandshake(Channel channel) {
        OutboundConnection outboundConnection = new OutboundConnection(context, this, channel);
        current = outboundConnection;
        if (context.settings().tls().isPresent() && !isPlain) {
            context.settings().tls().get().connect(channel, () -> isPlain = true);
        }
        isPlain = false;
        channel.pipeline().addLast(new PeerFrameCodec(), outboundConnection);
    }

    void updateHandshake(Handshake handshake) {
        closedBy = Optional.empty();
        owner.setRunning(handshake.id());
        update(Optional.of(handshake), status.reached(), status.sinceMillis(), status.problem());
    }

    void answered(long nanos, long networkNanos) {
        context.meter().roundTrip(target.entry().toString(), nanos);

        if (networkNanos >= LATE.toNanos()) {
            lateMillis.add(context.runtime().steadyMillis());
        }
        update(status.handshake(), status.reached(), status.sinceMillis(), networkProblem());
    }

    private PeerProblem networkProblem() {
        lateMillis.removeIf(at -> context.runtime().steadyMillis() - at > LATE_WINDOW.toMillis());
        return lateMillis.size() >= LATE_PINGS ? PeerProblem.SLOW : PeerProblem.NONE;
    }

    void open(OutboundConnection outboundConnection, NodeId node) {
        pause = PAUSE_MIN;
        LOG.info("reached node={} at={}", node, target.socket());
        update(status.handshake(), true, context.runtime().steadyMillis(), networkProblem());
        firstHandshake = firstHandshake.or(status::handshake);
        owner.opened(node, outboundConnection);
    }

    void lost(OutboundConnection outboundConnection, PeerProblem problem) {
        if (outboundConnection.equals(current)) {
            current = null;
        }
        owner.closed(outboundConnection);
        if (status.reached()) {
            LOG.info("connection to a node lost at={}: {}", target.socket(), problem);
            Optional<NodeId> node = status.handshake().map(Handshake::id);
            closedBy = node.filter(_ -> problem.kind() != Kind.SILENT);
            node.filter(_ -> problem.equals(PeerProblem.SHUT_DOWN)).ifPresent(owner::setStopped);
        }
        failed(problem);
    }

    private void failed(PeerProblem problem) {
        if (problem.kind() == Kind.REFUSED) {
            closedBy.ifPresent(owner::setStopped);
            closedBy = Optional.empty();
        }
        PeerStatus now = status;
        long since = now.reached() ? context.runtime().steadyMillis() : now.sinceMillis();
        update(now.handshake(), false, since, problem);
        if (!closed) {
            waiting = true;
            retry = context.runtime().after(nextPause(), loop, this::resolve);
        }
    }

    private Duration nextPause() {
        Handshake self = context.self().get();
        if (status.handshake().filter(self::isSameRun).isPresent()) {
            return PAUSE_SELF;
        }
        Duration duration = pause;
        Duration twice = pause.multipliedBy(2);
        pause = twice.compareTo(PAUSE_MAX) < 0 ? twice : PAUSE_MAX;
        return duration;
    }

    private void update(
            Optional<Handshake> handshake, boolean reached, long sinceMillis, PeerProblem problem) {
        PeerStatus now = new PeerStatus(target, handshake, reached, sinceMillis, problem);
        if (!now.equals(status)) {
            status = now;
            owner.changed();
        }
    }

    /** Converts a connection failure into a problem description for operators. */
    static PeerProblem describe(Throwable cause) {
        // The timeout is checked first, because Netty's exception is a ConnectException too. That
        // timeout ends an attempt long before the timeout of the operating system.
        if (cause instanceof ConnectTimeoutException || cause instanceof NoRouteToHostException) {
            return new PeerProblem(Kind.SILENT, "it does not answer");
        }
        if (cause instanceof ConnectException) {
            return new PeerProblem(Kind.REFUSED, "connection refused");
        }
        if (cause.getCause() instanceof SSLException) {
            return PeerProblem.failed(TlsPort.describe(cause));
        }
        if (cause instanceof CorruptedFrameException
                && !(cause instanceof PeerFrameCodec.UnexpectedTlsException)) {
            return new PeerProblem(Kind.NOT_A_NODE, String.valueOf(cause.getMessage()));
        }
        return cause instanceof UnknownHostException
                ? new PeerProblem(Kind.UNRESOLVED, "its host name cannot be resolved")
                : PeerProblem.failed(Phrase.messageOf(cause));
    }
}
