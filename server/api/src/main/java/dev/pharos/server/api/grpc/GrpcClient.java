package dev.pharos.server.api.grpc;

import dev.pharos.core.model.ForeignText;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.net.EventLoops;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.StageFailures;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A connection to the gRPC port of another server. It answers the server's pushes, and never
 * reconnects. Thread-safe.
 */
public final class GrpcClient implements AutoCloseable {
    /**
     * The largest response that a node takes from another server. It is a small part of the heap,
     * because a response is copied several times until it is parsed.
     */
    public static final int RESPONSE_MAX_BYTES =
            Math.clamp(Runtime.getRuntime().maxMemory() / 12, 11 << 20, 64 << 20);

    /**
     * The logger of grpc-java, which would repeat our error messages with stack traces. This field
     * keeps the logger and its level from being garbage collected.
     */
    private static final Logger GRPC_LOG = Logger.getLogger("io.grpc.netty");

    private static final PayloadMarshaller MARSHALLER = new PayloadMarshaller();
    private static final MethodDescriptor<Payload, Payload> REQUEST =
            method(MethodType.UNARY, "Request", "request");
    private static final MethodDescriptor<Payload, Payload> STREAM =
            method(MethodType.BIDI_STREAMING, "BiRequestStream", "requestBiStream");

    private final ManagedChannel channel;
    private @Nullable ClientCall<Payload, Payload> stream;

    /** Creates a client without TLS, which connects with its first call. */
    public GrpcClient(EventLoops loops, InetSocketAddress address) {
        this.channel = builder(loops, address).usePlaintext().build();
    }

    /**
     * Creates a client with TLS, which connects with its first call.
     *
     * @param trusted the trusted certificates, or an empty list for the JDK's certificate
     *     authorities
     */
    public GrpcClient(EventLoops loops, InetSocketAddress address, List<X509Certificate> trusted)
            throws IOException {
        NettyChannelBuilder builder = builder(loops, address);
        if (!trusted.isEmpty()) {
            builder.sslContext(GrpcSslContexts.forClient().trustManager(trusted).build());
        }
        this.channel = builder.build();
    }

    private static NettyChannelBuilder builder(EventLoops loops, InetSocketAddress address) {
        GRPC_LOG.setLevel(Level.SEVERE);
        return NettyChannelBuilder.forAddress(address)
                .eventLoopGroup(loops.group())
                .channelType(NioSocketChannel.class)
                .directExecutor()
                .disableRetry()
                .proxyDetector(_ -> null)
                .maxInboundMessageSize(RESPONSE_MAX_BYTES);
    }

    /** Sends a request, and blocks until the response arrives. */
    public Payload call(Payload request, Duration timeout) throws IOException {
        CompletableFuture<Payload> response = new CompletableFuture<>();
        ClientCall<Payload, Payload> call =
                channel.newCall(REQUEST, CallOptions.DEFAULT.withDeadlineAfter(timeout));
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(Payload message) {
                        response.complete(message);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        if (!response.isDone()) {
                            response.completeExceptionally(new PhrasedException(describe(status)));
                        }
                    }
                },
                new Metadata());
        call.request(1);
        call.sendMessage(request);
        call.halfClose();
        try {
            return response.join();
        } catch (CompletionException e) {
            throw new PhrasedException(Phrase.messageOf(StageFailures.cause(e)), e);
        }
    }

    /**
     * Opens the push stream, and sends its first message. The two callbacks run on an event loop,
     * so they must not block.
     */
    public synchronized void openStream(
            Payload setup, Consumer<Payload> pushed, Consumer<Phrase> closed) {
        ClientCall<Payload, Payload> call = channel.newCall(STREAM, CallOptions.DEFAULT);
        stream = call;
        call.start(
                new ClientCall.Listener<>() {
                    private boolean awaitsReady;

                    @Override
                    public void onMessage(Payload message) {
                        pushed.accept(message);
                        awaitsReady = true;
                        onReady();
                    }

                    // Takes the next push only while the server reads the answers.
                    @Override
                    public void onReady() {
                        if (awaitsReady && call.isReady()) {
                            awaitsReady = false;
                            call.request(1);
                        }
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        closed.accept(describe(status));
                    }
                },
                new Metadata());
        call.request(1);
        call.sendMessage(setup);
    }

    /** Sends the answer to a push. */
    public synchronized void answer(Payload response) {
        Objects.requireNonNull(stream).sendMessage(response);
    }

    private static Phrase describe(Status status) {
        if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
            return new Phrase("the server has not answered in time");
        }
        Throwable cause = status.getCause();
        String reason = cause == null ? status.getDescription() : cause.getMessage();
        return reason == null
                ? new Phrase("the server has closed the connection")
                : ForeignText.of(reason);
    }

    @Override
    public void close() {
        channel.shutdownNow();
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
