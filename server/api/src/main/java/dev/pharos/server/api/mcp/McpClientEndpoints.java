package dev.pharos.server.api.mcp;

import static dev.pharos.server.api.endpoint.Access.APPLICATION;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.mcp.McpEndpoints.SENT;
import static dev.pharos.server.api.mcp.McpEndpoints.SERVER;
import static dev.pharos.server.api.mcp.McpEndpoints.VERSION;

import dev.pharos.core.naming.HeartbeatPolicy;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.ErrorRule;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.ResultCode;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.api.response.UnsupportedPaths;
import dev.pharos.server.service.mcp.McpService;
import dev.pharos.server.service.versioned.VersionEndpoints.HttpClient;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Serves the MCP requests of a Nacos 3.3 client that uses HTTP instead of gRPC. */
public record McpClientEndpoints(McpService servers) implements Endpoints {
    static final String PATH = "/v3/client/ai/mcp";

    private static final Param<Boolean> IS_DRAFT = text("createDraft").flag().or(false);
    private static final Param<String> CLIENT_ID = Field.header("X-Nacos-Client-Id").required();
    private static final Param<HttpClient> CLIENT =
            Param.of(r -> new HttpClient(r.aiCaller(), r.get(CLIENT_ID)), CLIENT_ID);
    private static final Param<Instance.Address> ADDRESS =
            Param.of(
                    text("address").required(),
                    text("port").integer().required(),
                    (ip, port) -> new Instance.Address(ip, port, Instance.DEFAULT_CLUSTER));

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                post(
                                APPLICATION,
                                "Publishes a new version of an MCP server, and"
                                        + " returns the server's id")
                        .at(PATH)
                        .errors(ErrorRule.GENERIC_NOT_FOUND)
                        .takes(SENT, IS_DRAFT)
                        .async(this::release),
                post(APPLICATION, "Registers an endpoint of an MCP server. It needs heartbeats")
                        .at(PATH + "/endpoints")
                        .errors(ErrorRule.GENERIC_NOT_FOUND)
                        .takes(CLIENT, SERVER, VERSION, ADDRESS)
                        .async(this::register),
                delete(APPLICATION, "Deregisters an endpoint of an MCP server")
                        .at(PATH + "/endpoints")
                        .errors(ErrorRule.GENERIC_NOT_FOUND)
                        .takes(CLIENT, SERVER, ADDRESS)
                        .async(this::deregister),
                put(APPLICATION, "Sends a heartbeat for all MCP endpoints of a client")
                        .at(PATH + "/endpoints/heartbeat")
                        .errors(ErrorRule.GENERIC_NOT_FOUND)
                        .takes(CLIENT)
                        .blocking(this::heartbeat),
                get(APPLICATION, "Tells Nacos 3.3 clients which AI features work over HTTP")
                        .at("/v3/client/ai/capabilities")
                        .immediate(_ -> capabilities()));
    }

    private CompletionStage<HttpResponse> release(Request request) {
        return request.get(IS_DRAFT)
                ? CompletableFuture.completedStage(
                        UnsupportedPaths.refusal("drafts of MCP servers"))
                : servers.release(request.aiCaller(), request.get(NAMESPACE), request.get(SENT))
                        .thenApply(Results::text);
    }

    private CompletionStage<HttpResponse> register(Request r) {
        return servers.register(r.get(CLIENT), r.get(SERVER), r.get(VERSION), r.get(ADDRESS))
                .thenApply(_ -> liveness());
    }

    private CompletionStage<HttpResponse> deregister(Request r) {
        return servers.deregister(r.get(CLIENT), r.get(SERVER), r.get(ADDRESS))
                .thenApply(_ -> Results.none());
    }

    private HttpResponse heartbeat(Request request) {
        return servers.renew(request.get(CLIENT))
                ? liveness()
                : Results.refusal(
                        404,
                        ResultCode.CLIENT_NOT_FOUND,
                        "this client has no endpoints; register them again");
    }

    private static HttpResponse liveness() {
        HeartbeatPolicy policy = HeartbeatPolicy.DEFAULT;
        return Results.object(
                json ->
                        json.number("heartbeatIntervalMillis", policy.intervalMillis())
                                .number("unhealthyTimeoutMillis", policy.timeoutMillis())
                                .number("expireTimeoutMillis", policy.removalMillis()));
    }

    private static HttpResponse capabilities() {
        Consumer<JsonWriter> flags =
                json ->
                        json.flag("radV1", false)
                                .flag("mcp", true)
                                .flag("skill", true)
                                .flag("prompt", true)
                                .flag("agentSpec", false);
        return Results.object(
                json -> json.number("schemaVersion", 1).object("capabilities", flags));
    }
}
