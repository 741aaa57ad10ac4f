package dev.pharos.server.api.rpc;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.service.versioned.VersionEndpoints.Connection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Helper methods that the handlers for MCP servers and agents share. */
final class AiRequests {
    private static final String REGISTER = "registerEndpoint";
    private static final String DEREGISTER = "deregisterEndpoint";

    /** Registers or deregisters endpoints for a connection. */
    interface EndpointChange {
        CompletionStage<Void> apply(Connection connection);
    }

    private AiRequests() {}

    /** Registers or deregisters an endpoint, depending on the field {@code type} of the request. */
    static CompletionStage<Payload> endpoint(
            RpcCall call, EndpointChange register, EndpointChange deregister) {
        return call.registers(REGISTER, DEREGISTER)
                ? register(call, REGISTER, register)
                : answer(call, DEREGISTER, deregister);
    }

    /**
     * Registers endpoints, and records that the client has ephemeral instances.
     *
     * @param type the value for the field {@code type} in the response
     */
    static CompletionStage<Payload> register(RpcCall call, String type, EndpointChange change) {
        call.client().setHasInstances();
        return answer(call, type, change);
    }

    private static CompletionStage<Payload> answer(
            RpcCall call, String type, EndpointChange change) {
        return RpcResponses.after(
                change.apply(new Connection(call.writer().inAiApi(), call.client().id())),
                call,
                RpcResponses.success(json -> json.text("type", type)));
    }

    /**
     * Answers a query with one object. A long object is built and encoded by {@code encoder}.
     *
     * @param length the approximate length of the object
     */
    static CompletionStage<Payload> detail(
            RpcCall call, String name, Supplier<JsonObject> detail, int length, Executor encoder) {
        Consumer<JsonWriter> fields = json -> json.object(name, one -> one.members(detail.get()));
        return length <= Payload.SMALL_BYTES
                ? RpcResponses.now(call, fields)
                : CompletableFuture.supplyAsync(() -> RpcResponses.ok(call, fields), encoder);
    }

    static Namespace namespace(RpcCall call) {
        return Namespace.of(call.json().text("namespaceId", ""));
    }

    /**
     * Returns an object field of the request. Throws an {@code Invalid} fault if the field is
     * missing.
     */
    static JsonObject object(RpcCall call, String name) {
        return call.json().object(name).orElseThrow(() -> missing(name));
    }

    static FaultException missing(String name) {
        return FaultException.invalid(name, "", new Phrase("a value"));
    }
}
