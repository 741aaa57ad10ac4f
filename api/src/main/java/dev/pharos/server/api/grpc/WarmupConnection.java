package dev.pharos.server.api.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.server.api.net.EventLoops;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A minimal gRPC client that sends sample requests while the JVM records its AOT cache for faster
 * starts. It acknowledges pushes like a 2.x client.
 */
public final class WarmupConnection implements AutoCloseable {
    private static final Pattern REQUEST_ID = Pattern.compile("\"requestId\":\"(\\w*)\"");

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final EventLoops loops = new EventLoops(1);
    private final GrpcClient client;

    /** Connects to a port on loopback, and waits until the server has accepted the set-up. */
    public WarmupConnection(int grpcPort) {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), grpcPort);
        client = new GrpcClient(loops, address);
        ask("ServerCheckRequest", "");
        CompletableFuture<Payload> setUp = new CompletableFuture<>();
        client.openStream(
                payload(
                        "ConnectionSetupRequest",
                        ",'clientVersion':'Nacos-Java-Client:v2.5.1','abilityTable':{}"
                                + ",'labels':{'source':'sdk'}"),
                push -> {
                    if (!setUp.complete(push)) {
                        client.answer(acknowledgement(push));
                    }
                },
                _ -> {});
        setUp.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }

    /**
     * Sends a request, and returns whether it succeeded.
     *
     * @param members the JSON members of the request. Start each member with a comma, and write
     *     single quotes instead of double quotes.
     */
    public boolean ask(String type, String members) {
        try {
            Payload answer = client.call(payload(type, members), TIMEOUT);
            return new String(answer.json(), UTF_8).contains("\"resultCode\":200");
        } catch (IOException _) {
            return false;
        }
    }

    private static Payload acknowledgement(Payload push) {
        Matcher found = REQUEST_ID.matcher(new String(push.json(), UTF_8));
        String id = found.find() ? found.group(1) : "";
        String type = push.type().replace("Request", "Response");
        return payload(type, ",'resultCode':200,'requestId':'" + id + "'");
    }

    private static Payload payload(String type, String members) {
        return Payload.of(
                type, ("{'headers':{}" + members + "}").replace('\'', '"').getBytes(UTF_8));
    }

    @Override
    public void close() {
        client.close();
        loops.close();
    }
}
