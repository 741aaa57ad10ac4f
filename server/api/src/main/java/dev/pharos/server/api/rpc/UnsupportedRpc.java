package dev.pharos.server.api.rpc;

import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.rpc.RpcCall.Answerer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Refuses the requests of nacos-client 3.3.0 for features that Pharos does not support. Each error
 * uses the normal response type of its request, so that the client keeps its connection.
 */
final class UnsupportedRpc {
    /**
     * The error code for an unsupported feature. The Nacos SDK itself uses this code when a server
     * does not announce a feature.
     */
    private static final int NOT_IMPLEMENTED = 501;

    private UnsupportedRpc() {}

    /** Returns the handlers by request type. */
    static Map<String, Answerer> table() {
        Answerer discovery = call -> refuse(call, "agent discovery");
        return Map.of(
                "AgentSearchRpcRequest", discovery,
                "AgentDiscoveryRpcRequest", discovery,
                "AgentPublishRpcRequest", discovery,
                "AgentEndpointRegisterRpcRequest", discovery,
                "AgentEndpointDeregisterRpcRequest", discovery,
                "AgentSubscribeRpcRequest", discovery,
                "AgentUnsubscribeRpcRequest", discovery);
    }

    static CompletionStage<Payload> refuse(RpcCall call, String feature) {
        String message = "Pharos does not support " + feature;
        return CompletableFuture.completedStage(
                RpcResponses.refused(call, NOT_IMPLEMENTED, message, _ -> {}));
    }
}
