package dev.pharos.server.api.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.server.api.net.EventLoops;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A minimal gRPC client that sends sample requests, for the demo and for the recording of the AOT
 * cache. It acknowledges pushes like a 2.x client.
 */
public final class SampleConnection implements AutoCloseable {
    private static final Pattern REQUEST_ID = Pattern.compile("\"requestId\":\"(\\w*)\"");

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final EventLoops loops = new EventLoops(1);
    private final GrpcClient client;
    private final String ip;
    private final Duration timeout;
    private volatile Map<String, String> headers = Map.of();

    /**
     * Connects to a port on loopback, and waits until the server has accepted the set-up. If that
     * fails, the requests fail.
     *
     * @param ip the address that the client reports, or an empty string
     */
    public SampleConnection(int grpcPort, String app, String ip) {
        this(grpcPort, app, ip, TIMEOUT, _ -> {});
    }

    /**
     * Connects with another timeout, and passes on the pushes.
     *
     * @param pushed gets the JSON of each push. It runs on an event loop, so it must not block.
     */
    public SampleConnection(
            int grpcPort, String app, String ip, Duration timeout, Consumer<String> pushed) {
        this.ip = ip;
        this.timeout = timeout;
        client =
                new GrpcClient(
                        loops, new InetSocketAddress(InetAddress.getLoopbackAddress(), grpcPort));
        ask("ServerCheckRequest", "");
        CompletableFuture<Boolean> setUp = new CompletableFuture<>();
        client.openStream(
                payload(
                        "ConnectionSetupRequest",
                        ",'clientVersion':'Pharos-Sample','abilityTable':{}"
                                + ",'labels':{'source':'sdk','AppName':'"
                                + app
                                + "'}"),
                push -> {
                    if (!setUp.complete(true)) {
                        pushed.accept(new String(push.json(), UTF_8));
                        client.answer(acknowledgement(push));
                    }
                },
                _ -> setUp.complete(false));
        setUp.completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS).join();
    }

    /** Sends this access token with all later requests. */
    public void useToken(String token) {
        headers = Map.of("accessToken", token);
    }

    /**
     * Sends a request, and returns whether it succeeded.
     *
     * @param members the JSON members of the request. Start each member with a comma, and write
     *     single quotes instead of double quotes.
     */
    public boolean ask(String type, String members) {
        try {
            return call(type, members).contains("\"resultCode\":200");
        } catch (IOException _) {
            return false;
        }
    }

    /** Works like {@link #ask}, and returns the JSON of the response. */
    public String call(String type, String members) throws IOException {
        return new String(client.call(payload(type, members), timeout).json(), UTF_8);
    }

    private Payload acknowledgement(Payload push) {
        Matcher found = REQUEST_ID.matcher(new String(push.json(), UTF_8));
        String id = found.find() ? found.group(1) : "";
        String type = push.type().replace("Request", "Response");
        return payload(type, ",'resultCode':200,'requestId':'" + id + "'");
    }

    private Payload payload(String type, String members) {
        return new Payload(
                type,
                headers,
                ip,
                ("{'headers':{}" + members + "}").replace('\'', '"').getBytes(UTF_8));
    }

    @Override
    public void close() {
        client.close();
        loops.close();
    }
}
