package dev.pharos.testkit.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.testkit.cluster.TestCertificate;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Minimal gRPC client for tests, with one connection. Requests and responses are JSON text, and
 * pushes are acknowledged unless {@link #acknowledges} is switched off.
 *
 * <p>Thread: any.
 */
public final class GrpcTestClient implements AutoCloseable {
    private static final int TIMEOUT_SECONDS = 60;
    private static final int ATTEMPTS = 5;
    private static final Pattern REQUEST_ID = Pattern.compile("\"requestId\":\"([^\"]*)\"");
    private static final Pattern PUSHED_TYPE = Pattern.compile("[A-Za-z]+Request");

    private final ManagedChannel channel;
    private final String ip;
    private final ClientCall<byte[], byte[]> stream;
    private final List<String> pushed = new CopyOnWriteArrayList<>();
    private final CompletableFuture<String> end = new CompletableFuture<>();
    private volatile boolean acknowledges = true;
    private volatile Map<String, String> headers = Map.of();
    private volatile UnaryOperator<String> furtherFields = _ -> "";

    private GrpcTestClient(NettyChannelBuilder server, String ip) {
        this.ip = ip;
        this.channel = server.disableRetry().build();
        this.stream = channel.newCall(GrpcEnvelope.STREAM, CallOptions.DEFAULT);
    }

    /**
     * Connects a client and waits until the server has registered it.
     *
     * @param port of gRPC
     * @param ip address that the client reports
     */
    public static GrpcTestClient open(int port, String ip) {
        return open("127.0.0.1", port, ip);
    }

    /** Does the same with a server at another loopback address. */
    public static GrpcTestClient open(String server, int port, String ip) {
        return open(NettyChannelBuilder.forAddress(server, port).usePlaintext(), ip);
    }

    /** Connects a client for configurations, which says that it is this SDK. */
    public static GrpcTestClient openAs(String clientVersion, int port, String ip) {
        return open(
                NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext(),
                ip,
                "{\"clientVersion\":\"%s\",\"labels\":{\"module\":\"config\"}}"
                        .formatted(clientVersion));
    }

    /** Connects a client for locks, in one attempt. Fails: {@code CompletionException}. */
    public static GrpcTestClient openForLocks(String server, int port) {
        GrpcTestClient client =
                new GrpcTestClient(
                        NettyChannelBuilder.forAddress(server, port).usePlaintext(), "127.0.0.1");
        try {
            client.setUp("{\"labels\":{\"module\":\"lock\"}}");
            return client;
        } catch (RuntimeException failure) {
            client.close();
            throw failure instanceof ConditionTimeoutException
                    ? new CompletionException(failure)
                    : failure;
        }
    }

    /**
     * Connects a client with TLS, and waits until the server has registered it.
     *
     * @param trusted certificate of the server, in PEM
     */
    public static GrpcTestClient openEncrypted(int port, String ip, Path trusted)
            throws IOException {
        return open(
                NettyChannelBuilder.forAddress("127.0.0.1", port)
                        .sslContext(
                                GrpcSslContexts.forClient().trustManager(trusted.toFile()).build()),
                ip);
    }

    /** Does the same with a certificate of the client's own. */
    public static GrpcTestClient openEncrypted(
            int port, String ip, Path trusted, TestCertificate own) throws IOException {
        return open(
                NettyChannelBuilder.forAddress("127.0.0.1", port)
                        .sslContext(
                                GrpcSslContexts.forClient()
                                        .trustManager(trusted.toFile())
                                        .keyManager(own.chain().toFile(), own.key().toFile())
                                        .build()),
                ip);
    }

    private static GrpcTestClient open(NettyChannelBuilder server, String ip) {
        return open(server, ip, "{\"clientVersion\":\"Nacos-Java-Client:v2.5.1\"}");
    }

    /**
     * Repeats the set-up as real clients do: a node closes a connection whose set-up takes some
     * seconds, as on a busy machine.
     */
    private static GrpcTestClient open(NettyChannelBuilder server, String ip, String setUp) {
        for (int attempt = 1; ; attempt++) {
            GrpcTestClient client = new GrpcTestClient(server, ip);
            try {
                client.setUp(setUp);
                return client;
            } catch (CompletionException closed) {
                client.close();
                if (attempt == ATTEMPTS) {
                    throw closed;
                }
            } catch (RuntimeException failure) {
                client.close();
                throw failure;
            }
        }
    }

    private void setUp(String json) {
        startStream();
        send("ConnectionSetupRequest", json);
        Awaitility.await("set up")
                .atMost(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .until(
                        () ->
                                end.isDone()
                                        || ask("HealthCheckRequest", "{}")
                                                .contains("HealthCheckResp"));
        if (end.isDone()) {
            throw new CompletionException(end.join(), null);
        }
    }

    /** Sends a request, and returns the type and the JSON of the response as text. */
    public String ask(String type, String json) {
        return askLater(type, json).orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }

    /** Sends a request; a gRPC status other than OK fails the future. */
    public CompletableFuture<String> askLater(String type, String json) {
        CompletableFuture<String> answer = new CompletableFuture<>();
        ClientCall<byte[], byte[]> call = channel.newCall(GrpcEnvelope.UNARY, CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    private String text = "";

                    @Override
                    public void onMessage(byte[] message) {
                        text = new String(message, UTF_8);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        if (status.isOk()) {
                            answer.complete(text);
                        } else {
                            answer.completeExceptionally(status.asRuntimeException());
                        }
                    }
                },
                new Metadata());
        call.request(2);
        call.sendMessage(GrpcEnvelope.payload(type, ip, json, headers));
        call.halfClose();
        return answer;
    }

    /** Returns the pushes so far, in order: types and JSON, as text. */
    public List<String> pushed() {
        return pushed;
    }

    /** Sets whether pushes are acknowledged from now on. */
    public void acknowledges(boolean wanted) {
        acknowledges = wanted;
    }

    /**
     * Sets the function that takes a push, and returns fields for its response, each with a comma.
     */
    void respondsWith(UnaryOperator<String> fields) {
        furtherFields = fields;
    }

    /** Sets the connection up again, with the name and version of another SDK. */
    void actAs(String clientVersion) {
        send("ConnectionSetupRequest", "{\"clientVersion\":\"" + clientVersion + "\"}");
    }

    /** Sends this token with all further requests. */
    public void useToken(String token) {
        headers = Map.of("accessToken", token);
    }

    /** Completes with the status of its stream when that ends. */
    public CompletableFuture<String> end() {
        return end;
    }

    /** Closes the connection. */
    @Override
    public void close() {
        channel.shutdownNow();
    }

    private void startStream() {
        stream.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(byte[] message) {
                        stream.request(1);
                        take(new String(message, UTF_8));
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        end.complete(status.toString());
                    }
                },
                new Metadata());
        stream.request(1);
    }

    private void take(String text) {
        pushed.add(text);
        Matcher type = PUSHED_TYPE.matcher(text);
        Matcher id = REQUEST_ID.matcher(text);
        if (acknowledges && type.find() && id.find()) {
            send(
                    type.group().replace("Request", "Response"),
                    "{%s\"resultCode\":200,\"requestId\":\"%s\"}"
                            .formatted(furtherFields.apply(text), id.group(1)));
        }
    }

    private void send(String type, String json) {
        stream.sendMessage(GrpcEnvelope.payload(type, ip, json));
    }
}
