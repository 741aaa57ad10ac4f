package dev.pharos.server.api.rpc;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.ai.AgentJson;
import dev.pharos.server.api.rpc.RpcCall.Answerer;
import dev.pharos.server.service.agent.AgentCard;
import dev.pharos.server.service.agent.AgentCard.Registration;
import dev.pharos.server.service.agent.AgentEndpoint;
import dev.pharos.server.service.agent.AgentName;
import dev.pharos.server.service.agent.AgentService;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Handles the gRPC requests for A2A agents, as Nacos 3.1 and 3.2 do.
 *
 * @param encoder the executor that encodes large responses
 */
record AgentRpc(AgentService agents, Executor encoder) {
    /** Returns the handlers by request type. */
    Map<String, Answerer> table() {
        return Map.of(
                "QueryAgentCardRequest", this::query,
                "ReleaseAgentCardRequest", this::release,
                "AgentEndpointRequest", this::endpoint,
                "BatchAgentEndpointRequest", this::batch);
    }

    private CompletionStage<Payload> query(RpcCall call) {
        AgentService.Detail found =
                agents.detail(
                        call.caller().inAiApi(),
                        name(call),
                        call.text("version"),
                        registration(call));
        Supplier<JsonObject> card = () -> AgentJson.detail(found, call.caller().ip());
        int length = found.card().json().length();
        return AiRequests.detail(call, "agentCardDetailInfo", card, length, encoder);
    }

    private CompletionStage<Payload> release(RpcCall call) {
        AgentCard card =
                AgentJson.card(
                        AiRequests.object(call, "agentCard"),
                        registration(call).orElse(Registration.SERVICE));
        boolean isLatest = call.json().flag("setAsLatest", false);
        return RpcResponses.after(
                agents.release(call.writer().inAiApi(), AiRequests.namespace(call), card, isLatest),
                call,
                RpcResponses.success(_ -> {}));
    }

    private CompletionStage<Payload> endpoint(RpcCall call) {
        JsonObject sent = AiRequests.object(call, "endpoint");
        String version = sent.text("version", "");
        AgentEndpoint endpoint = AgentJson.endpoint(sent);
        return AiRequests.endpoint(
                call,
                connection -> agents.register(connection, name(call), version, List.of(endpoint)),
                connection -> agents.deregister(connection, name(call), version, endpoint));
    }

    private CompletionStage<Payload> batch(RpcCall call) {
        List<JsonObject> sent = call.json().objects("endpoints");
        List<String> versions =
                sent.stream().map(one -> one.text("version", "")).distinct().toList();
        if (versions.size() != 1) {
            throw FaultException.invalid(
                    "endpoints",
                    String.join(", ", versions),
                    new Phrase("endpoints that all have the same version"));
        }
        List<AgentEndpoint> offered = sent.stream().map(AgentJson::endpoint).toList();
        return AiRequests.register(
                call,
                "batchRegisterEndpoint",
                connection ->
                        agents.register(connection, name(call), versions.getFirst(), offered));
    }

    private static AgentName name(RpcCall call) {
        return new AgentName(AiRequests.namespace(call), call.json().text("agentName", ""));
    }

    private static Optional<Registration> registration(RpcCall call) {
        return call.text("registrationType").map(AgentJson::registration);
    }
}
