package dev.pharos.server.api.grpc;

import dev.pharos.server.api.grpc.ConnectionMessages.Setup;
import io.grpc.ServerCall;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP/2 connection of one client. Ephemeral instances and subscriptions live exactly as long
 * as it does.
 *
 * <p>Thread: public methods may be called from any thread and never block; all state except a few
 * flags belongs to the connection's event loop.
 */
public final class GrpcConnection {
    /** Time after a request to move in which the end of the connection counts as the move. */
    private static final Duration MOVE_MAX = Duration.ofSeconds(10);

    private enum Phase {
        OPENED,
        SET_UP,
        GONE
    }

    private final String id;
    private final InetSocketAddress remote;
    private final Channel channel;
    private final GrpcServer.GrpcContext context;
    private final OutboundQueue outbound;
    private final InboundMessages inbound;
    private volatile Phase phase = Phase.OPENED;
    private volatile Setup setup = Setup.NONE;
    private volatile long moveDeadlineNanos = System.nanoTime();
    private long heardAtNanos = System.nanoTime();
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
        this.outbound = new OutboundQueue(this, parts.limits());
        this.inbound = new InboundMessages(this, parts.arrivingBytes(), parts.limits().inbound());
    }

    /**
     * Returns {@code <epochMillis>_<ip>_<port>}: unique among open connections, and opaque to
     * clients.
     */
    public String id() {
        return id;
    }

    /** Returns the sender's address, which behind a proxy is not the client's. */
    public InetSocketAddress remote() {
        return remote;
    }

    /**
     * Returns the address that the client sent in its set-up. The rules of gray releases use this
     * one.
     */
    public String clientIp() {
        return setup.clientIp();
    }

    /** Returns for example {@code Nacos-Java-Client:v2.5.1}; empty when the client did not say. */
    public String clientVersion() {
        return setup.clientVersion();
    }

    /** Returns the namespace of the set-up as sent; requests name their own. */
    public String namespace() {
        return setup.namespace();
    }

    /** Returns labels such as {@code source}, {@code module}, {@code AppName} and {@code app_*}. */
    public Map<String, String> labels() {
        return setup.labels();
    }

    /**
     * Returns the abilities of the client; empty when it does not negotiate them (2.0 to 2.2, Go,
     * C#, Rust).
     */
    public Optional<Map<String, Boolean>> abilities() {
        return setup.abilities();
    }

    /**
     * Queues a push.
     *
     * @return false when the connection has ended, so that nothing will be sent
     */
    public boolean offer(PushRequest push) {
        return phase != Phase.GONE && outbound.offer(push);
    }

    /**
     * Holds back pushes with these keys for a while, and keeps the latest of each: the response
     * that is sent now tells the client about the same subjects.
     */
    public void pause(Collection<String> keys, Duration pause) {
        outbound.pause(List.copyOf(keys), pause);
    }

    /** Returns whether the connection has ended, which is final. */
    public boolean isClosed() {
        return phase == Phase.GONE;
    }

    /**
     * Asks the client to reconnect to another server; it then closes this connection itself.
     *
     * @param serverIp address of that server. If it is empty, or missing in the client's own list,
     *     the client chooses one.
     */
    public void reset(String serverIp, int serverPort) {
        moveDeadlineNanos = System.nanoTime() + MOVE_MAX.toNanos();
        offer(new EnginePush(ConnectionMessages.reset(serverIp, serverPort)));
    }

    /** Returns whether the client was asked to reconnect a moment ago. */
    public boolean isMoving() {
        return System.nanoTime() - moveDeadlineNanos < 0;
    }

    /** Closes the connection, with a reason for the log. */
    public void close(String reason) {
        onLoop(() -> disconnect(reason));
    }

    @Override
    public String toString() {
        return id;
    }

    /**
     * Returns the number of bytes sent since the first call. Flow control lets them pass only as
     * fast as the client reads.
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

    OutboundQueue outbound() {
        return outbound;
    }

    InboundMessages inbound() {
        return inbound;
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

    /** Records a sign of life: a request or a response of the client. */
    void recordActivity() {
        heardAtNanos = System.nanoTime();
    }

    /**
     * Handles a valid set-up. The connection is registered before the client's next request is
     * read.
     */
    void handleSetup(Setup setup, ServerCall<Payload, Payload> stream) {
        if (phase == Phase.GONE) {
            return;
        }
        boolean first = phase == Phase.OPENED;
        this.setup = setup;
        phase = Phase.SET_UP;
        if (first && !context.callHandler(this, handler -> handler.connected(this))) {
            disconnect("it could not be registered");
            return;
        }
        outbound.attach(stream, setup.abilities().isPresent());
    }

    /**
     * Logs a message that is not sent, because the client would close its connection over its
     * length.
     */
    void logTooLong(String message) {
        int maxBytes = context.limits().sentMaxBytes();
        LoggedReason.TOO_LONG.warn(
                this, "is not sent " + message + ": clients take " + maxBytes + " bytes");
    }

    /** Handles the end of the transport, whichever side ended it. */
    void handleEnd() {
        Phase before = phase;
        if (before == Phase.GONE) {
            return;
        }
        phase = Phase.GONE;
        outbound.forget();
        inbound.releaseAll();
        if (before == Phase.SET_UP) {
            context.callHandler(this, handler -> handler.disconnected(this));
        }
    }

    /** Unregisters the client, then closes the transport. */
    void disconnect(String reason) {
        if (phase == Phase.GONE) {
            return;
        }
        LoggedReason.GIVEN_UP.warn(this, reason);
        outbound.end(reason);
        handleEnd();
        // Runs after the pending writes of the event loop, so that the client receives the reason.
        onLoop(this::cut);
    }

    /** Bypasses grpc's handler, whose own close waits for streams that never end. */
    private void cut() {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        var _ = first == null ? channel.close() : first.close();
    }

    void onLoop(Runnable task) {
        try {
            loop().execute(task);
        } catch (RejectedExecutionException _) {
            // The event loop has ended, and with it every transport.
        }
    }

    /** Writes one large message when its turn has come. */
    void writeLarge(int aboutBytes, Runnable work) {
        onLoop(() -> context.largeWrites().add(loop(), aboutBytes, work));
    }

    void after(Duration delay, Runnable task) {
        var _ = timer(delay, task);
    }

    Future<?> timer(Duration delay, Runnable task) {
        return loop().schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void checkSilence() {
        if (phase == Phase.GONE) {
            return;
        }
        Duration allowed = context.limits().timeouts().idle();
        Duration silent = Duration.ofNanos(System.nanoTime() - heardAtNanos);
        if (silent.compareTo(allowed) < 0) {
            after(allowed.minus(silent), this::checkSilence);
        } else if (phase == Phase.OPENED) {
            disconnect("no set-up and no request for " + silent.toMillis() + " ms");
        } else {
            long askedAtNanos = System.nanoTime();
            outbound.offer(new EnginePush(ConnectionMessages.DETECTION));
            after(context.limits().timeouts().detection(), () -> checkDetection(askedAtNanos));
        }
    }

    private void checkDetection(long askedAtNanos) {
        if (heardAtNanos - askedAtNanos >= 0) {
            checkSilence();
        } else if (phase != Phase.GONE) {
            Duration silent = Duration.ofNanos(System.nanoTime() - heardAtNanos);
            disconnect("silent for " + silent.toMillis() + " ms and no answer to a detection");
        }
    }

    /** Requests of the engine itself; a response to them matters only as a sign of life. */
    private record EnginePush(Payload message) implements PushRequest {
        @Override
        public String key() {
            return message.type();
        }

        @Override
        public Payload payload(String requestId) {
            return Payload.request(message.type(), requestId, message.json());
        }

        @Override
        public void acknowledged() {}

        @Override
        public void missing() {}
    }
}
