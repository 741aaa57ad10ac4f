package dev.pharos.bench.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.channel.EventLoopGroup;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** gRPC connection like that of a 2.x client. Pushes are acknowledged at once. */
public final class GrpcLoadConnection implements LoadConnection {
    /**
     * Time to wait for servers that do not acknowledge the set-up. Before a server has processed
     * it, the server pushes nothing, and registrations do not last.
     */
    private static final long SETTLE_MILLIS = 150;

    private static final List<String> ACKNOWLEDGED =
            List.of("NotifySubscriber", "ConfigChangeNotify", "ClientDetection");

    private static final Http2Headers UNARY = GrpcChannel.method("Request/request");
    private static final Http2Headers STREAM =
            GrpcChannel.method("BiRequestStream/requestBiStream");

    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final CompletableFuture<Boolean> acknowledged = new CompletableFuture<>();
    private final Consumer<byte[]> pushes;
    private final GrpcChannel channel;
    private final GrpcChannel.Call stream;

    private GrpcLoadConnection(
            EventLoopGroup loops, InetSocketAddress address, Consumer<byte[]> pushes) {
        this.pushes = pushes;
        this.channel = new GrpcChannel(loops, address);
        this.stream = channel.new Call(this::pushed, (_, _) -> ended.complete(null));
    }

    /** Connects to a port of this machine. */
    public static GrpcLoadConnection open(EventLoopGroup loops, int port, Consumer<byte[]> pushes)
            throws Exception {
        return open(loops, GrpcChannel.loopback(port), pushes);
    }

    /** Connects, and blocks until the server accepts requests; throws if it does not. */
    public static GrpcLoadConnection open(
            EventLoopGroup loops, InetSocketAddress address, Consumer<byte[]> pushes)
            throws Exception {
        GrpcLoadConnection connection = new GrpcLoadConnection(loops, address, pushes);
        try {
            connection.ask(EncodedRequests.serverCheck());
            connection.channel.openStream(STREAM, EncodedRequests.setup(), connection.stream);
            connection
                    .acknowledged
                    .completeOnTimeout(false, SETTLE_MILLIS, TimeUnit.MILLISECONDS)
                    .get();
            return connection;
        } catch (Exception e) {
            connection.close();
            throw e;
        }
    }

    private void pushed(byte[] message) {
        if (!acknowledged.isDone() && ResponseBytes.isType(message, "SetupAckRequest")) {
            acknowledged.complete(true);
        }
        for (String subject : ACKNOWLEDGED) {
            if (ResponseBytes.isType(message, subject)) {
                String id = ResponseBytes.quotedAfter(message, "\"requestId\":\"");
                stream.answer(EncodedRequests.acknowledgement(subject, id));
            }
        }
        pushes.accept(message);
    }

    @Override
    public void send(byte[] request, Reply reply) {
        channel.send(UNARY, request, reply);
    }

    /** Sends a request and waits for its answer; throws unless that reports success. */
    public byte[] require(byte[] request) throws Exception {
        byte[] answer = ask(request);
        if (!ResponseBytes.contains(answer, EncodedRequests.SUCCESS)) {
            throw new IOException(new String(answer, UTF_8));
        }
        return answer;
    }

    /**
     * Cuts compressed pushes short from now on. The driver shares its cores with the server, so it
     * inflates a long push only after the measurement, with {@link #wholePush}.
     */
    public void skimPushes() {
        stream.isSkimming = true;
    }

    /** Returns the whole of the push that is being handled. */
    public Supplier<byte[]> wholePush() {
        return stream.whole();
    }

    /** Returns a stage that completes when the server has ended the connection. */
    public CompletionStage<Void> ended() {
        return ended;
    }

    @Override
    public void close() {
        channel.close();
    }
}
