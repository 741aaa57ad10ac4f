package dev.pharos.bench.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.testkit.client.GrpcEnvelope;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** gRPC connection like that of a 2.x client. Pushes are acknowledged at once. */
public final class GrpcLoadConnection implements LoadConnection {
    /**
     * Time to wait for servers that do not acknowledge the set-up. Before a server has processed
     * it, the server pushes nothing, and registrations do not last.
     */
    private static final long SETTLE_MILLIS = 150;

    private static final List<String> ACKNOWLEDGED =
            List.of("NotifySubscriber", "ConfigChangeNotify", "ClientDetection");

    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final ManagedChannel channel;
    private final ClientCall<byte[], byte[]> stream;

    private GrpcLoadConnection(EventLoopGroup loops, InetSocketAddress address) {
        channel = GrpcCalls.channel(loops, address);
        stream = channel.newCall(GrpcEnvelope.STREAM, CallOptions.DEFAULT);
    }

    /** Connects to a port of this machine. */
    public static GrpcLoadConnection open(EventLoopGroup loops, int port, Consumer<byte[]> pushes)
            throws Exception {
        return open(loops, GrpcCalls.loopback(port), pushes);
    }

    /** Connects, and blocks until the server accepts requests; throws if it does not. */
    public static GrpcLoadConnection open(
            EventLoopGroup loops, InetSocketAddress address, Consumer<byte[]> pushes)
            throws Exception {
        GrpcLoadConnection connection = new GrpcLoadConnection(loops, address);
        try {
            connection.ask(EncodedRequests.serverCheck());
            CompletableFuture<Boolean> acknowledged = new CompletableFuture<>();
            connection.startStream(pushes, acknowledged);
            acknowledged.completeOnTimeout(false, SETTLE_MILLIS, TimeUnit.MILLISECONDS).get();
            return connection;
        } catch (Exception e) {
            connection.close();
            throw e;
        }
    }

    private void startStream(Consumer<byte[]> pushes, CompletableFuture<Boolean> acknowledged) {
        stream.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(byte[] message) {
                        stream.request(1);
                        if (ResponseBytes.isType(message, "SetupAckRequest")) {
                            acknowledged.complete(true);
                        }
                        for (String subject : ACKNOWLEDGED) {
                            if (ResponseBytes.isType(message, subject + "Request")) {
                                String id = ResponseBytes.quotedAfter(message, "\"requestId\":\"");
                                stream.sendMessage(EncodedRequests.acknowledgement(subject, id));
                            }
                        }
                        pushes.accept(message);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        ended.complete(null);
                    }
                },
                new Metadata());
        stream.request(2);
        stream.sendMessage(EncodedRequests.setup());
    }

    @Override
    public void send(byte[] request, Reply reply) {
        GrpcCalls.send(channel, GrpcEnvelope.UNARY, request, reply);
    }

    /** Sends a request and waits for its answer; throws unless that reports success. */
    public byte[] require(byte[] request) throws Exception {
        byte[] answer = ask(request);
        if (!ResponseBytes.contains(answer, EncodedRequests.SUCCESS)) {
            throw new IOException(new String(answer, UTF_8));
        }
        return answer;
    }

    /** Returns a stage that completes when the server has ended the connection. */
    public CompletionStage<Void> ended() {
        return ended;
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
