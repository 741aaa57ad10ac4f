package dev.pharos.server.api.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.grpc.RpcProbe;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.bootstrap.node.LocalNode;
import dev.pharos.server.bootstrap.node.NodeAssembly;
import dev.pharos.server.bootstrap.node.NodeComponents;
import dev.pharos.server.bootstrap.node.NodeHttp;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.settings.Settings;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A whole node in this process, with gRPC clients and HTTP calls. */
final class RpcNode implements AutoCloseable {
    private static final String SETUP =
            "{\"clientVersion\":\"Nacos-Java-Client:v2.5.1\",\"labels\":{\"AppName\":\"shop\"}}";

    private final List<Throwable> broken = new ArrayList<>();
    private final SystemRuntime runtime = new SystemRuntime((_, failure) -> broken.add(failure));
    private final NodeHttp http = new NodeHttp();
    private final NodeAssembly node;
    private final List<RpcProbe> probes = new ArrayList<>();

    RpcNode() {
        this(InMemoryStorage.components());
    }

    RpcNode(NodeComponents components) {
        this(Settings.standard(), components);
    }

    /** Starts the node on a free port of this machine, whatever the settings say. */
    RpcNode(Settings settings, NodeComponents components) {
        try {
            node = LocalNode.start(runtime, settings, components);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    /** Connects a client. */
    RpcProbe client() {
        return client(SETUP);
    }

    /** Connects a client with this set-up. */
    RpcProbe client(String setup) {
        RpcProbe probe = RpcProbe.to(node.grpcPort());
        probes.add(probe);
        return probe.setUp(setup);
    }

    /** Connects a client that reports this address. */
    RpcProbe clientAt(String ip) {
        RpcProbe probe = RpcProbe.to(node.grpcPort());
        probes.add(probe);
        return probe.setUp(SETUP, ip);
    }

    /** Sends a request whose JSON may use single quotes, and returns the response. */
    static JsonObject ask(RpcProbe client, String type, String json) {
        return Json.parse(client.ask(type, json.replace('\'', '"')).json());
    }

    /** Works like {@link #ask}, with the login of an administrator. */
    JsonObject askAsAdmin(RpcProbe client, String type, String json) {
        var request =
                new Payload(
                        type,
                        Map.of("accessToken", adminToken()),
                        "",
                        json.replace('\'', '"').getBytes(UTF_8));
        return body(client.askLater(RpcProbe.bytes(request)).join());
    }

    private String adminToken() {
        status("POST", "/nacos/v3/auth/user/admin?password=pw");
        return Json.parse(http("POST", "/nacos/v3/auth/user/login?username=nacos&password=pw"))
                .text("accessToken", "");
    }

    /** Publishes a configuration of the group {@code g} over gRPC. */
    static void publish(RpcProbe client, String dataId, String content) {
        ask(
                client,
                "ConfigPublishRequest",
                "{'dataId':'%s','group':'g','content':'%s'}".formatted(dataId, content));
    }

    /** Returns the metrics of the naming API. */
    String metrics() {
        return operator("GET", "metrics?onlyStatus=false");
    }

    /** Calls the operator endpoints of the naming API. */
    String operator(String method, String rest) {
        return http(method, "/nacos/v1/ns/operator/" + rest);
    }

    /** Calls the node over HTTP, and returns the body of the response. */
    String http(String method, String path) {
        return http(method, path, "curl");
    }

    /** Calls the node over HTTP with this user agent. Fails if the node refuses the request. */
    String http(String method, String path, String agent) {
        HttpResponse<String> response = http.sendAsync(request(method, path, agent)).join();
        if (response.statusCode() >= 400) {
            throw new AssertionError(
                    new IOException(path + ": " + response.statusCode() + " " + response.body()));
        }
        return response.body();
    }

    /** Returns the status and the body of a response over HTTP. */
    String status(String method, String path) {
        return http.answer(request(method, path, "curl"));
    }

    private HttpRequest.Builder request(String method, String path, String agent) {
        var request = NodeHttp.request(node.httpPort(), method, path).header("User-Agent", agent);
        return NodeHttp.isOfOperatorsApi(path)
                ? NodeHttp.asOperator(request)
                : NodeHttp.loggedIn(request, node, method, path);
    }

    /** Returns the JSON of a push. */
    static JsonObject body(Payload pushed) {
        return Json.parse(pushed.json());
    }

    @Override
    public void close() {
        probes.forEach(RpcProbe::close);
        http.close();
        node.close();
        runtime.close();
        if (!broken.isEmpty()) {
            throw new AssertionError("a loop of the node failed", broken.getFirst());
        }
    }
}
