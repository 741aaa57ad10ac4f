package dev.pharos.server.api.grpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * Minimal gRPC client for tests: one connection and one stream, without any logic of an SDK.
 *
 * <p>Thread: one test thread; threads of the channel queue what arrives.
 */
public final class RpcProbe implements AutoCloseable {
    /** Timeout, longer than any step takes on a busy machine. */
    public static final long TIMEOUT_SECONDS = 60;

    private static final int WINDOW_BYTES = 65_535;
    private static final MethodDescriptor<byte[], Payload> REQUEST =
            method(MethodType.UNARY, "Request/request");
    private static final MethodDescriptor<byte[], Payload> STREAM =
            method(MethodType.BIDI_STREAMING, "BiRequestStream/requestBiStream");

    private final ManagedChannel channel;
    private final BlockingQueue<Payload> received = new LinkedBlockingQueue<>();
    private CompletableFuture<Status> streamEnd = new CompletableFuture<>();
    private @Nullable ClientCall<byte[], Payload> stream;
    private volatile boolean reading = true;

    private RpcProbe(ManagedChannel channel) {
        this.channel = channel;
    }

    /** Creates a client of a server on this machine; it connects with its first call. */
    public static RpcProbe to(int port) {
        return new RpcProbe(
                NettyChannelBuilder.forAddress("127.0.0.1", port)
                        .usePlaintext()
                        .flowControlWindow(WINDOW_BYTES)
                        .maxInboundMessageSize(64 << 20)
                        .build());
    }

    /** Creates a client whose calls have a header, as a proxy adds it. */
    public static RpcProbe behindProxy(int port, String header, String value) {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of(header, Metadata.ASCII_STRING_MARSHALLER), value);
        ClientInterceptor adding =
                new ClientInterceptor() {
                    @Override
                    public <Q, A> ClientCall<Q, A> interceptCall(
                            MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
                        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
                            @Override
                            public void start(Listener<A> listener, Metadata own) {
                                own.merge(headers);
                                super.start(listener, own);
                            }
                        };
                    }
                };
        return new RpcProbe(
                NettyChannelBuilder.forAddress("127.0.0.1", port)
                        .usePlaintext()
                        .intercept(adding)
                        .build());
    }

    /** Returns a payload with only this type and JSON. */
    public static Payload payload(String type, String json) {
        return Payload.of(type, json.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the bytes of a payload on the wire. */
    public static byte[] bytes(Payload payload) {
        try (InputStream stream = new PayloadMarshaller().stream(payload)) {
            return stream.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the JSON of a payload as text. */
    public static String json(Payload payload) {
        return new String(payload.json(), StandardCharsets.UTF_8);
    }

    /** Sends a request and waits for the response. */
    public Payload ask(String type, String json) {
        return await(askLater(bytes(payload(type, json))));
    }

    /** Sends any bytes as a request; a status other than OK fails the future. */
    public CompletableFuture<Payload> askLater(byte[] bytes) {
        return ask(bytes, 2);
    }

    /** Sends a request and does not read the response; only a refusal completes the future. */
    public CompletableFuture<Payload> askWithoutReading(byte[] bytes) {
        return ask(bytes, 0);
    }

    /** Sends a compressed request. */
    public CompletableFuture<Payload> askZipped(byte[] bytes) {
        return ask(CallOptions.DEFAULT.withCompression("gzip"), 2, bytes);
    }

    private CompletableFuture<Payload> ask(byte[] bytes, int wanted) {
        return ask(CallOptions.DEFAULT, wanted, bytes);
    }

    private CompletableFuture<Payload> ask(CallOptions options, int wanted, byte[] message) {
        ClientCall<byte[], Payload> call = channel.newCall(REQUEST, options);
        CompletableFuture<Payload> answer = new CompletableFuture<>();
        call.start(
                new ClientCall.Listener<>() {
                    private @Nullable Payload last;

                    @Override
                    public void onMessage(Payload message) {
                        last = message;
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        if (status.isOk() && last != null) {
                            answer.complete(last);
                        } else {
                            answer.completeExceptionally(status.asRuntimeException());
                        }
                    }
                },
                new Metadata());
        if (wanted > 0) {
            call.request(wanted);
        }
        call.sendMessage(message);
        call.halfClose();
        return answer;
    }

    /** Opens the stream; a second one replaces the first in this client. */
    public RpcProbe openStream() {
        ClientCall<byte[], Payload> opened = channel.newCall(STREAM, CallOptions.DEFAULT);
        CompletableFuture<Status> end = new CompletableFuture<>();
        streamEnd = end;
        opened.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(Payload message) {
                        received.add(message);
                        if (reading) {
                            opened.request(1);
                        }
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        end.complete(status);
                    }
                },
                new Metadata());
        opened.request(1);
        stream = opened;
        return this;
    }

    /**
     * Opens the stream, sends a set-up with this body, and waits until the server has handled it.
     */
    public RpcProbe setUp(String json) {
        return setUp(json, "");
    }

    /** Like {@link #setUp(String)}, with the address that the client reports. */
    public RpcProbe setUp(String json, String ip) {
        byte[] body = json.getBytes(StandardCharsets.UTF_8);
        openStream().sendBytes(bytes(new Payload("ConnectionSetupRequest", Map.of(), ip, body)));
        Awaitility.await()
                .until(
                        () -> ask("HealthCheckRequest", "{}").type(),
                        seen -> seen.equals("HealthCheckResponse"));
        return this;
    }

    /** Sends a message on the stream. */
    public void send(String type, String json) {
        sendBytes(bytes(payload(type, json)));
    }

    /** Sends any bytes as a message on the stream. */
    public void sendBytes(byte[] bytes) {
        stream().sendMessage(bytes);
    }

    /** Acknowledges a push. */
    public void acknowledge(Payload push) {
        send(
                push.type().replace("Request", "Response"),
                "{\"resultCode\":200,\"errorCode\":0,\"requestId\":\"" + requestId(push) + "\"}");
    }

    /** Returns the request id of a push. */
    public static String requestId(Payload push) {
        String json = json(push);
        String mark = "\"requestId\":\"";
        int from = json.indexOf(mark) + mark.length();
        return json.substring(from, json.indexOf('"', from));
    }

    /** Half-closes the stream. */
    public void halfClose() {
        stream().halfClose();
    }

    /** Resets the stream, like a client that is no longer interested. */
    public void cancelStream() {
        stream().cancel("cancelled by the test", null);
    }

    /** Stops reading the stream after the next message. */
    public void stopReading() {
        reading = false;
    }

    /** Continues to read the stream. */
    public void resumeReading() {
        reading = true;
        stream().request(1);
    }

    /**
     * Returns the next message of the stream. Fails: when it has no headers, which Rust clients
     * need.
     */
    public Payload next() {
        try {
            Payload next = received.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (next == null) {
                throw new AssertionError("nothing arrived on the stream");
            }
            if (!json(next).startsWith("{\"headers\":{}")) {
                throw new AssertionError("no headers in " + next.type() + " " + json(next));
            }
            return next;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns the messages of the stream that have arrived and were not taken. */
    public BlockingQueue<Payload> received() {
        return received;
    }

    /** Completes with the status of the stream when it has ended. */
    public CompletableFuture<Status> streamEnd() {
        return streamEnd;
    }

    /** Waits for a future of this client. */
    public static <T> T await(CompletableFuture<T> future) {
        try {
            return future.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new AssertionError(e);
        } catch (InterruptedException | TimeoutException e) {
            throw new AssertionError(e);
        }
    }

    /** Closes the connection. */
    @Override
    public void close() {
        channel.shutdownNow();
    }

    private ClientCall<byte[], Payload> stream() {
        ClientCall<byte[], Payload> opened = stream;
        if (opened == null) {
            throw new IllegalStateException("open the stream first");
        }
        return opened;
    }

    private static MethodDescriptor<byte[], Payload> method(MethodType type, String name) {
        return MethodDescriptor.<byte[], Payload>newBuilder()
                .setType(type)
                .setFullMethodName(name)
                .setRequestMarshaller(new RawMarshaller())
                .setResponseMarshaller(new PayloadMarshaller())
                .build();
    }

    private static final class RawMarshaller implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] bytes) {
            return new ByteArrayInputStream(bytes);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
