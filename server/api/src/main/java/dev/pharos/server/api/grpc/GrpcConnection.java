package dev.pharos.server.api.grpc;

import dev.pharos.core.contact.ConnectionEnd;
import dev.pharos.server.spi.BufferBudget;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.client.ClientConnection;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP/2 connection of one client. The client's ephemeral instances and subscriptions belong to
 * the connection.
 *
 * <p>The public methods never block. They are thread-safe, unless they say otherwise. Only the
 * event loop of the connection may use the fields that are not volatile.
 */
public final class GrpcConnection implements ClientConnection {
    /** The number of characters that a connection keeps from forwarding headers. */
    private static final int FORWARDED_MAX = 512;

    /** The memory that an idle connection with its push stream takes, without its labels. */
    static final int BYTES = 8 << 10;

    /**
     * A timer that is longer than this time is rounded up to a multiple of this time, so that the
     * timers of all connections share their wake-ups.
     */
    private static final long TIMER_GRID_NANOS = Duration.ofMillis(250).toNanos();

    private enum Phase {
        OPENED,
        SET_UP,
        GONE
    }

    private final String id;
    private final InetSocketAddress remote;

    /** The entries of the forwarding headers of all calls so far. Only the event loop uses them. */
    private List<String> forwarded = List.of();

    private final Channel channel;
    private final GrpcServer.GrpcContext context;
    private final OutboundQueue outbound;
    private final InboundMessages inbound;
    private final BufferBudget.Holding lasting;

    /** The running timers. They would keep a closed connection in memory. */
    private final IdentityHashMap<Future<?>, Boolean> timers = new IdentityHashMap<>(4);

    private volatile Phase phase = Phase.OPENED;
    private volatile boolean acceptsGzip;
    private volatile Setup setup = Setup.NONE;
    private final ClientActivity activity;
    private final Pings pings = new Pings();

    /** How the connection has ended, if this node has closed it. */
    private @Nullable ConnectionEnd closedAs;

    private boolean hasFailed;

    private @Nullable SentBytesCounter sentBytesCounter;

    /** Counts outgoing bytes, except for small control frames. */
    private static final class SentBytesCounter extends ChannelOutboundHandlerAdapter {
        private static final int MARK_BYTES = 100;

        private long bytes;

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            if (message instanceof ByteBuf buffer && buffer.readableBytes() > MARK_BYTES) {
                bytes += buffer.readableBytes();
            }
            var _ = context.write(message, promise);
        }
    }

    GrpcConnection(
            String id, InetSocketAddress remote, Channel channel, GrpcServer.GrpcContext parts) {
        this.id = id;
        this.remote = remote;
        this.channel = channel;
        this.context = parts;
        this.activity = new ClientActivity(parts.limits().timeouts().idle(), nanoTime());
        this.outbound = new OutboundQueue(this, parts.limits());
        this.inbound = new InboundMessages(this, parts.requests(), parts.limits().inbound());
        this.lasting = parts.connections().holding();
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public InetSocketAddress remote() {
        return remote;
    }

    /**
     * Returns the addresses that proxies have named in any call of this connection. Call this on
     * the event loop.
     */
    public List<String> forwardedAddresses() {
        return forwarded;
    }

    /** Adds entries of forwarding headers. Beyond the limit, the connection counts as untrusted. */
    void addForwarded(List<String> entries) {
        if (!forwarded.containsAll(entries)) {
            List<String> all =
                    Stream.concat(forwarded.stream(), entries.stream()).distinct().toList();
            boolean fits = all.stream().mapToInt(String::length).sum() <= FORWARDED_MAX;
            forwarded = fits ? all : List.of("(too many forwarded addresses)");
        }
    }

    @Override
    public Setup setup() {
        return setup;
    }

    /**
     * Queues a push.
     *
     * @return false if the connection has ended, in which case nothing is sent
     */
    public boolean offer(PushRequest push) {
        return phase != Phase.GONE && outbound.offer(push);
    }

    /**
     * Holds back the pushes with these keys for a while, and keeps only the latest push for each
     * key. Call this before answering a request for the affected configurations, so that the client
     * processes the response before the push.
     */
    public void pause(Collection<?> keys, Duration pause) {
        outbound.pause(List.copyOf(keys), pause);
    }

    /** Returns an empty holding for data of the client that outlasts its request. */
    public BufferBudget.Holding holding() {
        return lasting.sibling();
    }

    /** Returns whether the connection has ended. A connection is never reopened. */
    public boolean isClosed() {
        return phase == Phase.GONE;
    }

    @Override
    public void reset(Optional<NodeAddress> target) {
        activity.recordRedirect(nanoTime());
        offer(new Notice(ConnectionMessages.reset(target)));
    }

    /** Returns the time since the last {@link #reset}, or at least a minute if there was none. */
    public Duration sinceRedirect() {
        return activity.sinceRedirect(nanoTime());
    }

    /** Returns how the connection has ended. Call this from {@link PayloadHandler#disconnected}. */
    public ConnectionEnd end() {
        long now = nanoTime();
        if (closedAs != ConnectionEnd.ORDERLY && activity.isMoving(now)) {
            return ConnectionEnd.MOVED;
        }
        return closedAs == null ? activity.classifyClose(now) : closedAs;
    }

    /**
     * Returns whether the other end has closed the connection. A TCP reset counts only if the
     * client has said goodbye. Without a goodbye, a load balancer may have sent the reset.
     */
    public boolean isClosedByPeer() {
        return closedAs == null && (!hasFailed || activity.hasSaidGoodbye(nanoTime()));
    }

    /**
     * Returns for how long the client has been silent, or empty if that silence is normal for the
     * client.
     */
    public Optional<Duration> unusualSilence() {
        long nowNanos = nanoTime();
        return activity.isUnusuallySilent(nowNanos)
                ? Optional.of(Duration.ofNanos(nowNanos - activity.heardNanos()))
                : Optional.empty();
    }

    /**
     * Pings the client, and returns how long ago the last answered ping was sent. The result is
     * empty if the client has never answered a ping.
     */
    public Optional<Duration> ping() {
        long nowNanos = nanoTime();
        if (pings.start(nowNanos)) {
            onLoop(
                    () ->
                            Optional.ofNullable(channel.pipeline().get(Http2Transport.class))
                                    .ifPresent(open -> open.ping(Pings.CONTENT)));
        }
        return pings.age(nowNanos);
    }

    /**
     * Closes the connection, with a reason for the log. The value of {@code end} decides what
     * happens to its instances.
     */
    public void close(String reason, ConnectionEnd end) {
        onLoop(() -> disconnect(reason, end));
    }

    @Override
    public String toString() {
        return id;
    }

    /**
     * Returns the number of bytes sent since the first call of this method. A growing number shows
     * that the client is still reading, because HTTP/2 sends data only as fast as the client reads
     * it.
     */
    long sentBytes() {
        if (sentBytesCounter == null) {
            sentBytesCounter = new SentBytesCounter();
            channel.pipeline().addFirst(sentBytesCounter);
        }
        return sentBytesCounter.bytes;
    }

    EventLoop loop() {
        return channel.eventLoop();
    }

    /** Returns the time of the clock that runs the timers of this connection. */
    long nanoTime() {
        return loop().ticker().nanoTime();
    }

    /** Returns the time since the last request or response of the client. */
    Duration silence() {
        return Duration.ofNanos(nanoTime() - activity.heardNanos());
    }

    OutboundQueue outbound() {
        return outbound;
    }

    InboundMessages inbound() {
        return inbound;
    }

    /** Returns the holding for the memory that stays in use until the connection ends. */
    BufferBudget.Holding lasting() {
        return lasting;
    }

    /**
     * Logs that a holding of this connection does not fit, and returns the status for the client.
     */
    Status overloaded(BufferBudget.Holding refused) {
        String what = refused.budget().overload().message();
        LoggedReason.OVERLOADED.warn(this, what);
        if (isSetUp()) {
            context.handler().overloaded(this);
        }
        return Status.RESOURCE_EXHAUSTED.withDescription(what);
    }

    GrpcServer.GrpcContext context() {
        return context;
    }

    boolean isSetUp() {
        return phase == Phase.SET_UP;
    }

    void opened() {
        recordActivity();
        after(context.limits().timeouts().idle(), this::checkSilence);
    }

    /** Records that the client is alive, because it has sent a request or a response. */
    void recordActivity() {
        activity.recordMessage(nanoTime());
    }

    void recordRequest(boolean isHealthCheck) {
        activity.recordRequest(isHealthCheck, nanoTime());
    }

    void recordGoodbye() {
        activity.recordGoodbye(nanoTime());
    }

    /** Records that the socket has failed, for example because of a reset. */
    void recordFailure() {
        hasFailed = true;
    }

    void recordPingAnswer() {
        pings.recordAnswer();
    }

    /**
     * Handles a valid {@code ConnectionSetupRequest}. The client is registered before its next
     * request is read.
     */
    void handleSetup(Setup setup, CallStream stream) {
        if (phase == Phase.GONE) {
            return;
        }
        boolean first = phase == Phase.OPENED;
        this.setup = setup;
        acceptsGzip = stream.acceptsGzip();
        phase = Phase.SET_UP;
        if (first) {
            activity.recordSetUp(nanoTime());
        }
        if (first && !context.callHandler(this, handler -> handler.connected(this))) {
            disconnect("this node could not register the client's connection");
            return;
        }
        outbound.attach(
                stream,
                setup.abilities()
                        .map(_ -> ConnectionMessages.setupAck(context.handler().servesAi())));
    }

    /**
     * Logs that a message to the client was dropped because it is too long. Sending the message
     * would make the client close its connection.
     */
    void logTooLong(String message) {
        int maxBytes = context.limits().sentMaxBytes();
        LoggedReason.TOO_LONG.warn(
                this,
                "did not send the message "
                        + message
                        + ", because clients accept at most "
                        + maxBytes
                        + " bytes");
    }

    /** Frees the state of the connection and unregisters the client. Repeated calls do nothing. */
    void handleEnd() {
        Phase before = phase;
        if (before == Phase.GONE) {
            return;
        }
        phase = Phase.GONE;
        outbound.forget();
        lasting.close();
        List.copyOf(timers.keySet()).forEach(timer -> timer.cancel(false));
        if (before == Phase.SET_UP) {
            context.callHandler(this, handler -> handler.disconnected(this));
        }
    }

    /** Closes the connection of a client that does not respond. */
    void disconnect(String reason) {
        disconnect(reason, ConnectionEnd.TIMED_OUT);
    }

    /** Unregisters the client, then closes the transport. */
    private void disconnect(String reason, ConnectionEnd end) {
        if (phase == Phase.GONE) {
            return;
        }
        unregister(reason, end);
        // Closes in a later task, after the pending writes, so that the client receives the reason.
        onLoop(this::cut);
    }

    /** Logs the reason and unregisters the client. An open stream ends with the reason. */
    private void unregister(String reason, ConnectionEnd end) {
        LoggedReason.GIVEN_UP.warn(this, reason);
        closedAs = end;
        outbound.end(reason);
        handleEnd();
    }

    /**
     * Closes the channel immediately. This bypasses the HTTP/2 handler, which would wait for the
     * open streams to end.
     */
    void cut() {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        var _ = first == null ? channel.close() : first.close();
    }

    /** Runs a task on the event loop of this connection. */
    public void onLoop(Runnable task) {
        try {
            loop().execute(task);
        } catch (RejectedExecutionException _) {
            // The event loop has shut down, so the connection is already closed.
        }
    }

    /**
     * Queues the write of a large message. The event loop performs queued writes a few at a time,
     * so that they do not delay its other work.
     */
    void writeLarge(int aboutBytes, Runnable work) {
        onLoop(() -> context.largeWrites().add(loop(), aboutBytes, work));
    }

    /** Runs a task later, unless the connection has ended. Call this only on the event loop. */
    public void after(Duration delay, Runnable task) {
        var _ = timer(delay, task);
    }

    /** Starts a timer that ends with the connection. Call this on the event loop. */
    Future<?> timer(Duration delay, Runnable task) {
        long nanos = delay.toNanos();
        long extra =
                nanos > TIMER_GRID_NANOS
                        ? Math.floorMod(-(nanoTime() + nanos), TIMER_GRID_NANOS)
                        : 0;
        var timer = loop().schedule(task, nanos + extra, TimeUnit.NANOSECONDS);
        timers.put(timer, true);
        var _ = timer.addListener(_ -> timers.remove(timer));
        if (phase == Phase.GONE) {
            timer.cancel(false);
        }
        return timer;
    }

    private void checkSilence() {
        if (phase == Phase.GONE) {
            return;
        }
        Duration allowed = context.limits().timeouts().idle();
        Duration silent = silence();
        if (silent.compareTo(allowed) < 0) {
            after(allowed.minus(silent), this::checkSilence);
        } else if (phase == Phase.OPENED) {
            disconnect(
                    "the client has not sent a ConnectionSetupRequest, and has been idle for "
                            + silent.toMillis()
                            + " ms");
        } else {
            long askedAtNanos = nanoTime();
            outbound.offer(new Notice(ConnectionMessages.DETECTION));
            after(context.limits().timeouts().detection(), () -> checkDetection(askedAtNanos));
        }
    }

    private void checkDetection(long askedAtNanos) {
        if (activity.heardNanos() - askedAtNanos < 0) {
            disconnect(
                    "the client was silent for "
                            + silence().toMillis()
                            + " ms and did not answer a liveness check");
        } else if (setup.isPythonSdk() && setup.isNaming() && activity.isAbandoned(nanoTime())) {
            closeAbandoned();
        } else {
            checkSilence();
        }
    }

    /**
     * Closes a connection that the Python SDK has left behind during a reconnect. The stream ends
     * with OK, which that SDK ignores. If the connection stayed open, its stream would fail when
     * this node stops. The SDK would then drop its working connection too, and lose its instances.
     *
     * <p>Unlike {@link #cut}, this method sends GOAWAY and waits until the client has ended the
     * stream too. Netty limits that wait to 30 seconds by default. If this node closed the socket
     * immediately, the client's gRPC library could report an error instead of OK.
     *
     * <p>Connections for configurations stay open, because a working connection can be just as
     * silent, and its client would not notice the close.
     */
    private void closeAbandoned() {
        outbound.end(Status.OK);
        unregister(
                "the Python client has sent no request on this connection; its SDK probably left"
                        + " the connection behind during a reconnect; no action is needed",
                ConnectionEnd.ORDERLY);
        var _ = channel.close();
    }

    /** Returns whether the client has announced gzip on its push stream. */
    public boolean acceptsGzip() {
        return acceptsGzip;
    }
}
