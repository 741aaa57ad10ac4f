package dev.pharos.server.api.grpc;

import dev.pharos.core.contact.ConnectionEnd;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.net.EventLoops;
import dev.pharos.server.api.net.LargeWrites;
import dev.pharos.server.api.net.TcpListener;
import dev.pharos.server.spi.BufferBudget;
import dev.pharos.server.tls.TlsPort;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The gRPC server. It creates a {@link GrpcConnection} for each HTTP/2 connection. */
public final class GrpcServer implements AutoCloseable {

    private static final int CONNECTIONS_HEAP_SHARE = 3;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    /**
     * The timeout for each of the two steps of a shutdown: sending the last responses, and waiting
     * for the clients to disconnect.
     */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    /**
     * The address and the event loops of the server.
     *
     * @param loops the event loops, which this server does not shut down
     * @param tls the TLS support of the port, or empty to serve only plain text
     */
    public record Sockets(InetSocketAddress address, EventLoops loops, Optional<TlsPort> tls) {}

    /**
     * A listener that is told about every answered unary request, for the metrics. It runs on event
     * loops, so it must not block.
     */
    @FunctionalInterface
    public interface CallListener {
        /**
         * Records an answered request.
         *
         * @param type the request type, or {@code UNKNOWN} if this node does not support the type
         * @param errorCode the error code, or 0 on success
         * @param nanos the time from the first byte of the request until the response was queued
         */
        void answered(String type, int errorCode, long nanos);
    }

    /** State and settings that all connections of a server share. */
    record GrpcContext(
            GrpcLimits limits,
            PayloadHandler handler,
            Set<String> types,
            CallListener callListener,
            AtomicBoolean ready,
            AtomicInteger activeCalls,
            BufferBudget requests,
            BufferBudget connections,
            UnreadBytes unreadBytes,
            LargeWrites largeWrites) {
        /**
         * Calls the {@link PayloadHandler}. If the handler throws, logs the exception and returns
         * false.
         */
        boolean callHandler(GrpcConnection about, Consumer<PayloadHandler> what) {
            try {
                what.accept(handler);
                return true;
            } catch (RuntimeException e) {
                LoggedReason.DIALECT_FAILED.error(about, e);
                return false;
            }
        }
    }

    private final GrpcContext context;
    private final LongSupplier millis;
    private final Sockets sockets;
    private final Map<GrpcConnection, Http2Transport> connections = new ConcurrentHashMap<>();
    private @Nullable TcpListener listener;

    /**
     * Creates a server that does not listen yet.
     *
     * @param millis the wall clock, which is used for connection ids
     */
    public GrpcServer(
            Sockets sockets,
            GrpcLimits limits,
            PayloadHandler handler,
            CallListener calls,
            LongSupplier millis) {
        this.context =
                new GrpcContext(
                        limits,
                        handler,
                        Set.copyOf(handler.types()),
                        calls,
                        new AtomicBoolean(),
                        new AtomicInteger(),
                        new BufferBudget(
                                "grpc-requests",
                                new Phrase("gRPC requests"),
                                "pharos.grpc.inbound-max",
                                limits.inbound().inboundMaxBytes()),
                        BufferBudget.ofHeap(
                                "grpc-connections",
                                new Phrase("gRPC connections"),
                                CONNECTIONS_HEAP_SHARE),
                        new UnreadBytes(limits.outbound().unreadMaxBytes()),
                        new LargeWrites());
        this.millis = millis;
        this.sockets = sockets;
    }

    /**
     * Starts to listen. Until {@link #ready} is called, every request gets the error "server is
     * starting".
     */
    public void start() throws IOException {
        listener = TcpListener.bind(sockets.loops(), sockets.address(), "", this::accept);
    }

    /** Starts to serve requests. */
    public void ready() {
        context.ready().set(true);
    }

    /** Returns the number of connected clients. */
    public int connections() {
        return (int) connections.values().stream().filter(Http2Transport::isEstablished).count();
    }

    /**
     * Closes connections that hold about this many bytes, and returns the bytes that they held. It
     * closes the newest connections first, so clients that keep reconnecting do not displace other
     * clients. A connection that uses the reserve stays open.
     */
    public long evict(long bytes) {
        List<GrpcConnection> candidates = new ArrayList<>(connections.keySet());
        // An id begins with the time at which the client connected.
        candidates.sort(Comparator.comparing(GrpcConnection::id));
        long freed = 0;
        while (freed < bytes && !candidates.isEmpty()) {
            GrpcConnection newest = candidates.removeLast();
            long held = newest.lasting().bytesOutsideReserve();
            if (held > 0) {
                newest.close(
                        "this node is overloaded: data and connections together fill the heap",
                        ConnectionEnd.REPLACED);
                freed += held;
            }
        }
        return freed;
    }

    public BufferBudget connectionBudget() {
        return context.connections();
    }

    public BufferBudget requestBudget() {
        return context.requests();
    }

    /** Returns the total size of the responses and pushes that clients have not read yet. */
    public long unreadBytes() {
        return context.unreadBytes().used();
    }

    /** Makes large messages also wait while the heap has no free bytes. */
    public void limitUnreadTo(LongSupplier freeBytes) {
        context.unreadBytes().limitTo(freeBytes);
    }

    /** Returns the limit above which large messages wait until clients have read others. */
    public long unreadMaxBytes() {
        return context.limits().outbound().unreadMaxBytes();
    }

    /** Returns the port that the server listens on. */
    public int port() {
        return Objects.requireNonNull(listener).port();
    }

    /**
     * Stops listening, and waits for the requests in progress. Then notifies the clients of the
     * shutdown and closes their connections. The payload handler is notified of each closed
     * connection. May block for several seconds.
     */
    @Override
    public void close() {
        if (listener != null) {
            listener.close();
        }
        connections.forEach((client, transport) -> client.onLoop(transport::announceShutdown));
        await(this::hasAnsweredAll, CLOSE_TIMEOUT);
        connections.forEach(
                (client, transport) ->
                        client.onLoop(
                                () -> {
                                    client.outbound().end("this node is shutting down");
                                    transport.shutDown();
                                }));
        await(connections::isEmpty, CLOSE_TIMEOUT);
        context.ready().set(false);
        connections.keySet().forEach(client -> client.onLoop(client::cut));
        await(connections::isEmpty, Duration.ofSeconds(5));
    }

    private boolean hasAnsweredAll() {
        return connections.values().stream().noneMatch(Http2Transport::expectsCalls)
                && context.activeCalls().get() == 0;
    }

    private static void await(BooleanSupplier condition, Duration timeout) {
        long until = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean() && System.nanoTime() - until < 0) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    /** Serves a new connection. */
    void accept(Channel channel) {
        // Treats a half-close as a disconnect, which removes the client's instances.
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, false);
        InetSocketAddress remote = (InetSocketAddress) channel.remoteAddress();
        String id =
                ClientId.connectionId(
                        millis.getAsLong(), remote.getAddress().getHostAddress(), remote.getPort());
        GrpcConnection client = new GrpcConnection(id, remote, channel, context);
        if (!client.lasting().resize(GrpcConnection.BYTES)) {
            var _ = client.overloaded(client.lasting());
            var _ = channel.close();
            return;
        }
        Http2Transport transport = Http2Transport.of(client);
        connections.put(client, transport);
        Runnable end =
                () -> {
                    client.handleEnd();
                    connections.remove(client);
                };
        var _ = channel.closeFuture().addListener(_ -> client.onLoop(end));
        sockets.tls().ifPresent(tls -> tls.accept(channel));
        channel.pipeline().addLast(transport);
    }
}
