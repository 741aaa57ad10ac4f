package dev.pharos.server.api.grpc;

import dev.pharos.server.api.net.LargeWrites;
import dev.pharos.server.tls.TlsPort;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** The gRPC server. It creates a {@link GrpcConnection} for each HTTP/2 connection. */
public final class GrpcServer implements AutoCloseable {
    private static final Attributes.Key<GrpcConnection> CONNECTION =
            Attributes.Key.create("pharos-connection");
    private static final int RESETS_WINDOW_SECONDS = 10;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    /**
     * The timeout for each of the two steps of a shutdown: sending the last responses, and waiting
     * for the clients to disconnect.
     */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    /**
     * The size of the flow control window. It is fixed, because an adaptive window would let a
     * client make the server buffer more data.
     */
    private static final int WINDOW_BYTES = 1 << 20;

    /**
     * The logger of the gRPC library. By default it logs every client error with a stack trace, so
     * the constructor of this class raises its level. This field keeps the logger from being
     * garbage collected, which would reset the level.
     */
    private static final Logger GRPC_LOG = Logger.getLogger("io.grpc.netty");

    private static final PayloadMarshaller MARSHALLER = new PayloadMarshaller();
    static final MethodDescriptor<Payload, Payload> REQUEST =
            method(MethodType.UNARY, "Request", "request");
    static final MethodDescriptor<Payload, Payload> STREAM =
            method(MethodType.BIDI_STREAMING, "BiRequestStream", "requestBiStream");

    /**
     * The address and the event loops of the server.
     *
     * @param loops the event loops, which this server does not shut down
     * @param tls the TLS support of the port, or empty to serve only plain text
     */
    public record Sockets(
            InetSocketAddress address,
            EventLoopGroup loops,
            ChannelFactory<? extends ServerChannel> channels,
            Optional<TlsPort> tls) {
        /** Creates the settings for a port without TLS. */
        public Sockets(
                InetSocketAddress address,
                EventLoopGroup loops,
                ChannelFactory<? extends ServerChannel> channels) {
            this(address, loops, channels, Optional.empty());
        }
    }

    /**
     * A listener that is told about every answered unary request, for the metrics. It runs on event
     * loops, so it must not block.
     */
    @FunctionalInterface
    public interface CallListener {
        /** Ignores all requests. */
        CallListener NONE = (_, _, _) -> {};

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
            AtomicLong arrivingBytes,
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
    private final Map<SocketAddress, Channel> accepted = new ConcurrentHashMap<>();
    private final Set<GrpcConnection> connections = ConcurrentHashMap.newKeySet();
    private final Server server;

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
        GRPC_LOG.setLevel(Level.SEVERE);
        this.context =
                new GrpcContext(
                        limits,
                        handler,
                        Set.copyOf(handler.types()),
                        calls,
                        new AtomicBoolean(),
                        new AtomicInteger(),
                        new AtomicLong(),
                        new UnreadBytes(limits.outbound().unreadMaxBytes()),
                        new LargeWrites());
        this.millis = millis;
        this.server = build(sockets, limits.inbound());
    }

    /**
     * Starts to listen. Until {@link #ready} is called, every request gets the error "server is
     * starting".
     */
    public void start() throws IOException {
        server.start();
    }

    /** Starts to serve requests. */
    public void ready() {
        context.ready().set(true);
    }

    /** Returns the number of connected clients. */
    public int connections() {
        return connections.size();
    }

    /** Returns the port that the server listens on. */
    public int port() {
        return server.getPort();
    }

    /**
     * Stops listening, and waits for the requests in progress. Then notifies the clients of the
     * shutdown and closes their connections. The payload handler is notified of each closed
     * connection. May block for several seconds.
     */
    @Override
    public void close() {
        server.shutdown();
        try {
            awaitAnswers();
            connections.forEach(
                    each -> each.onLoop(() -> each.outbound().end("this node is shutting down")));
            if (!server.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                context.ready().set(false);
                server.shutdownNow();
                server.awaitTermination(5, TimeUnit.SECONDS);
            }
        } catch (InterruptedException _) {
            server.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }

    private void awaitAnswers() {
        long until = System.nanoTime() + CLOSE_TIMEOUT.toNanos();
        while (context.activeCalls().get() > 0 && System.nanoTime() - until < 0) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    private Server build(Sockets sockets, GrpcLimits.InboundLimits intake) {
        return NettyServerBuilder.forAddress(sockets.address())
                .channelFactory(() -> watched(sockets.channels().newChannel(), sockets.tls()))
                .bossEventLoopGroup(sockets.loops())
                .workerEventLoopGroup(sockets.loops())
                .directExecutor()
                .handshakeTimeout(
                        context.limits().timeouts().setup().toMillis(), TimeUnit.MILLISECONDS)
                .maxInboundMessageSize(intake.messageMaxBytes())
                .maxConcurrentCallsPerConnection(intake.callsMax())
                .maxRstFramesPerWindow(intake.resetsMax(), RESETS_WINDOW_SECONDS)
                .permitKeepAliveTime(intake.pingEveryMin().toMillis(), TimeUnit.MILLISECONDS)
                .permitKeepAliveWithoutCalls(true)
                .flowControlWindow(WINDOW_BYTES)
                .addStreamTracerFactory(InboundMessages.Inbound.FACTORY)
                .addTransportFilter(new Transports())
                .addService(service(REQUEST, this::request))
                .addService(service(STREAM, this::stream))
                .build();
    }

    private ServerCall.Listener<Payload> request(
            ServerCall<Payload, Payload> call, Metadata headers) {
        return new UnaryCall(call, connection(call));
    }

    private ServerCall.Listener<Payload> stream(
            ServerCall<Payload, Payload> call, Metadata headers) {
        GrpcConnection connection = connection(call);
        if (context.ready().get()) {
            return new PushStream(call, connection);
        }
        call.close(Status.OK, new Metadata());
        connection.close("the client opened a stream while the server was still starting");
        return new ServerCall.Listener<>() {};
    }

    private static GrpcConnection connection(ServerCall<?, ?> call) {
        return Objects.requireNonNull(call.getAttributes().get(CONNECTION));
    }

    /**
     * Adds a handler that records each accepted channel and sets up its TLS. The gRPC library does
     * not expose accepted channels, so they are intercepted on the listening channel.
     */
    private ServerChannel watched(ServerChannel listening, Optional<TlsPort> tls) {
        listening
                .pipeline()
                .addFirst(
                        new ChannelInboundHandlerAdapter() {
                            @Override
                            public void channelRead(ChannelHandlerContext context, Object child) {
                                if (child instanceof Channel channel) {
                                    remember(channel);
                                    if (tls.isPresent()) {
                                        tls.get().accept(channel);
                                    }
                                }
                                context.fireChannelRead(child);
                            }
                        });
        return listening;
    }

    private void remember(Channel channel) {
        SocketAddress remote = channel.remoteAddress();
        if (remote != null) {
            accepted.put(remote, channel);
            channel.closeFuture().addListener(_ -> accepted.remove(remote, channel));
        }
    }

    private final class Transports extends ServerTransportFilter {
        @Override
        public Attributes transportReady(Attributes attributes) {
            if (!(attributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)
                    instanceof InetSocketAddress remote)) {
                throw new IllegalStateException("the transport has no remote address");
            }
            Channel channel = accepted.remove(remote);
            if (channel == null) {
                throw new IllegalStateException("no accepted channel is known for " + remote);
            }
            String id = millis.getAsLong() + "_" + address(remote) + "_" + remote.getPort();
            GrpcConnection connection = new GrpcConnection(id, remote, channel, context);
            connections.add(connection);
            connection.opened();
            return attributes.toBuilder().set(CONNECTION, connection).build();
        }

        @Override
        public void transportTerminated(@Nullable Attributes attributes) {
            // The attributes are null if the connection ended before transportReady was called.
            GrpcConnection connection = attributes == null ? null : attributes.get(CONNECTION);
            if (connection != null) {
                connections.remove(connection);
                connection.onLoop(connection::handleEnd);
            }
        }
    }

    private static String address(InetSocketAddress remote) {
        return remote.getAddress().getHostAddress();
    }

    private static ServerServiceDefinition service(
            MethodDescriptor<Payload, Payload> method, ServerCallHandler<Payload, Payload> calls) {
        String name = Objects.requireNonNull(method.getServiceName());
        return ServerServiceDefinition.builder(name).addMethod(method, calls).build();
    }

    private static MethodDescriptor<Payload, Payload> method(
            MethodType type, String service, String method) {
        return MethodDescriptor.<Payload, Payload>newBuilder()
                .setType(type)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(service, method))
                .setRequestMarshaller(MARSHALLER)
                .setResponseMarshaller(MARSHALLER)
                .build();
    }
}
