package dev.pharos.server.api.rpc;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.service.versioned.VersionEndpoints.Connection;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** What the requests for MCP servers and agents have in common. */
final class AiRequests {
    private static final String REGISTER = "registerEndpoint";
    private static final String DEREGISTER = "deregisterEndpoint";

    /** Change of the endpoints that a connection has registered. */
    interface EndpointChange {
        CompletionStage<Void> apply(Connection connection);
    }

    private AiRequests() {}

    /** Makes the change that the {@code type} of a request names. */
    static CompletionStage<Payload> endpoint(
            RpcCall call, EndpointChange register, EndpointChange deregister) {
        if (call.hasText(REGISTER)) {
            return register(call, REGISTER, register);
        }
        if (call.hasText(DEREGISTER)) {
            return answer(call, DEREGISTER, deregister);
        }
        throw FaultException.invalid(
                "type", call.json().text("type", ""), REGISTER + " or " + DEREGISTER);
    }

    /** {@code type} is that of the response. */
    static CompletionStage<Payload> register(RpcCall call, String type, EndpointChange change) {
        call.client().setHasInstances();
        return answer(call, type, change);
    }

    private static CompletionStage<Payload> answer(
            RpcCall call, String type, EndpointChange change) {
        return RpcResponses.after(
                change.apply(new Connection(call.writer(), call.client().id())),
                call,
                RpcResponses.success(json -> json.text("type", type)));
    }

    static Namespace namespace(RpcCall call) {
        return Namespace.of(call.json().text("namespaceId", ""));
    }

    /** Returns a member, unless it is blank. */
    static Optional<String> text(RpcCall call, String name) {
        return call.json().text(name).filter(text -> !text.isBlank());
    }

    /** Fails: {@code Invalid}, thrown, if the member is absent. */
    static JsonObject object(RpcCall call, String name) {
        return call.json().object(name).orElseThrow(() -> missing(name));
    }

    static FaultException missing(String name) {
        return FaultException.invalid(name, "", "a value");
    }
}
