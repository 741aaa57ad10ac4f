package dev.pharos.server.api.v3;

import static dev.pharos.server.api.http.Route.blocking;
import static dev.pharos.server.api.http.Route.prompt;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.McpJson;
import dev.pharos.server.api.json.NameExpression;
import dev.pharos.server.api.shared.RequestFields;
import dev.pharos.server.api.shared.Results;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.mcp.McpServer;
import dev.pharos.server.service.mcp.McpService;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** {@code ai/mcp}: the registry of MCP servers. */
final class McpRoutes {
    private static final String ONE = "mcpId or mcpName*, namespaceId, version";
    private static final String SENT =
            "serverSpecification*, toolSpecification, resourceSpecification,"
                    + " endpointSpecification, namespaceId";

    private final McpService servers;

    McpRoutes(McpService servers) {
        this.servers = servers;
    }

    /** Returns the routes. {@code root} ends in {@code /v3/admin} or {@code /v3/console}. */
    List<Route> routes(String root) {
        String path = root + "/ai/mcp";
        return List.of(
                blocking("GET", path + "/list", this::list)
                        .taking("mcpName, search, namespaceId, pageNo, pageSize"),
                blocking("GET", path, this::detail).taking(ONE),
                prompt("POST", path, this::create).taking(SENT),
                prompt("PUT", path, this::update).taking(SENT + ", mcpId, latest"),
                prompt("DELETE", path, this::remove).taking(ONE));
    }

    /**
     * Returns the route that tells clients 3.3 which of their AI functions work over HTTP. None
     * does; they reach MCP servers over gRPC.
     */
    static Route capabilities(String path) {
        List<String> lacking = List.of("radV1", "mcp", "skill", "prompt", "agentSpec");
        Consumer<JsonWriter> flags = json -> lacking.forEach(name -> json.flag(name, false));
        HttpResponse answer =
                Results.object(
                        json -> json.number("schemaVersion", 1).object("capabilities", flags));
        return prompt("GET", path, _ -> completedStage(answer));
    }

    private CompletionStage<HttpResponse> list(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        String name = fields.text("mcpName", "");
        boolean isPattern = fields.text("search", "").equals("blur");
        Predicate<String> names = isPattern ? new NameExpression("mcpName", name) : name::equals;
        List<McpServer> found =
                servers.servers(
                        fields.caller(), fields.namespace(), name.isEmpty() ? _ -> true : names);
        return completedStage(
                Results.page(
                        Page.of(found, fields.page()),
                        (json, server) -> json.members(McpJson.summary(server))));
    }

    private CompletionStage<HttpResponse> detail(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        JsonObject found =
                McpJson.detail(
                        servers.detail(fields.caller(), reference(fields), fields.text("version")));
        return completedStage(Results.object(json -> json.members(found)));
    }

    private CompletionStage<HttpResponse> create(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        return servers.create(fields.caller(), fields.namespace(), publication(fields))
                .thenApply(Results::text);
    }

    private CompletionStage<HttpResponse> update(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        McpService.Publication sent = publication(fields);
        Optional<String> id = fields.text("mcpId").or(() -> specification(fields).text("id"));
        McpService.Reference updated =
                new McpService.Reference(
                        fields.namespace(), id, Optional.of(sent.specification().name()));
        return servers.update(fields.caller(), updated, sent, fields.flag("latest", true))
                .thenApply(_ -> Results.ok());
    }

    private CompletionStage<HttpResponse> remove(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        return servers.remove(fields.caller(), reference(fields), fields.text("version"))
                .thenApply(_ -> Results.ok());
    }

    private static McpService.Reference reference(RequestFields fields) {
        Optional<String> id = fields.text("mcpId");
        Optional<String> name = fields.text("mcpName");
        if (id.isEmpty() && name.isEmpty()) {
            throw new FaultException(new Fault.Invalid("mcpId, mcpName", "", "one of them"));
        }
        return new McpService.Reference(fields.namespace(), id, name);
    }

    private static McpService.Publication publication(RequestFields fields) {
        return McpJson.publication(
                fields.namespace(),
                new McpJson.Sent(
                        specification(fields),
                        object(fields, "toolSpecification"),
                        object(fields, "resourceSpecification"),
                        object(fields, "endpointSpecification")));
    }

    private static JsonObject specification(RequestFields fields) {
        String name = "serverSpecification";
        return Json.parameter(name, fields.required(name));
    }

    private static Optional<JsonObject> object(RequestFields fields, String name) {
        return fields.text(name).map(text -> Json.parameter(name, text));
    }
}
