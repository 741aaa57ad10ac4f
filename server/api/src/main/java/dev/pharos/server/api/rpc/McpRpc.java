package dev.pharos.server.api.rpc;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.json.ai.McpJson;
import dev.pharos.server.api.rpc.RpcCall.Answerer;
import dev.pharos.server.service.mcp.McpService;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Handles the gRPC requests for MCP servers, as Nacos 3.0.3 and 3.1 do.
 *
 * @param encoder the executor that encodes large responses
 */
record McpRpc(McpService servers, Executor encoder) {

    /** Returns the handlers by request type. */
    Map<String, Answerer> table() {
        return Map.of(
                "QueryMcpServerRequest",
                this::query,
                "ReleaseMcpServerRequest",
                this::release,
                "McpServerEndpointRequest",
                this::endpoint);
    }

    private CompletionStage<Payload> query(RpcCall call) {
        McpService.Detail found =
                servers.detail(call.caller().inAiApi(), reference(call), call.text("version"));
        int length =
                found.tools().map(String::length).orElse(0)
                        + found.resources().map(String::length).orElse(0);
        return AiRequests.detail(
                call, "mcpServerDetailInfo", () -> McpJson.detail(found), length, encoder);
    }

    private CompletionStage<Payload> release(RpcCall call) {
        if (call.json().flag("createDraft", false)) {
            return UnsupportedRpc.refuse(call, "drafts of MCP servers");
        }
        McpJson.Sent sent =
                new McpJson.Sent(
                        AiRequests.object(call, "serverSpecification"),
                        call.json().object("toolSpecification"),
                        call.json().object("resourceSpecification"),
                        call.json().object("endpointSpecification"));
        Namespace namespace = AiRequests.namespace(call);
        var done =
                servers.release(
                        call.writer().inAiApi(), namespace, McpJson.publication(namespace, sent));
        return RpcResponses.result(done, call, (json, id) -> json.text("mcpId", id));
    }

    /**
     * Registers or deregisters an endpoint of an MCP server. The endpoint is also removed when the
     * client's connection ends.
     */
    private CompletionStage<Payload> endpoint(RpcCall call) {
        Instance.Address address =
                new Instance.Address(
                        call.json().text("address", ""),
                        call.json().integer("port", 0),
                        Instance.DEFAULT_CLUSTER);
        Optional<String> version = call.text("version");
        return AiRequests.endpoint(
                call,
                connection -> servers.register(connection, reference(call), version, address),
                connection -> servers.deregister(connection, reference(call), address));
    }

    private static McpService.Reference reference(RpcCall call) {
        Optional<String> id = call.text("mcpId");
        Optional<String> name = call.text("mcpName");
        if (id.isEmpty() && name.isEmpty()) {
            throw AiRequests.missing("mcpName");
        }
        return new McpService.Reference(AiRequests.namespace(call), id, name);
    }
}
