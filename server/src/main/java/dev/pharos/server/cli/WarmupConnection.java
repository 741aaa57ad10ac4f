package dev.pharos.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.server.api.grpc.GrpcServer;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.json.Json;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Connection of {@link CacheWarmup} over gRPC, which acknowledges pushes as a client of 2.x does.
 */
final class WarmupConnection implements AutoCloseable {
    private static final int GRPC_PORT_OFFSET = 1000;
    private static final long TIMEOUT_SECONDS = 30;

    private final ManagedChannel channel;

    /**
     * Connects to the node with this HTTP port on loopback, and waits until it has accepted the
     * set-up.
     */
    WarmupConnection(int httpPort) {
        channel =
                NettyChannelBuilder.forAddress(
                                new InetSocketAddress(
                                        InetAddress.getLoopbackAddress(),
                                        httpPort + GRPC_PORT_OFFSET))
                        .usePlaintext()
                        .directExecutor()
                        .build();
        ask("ServerCheckRequest", "");
        ClientCall<Payload, Payload> stream =
                channel.newCall(GrpcServer.STREAM, CallOptions.DEFAULT);
        CompletableFuture<Payload> setUp = new CompletableFuture<>();
        stream.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(Payload push) {
                        if (!setUp.complete(push)) {
                            String id = Json.parse(push.json()).text("requestId", "");
                            stream.sendMessage(
                                    payload(
                                            push.type().replace("Request", "Response"),
                                            ",'resultCode':200,'requestId':'" + id + "'"));
                        }
                    }
                },
                new Metadata());
        stream.request(Integer.MAX_VALUE);
        stream.sendMessage(
                payload(
                        "ConnectionSetupRequest",
                        ",'clientVersion':'Nacos-Java-Client:v2.5.1','abilityTable':{}"
                                + ",'labels':{'source':'sdk'}"));
        setUp.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }

    /**
     * Sends a request, and returns whether it has succeeded.
     *
     * @param members JSON members, each after a comma, with single quotes for double ones
     */
    boolean ask(String type, String members) {
        CompletableFuture<Boolean> succeeded = new CompletableFuture<>();
        ClientCall<Payload, Payload> call =
                channel.newCall(GrpcServer.REQUEST, CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(Payload answer) {
                        succeeded.complete(
                                new String(answer.json(), UTF_8).contains("\"resultCode\":200"));
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        succeeded.complete(false);
                    }
                },
                new Metadata());
        call.request(1);
        call.sendMessage(payload(type, members));
        call.halfClose();
        return succeeded.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }

    private static Payload payload(String type, String members) {
        return Payload.of(
                type, ("{'headers':{}" + members + "}").replace('\'', '"').getBytes(UTF_8));
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
