package dev.pharos.testkit.client;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.api.json.JsonWriter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A gRPC client that has contents from an earlier store, and returns them as the Java SDK does. */
public final class CachingClient implements AutoCloseable {
    private static final int GRPC_OFFSET = 1000;
    private static final Pattern ASKED = Pattern.compile("\"cacheData\",\"key\":\"([^\"]*)\"");

    private final GrpcTestClient grpc;
    private final Map<String, String> contents = new ConcurrentHashMap<>();

    /** Connects to the node with this HTTP port, and reports the given address. */
    public CachingClient(int httpPort, String ip) {
        grpc = GrpcTestClient.open(httpPort + GRPC_OFFSET, ip);
        grpc.respondsWith(this::metrics);
    }

    /** Makes this a client of the Go SDK, which cannot be asked for contents. */
    public CachingClient asGo() {
        grpc.actAs("Nacos-Go-Client:v2.3.5");
        return this;
    }

    /** Listens to a configuration, and announces the md5 of the content. */
    public CachingClient has(ConfigKey key, String content) {
        returns(key, content);
        String request =
                JsonWriter.string(
                        json ->
                                json.objects(
                                        "configListenContexts",
                                        List.of(key),
                                        (one, _) ->
                                                one.text("dataId", key.dataId())
                                                        .text("group", key.group())
                                                        .text("tenant", key.namespace().id())
                                                        .text("md5", md5(content))));
        String answer = grpc.ask("ConfigBatchListenRequest", request);
        if (!answer.contains("\"resultCode\":200")) {
            throw new AssertionError("could not listen: " + answer);
        }
        return this;
    }

    /** Sets the content that the client returns, without announcing its md5. */
    public CachingClient returns(ConfigKey key, String content) {
        contents.put(key.dataId() + "+" + key.group() + "+" + key.namespace().id(), content);
        return this;
    }

    public GrpcTestClient grpc() {
        return grpc;
    }

    /** Returns how often the node has asked for a content. */
    public long questions() {
        return grpc.pushed().stream().filter(ASKED.asPredicate()).count();
    }

    public static String md5(String content) {
        return ConfigContent.of(content, "", "").md5();
    }

    private String metrics(String push) {
        Matcher asked = ASKED.matcher(push);
        String content = asked.find() ? contents.get(asked.group(1)) : null;
        if (content == null) {
            return "";
        }
        String values =
                JsonWriter.string(
                        json ->
                                json.texts(
                                        "metricValues",
                                        Map.of("key", content + ":" + md5(content))));
        return "\"metrics\":" + JsonWriter.string(json -> json.text("client", values)) + ",";
    }

    @Override
    public void close() {
        grpc.close();
    }
}
