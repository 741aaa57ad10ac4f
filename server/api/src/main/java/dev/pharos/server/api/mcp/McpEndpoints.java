package dev.pharos.server.api.mcp;

import static dev.pharos.server.api.endpoint.Access.APPLICATION;
import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;
import static dev.pharos.server.api.endpoint.CommonParams.PAGE;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.endpoint.VersionDigests;
import dev.pharos.server.api.http.ErrorRule;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.ai.McpJson;
import dev.pharos.server.api.json.naming.NameExpression;
import dev.pharos.server.api.response.Responses;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.mcp.McpServer;
import dev.pharos.server.service.mcp.McpService;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** Serves the registry of MCP servers, with the API of Nacos 3.0.3 and 3.1. */
public record McpEndpoints(McpService servers) implements Endpoints {
    private static final String[] PATHS = {"/v3/admin/ai/mcp", "/v3/console/ai/mcp"};

    private static final Param<Optional<String>> ID = text("mcpId").optional();
    private static final Param<Optional<String>> NAME = text("mcpName").optional();
    static final Param<McpService.Reference> SERVER =
            Param.of(ID, NAME, NAMESPACE, McpEndpoints::reference);
    static final Param<Optional<String>> VERSION = text("version").optional();
    private static final Param<Boolean> IS_PATTERN = text("search").is("blur");
    private static final Param<Boolean> LATEST = text("latest").flag().or(true);

    private static final Param<JsonObject> SPECIFICATION = json("serverSpecification").required();
    private static final Param<McpJson.Sent> PARTS =
            Param.of(
                    Param.of(SPECIFICATION, NAME, McpEndpoints::named),
                    json("toolSpecification").optional(),
                    json("resourceSpecification").optional(),
                    json("endpointSpecification").optional(),
                    McpJson.Sent::new);
    static final Param<McpService.Publication> SENT =
            Param.of(NAMESPACE, PARTS, McpJson::publication);

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(USER, "Searches for MCP servers")
                        .at("/v3/admin/ai/mcp/list", "/v3/console/ai/mcp/list")
                        .takes(NAME, IS_PATTERN, NAMESPACE, PAGE)
                        .loadsContents()
                        .blocking(this::list),
                get(
                                APPLICATION,
                                "Shows a version of an MCP server. Identify the server by its id or"
                                        + " its name")
                        .at(McpClientEndpoints.PATH)
                        .errors(ErrorRule.GENERIC_NOT_FOUND)
                        .alsoAs("GET", PATHS)
                        .takes(SERVER, VERSION)
                        .loadsContents()
                        .blocking(this::detail),
                post(USER, "Creates an MCP server").at(PATHS).takes(SENT).async(this::create),
                put(USER, "Adds or changes a version of an MCP server")
                        .at(PATHS)
                        .takes(SENT, ID, LATEST, VersionDigests.EXPECTED)
                        .async(Responses.okAfter(this::update)),
                delete(USER, "Removes one version of an MCP server, or all of its versions")
                        .at(PATHS)
                        .takes(SERVER, VERSION, VersionDigests.EXPECTED)
                        .async(Responses.okAfter(this::remove)));
    }

    private CompletionStage<HttpResponse> create(Request request) {
        return servers.create(request.aiCaller(), request.get(NAMESPACE), request.get(SENT))
                .thenApply(Results::text);
    }

    private CompletionStage<?> remove(Request request) {
        return servers.remove(request.aiCaller(), request.get(SERVER), request.get(VERSION));
    }

    private HttpResponse list(Request request) {
        String name = request.get(NAME).orElse("");
        Predicate<String> names =
                request.get(IS_PATTERN) || name.isEmpty()
                        ? new NameExpression("mcpName", name)
                        : name::equals;
        List<McpServer> found = servers.servers(request.aiCaller(), request.get(NAMESPACE), names);
        return Results.page(
                Page.of(found, request.get(PAGE)),
                (json, server) -> json.members(McpJson.summary(server)));
    }

    private HttpResponse detail(Request request) {
        McpService.Detail found =
                servers.detail(request.aiCaller(), request.get(SERVER), request.get(VERSION));
        JsonObject version = McpJson.detail(found);
        HttpResponse response =
                Results.object(json -> json.members(version))
                        .withHeader(VersionDigests.HEADER, servers.digest(found));
        return request.api() == Api.CONSOLE_V3
                ? response.withHeader(
                        VersionDigests.WHOLE_HEADER, servers.wholeDigest(request.aiCaller(), found))
                : response;
    }

    private CompletionStage<?> update(Request request) {
        McpService.Publication sent = request.get(SENT);
        Optional<String> id = request.get(ID).or(() -> request.get(SPECIFICATION).text("id"));
        var updated =
                new McpService.Reference(
                        request.get(NAMESPACE), id, Optional.of(sent.specification().name()));
        return servers.update(request.aiCaller(), updated, sent, request.get(LATEST));
    }

    /** Gives a specification without a name the name from the parameter, as Nacos does. */
    private static JsonObject named(JsonObject specification, Optional<String> name) {
        return specification.text("name", "").isEmpty()
                ? specification.withIfPresent("name", name)
                : specification;
    }

    private static McpService.Reference reference(
            Optional<String> id, Optional<String> name, Namespace namespace) {
        if (id.isEmpty() && name.isEmpty()) {
            throw Field.invalid(
                    "mcpId, mcpName", "", new Phrase("at least one of these parameters"));
        }
        return new McpService.Reference(namespace, id, name);
    }

    private static Field<JsonObject> json(String name) {
        return text(name).about("a JSON object").as(text -> Json.parameter(name, text));
    }
}
