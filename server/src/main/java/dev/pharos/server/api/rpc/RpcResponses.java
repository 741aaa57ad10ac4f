package dev.pharos.server.api.rpc;

import dev.pharos.core.model.Fault;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.json.InvalidJsonException;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.naming.ServiceJson;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.client.ServiceList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Responses of the gRPC API. SDKs judge success in four ways, so every response has all members,
 * and none is null. A refusal has the response type of its request, because clients repeat a call
 * that is answered with {@code ErrorResponse}.
 *
 * <p>Source: Nacos 2.5.1 and 3.0.3.
 */
final class RpcResponses {
    private static final int OK = 200;
    private static final int FAILED = 500;
    private static final int UNFIT = 400;
    private static final int FEW_INSTANCES = 100;

    /** Filter for the instances of a service. */
    record Form(String clusters, boolean healthyOnly) {}

    private RpcResponses() {}

    static Payload ok(RpcCall call, Consumer<JsonWriter> more) {
        return Payload.of(
                type(call),
                JsonWriter.object(
                        json -> {
                            head(json, call, OK, 0);
                            more.accept(json);
                        }));
    }

    static CompletionStage<Payload> now(RpcCall call, Consumer<JsonWriter> more) {
        return CompletableFuture.completedStage(ok(call, more));
    }

    /**
     * Returns a large response, which may have to wait, and is created only then, so that it is not
     * outdated.
     */
    static CompletionStage<Payload> later(RpcCall call, int aboutBytes, Supplier<Payload> made) {
        return CompletableFuture.completedStage(Payload.later(type(call), aboutBytes, made));
    }

    /**
     * Returns the response with a service.
     *
     * @param newest returns the service as it is when the response is sent
     * @param encoder encodes a long list beforehand
     */
    static CompletionStage<Payload> service(
            RpcCall call,
            ServiceList list,
            Form form,
            Supplier<ServiceList> newest,
            Executor encoder) {
        if (hasMany(list.view())) {
            RpcCall bare = call.withoutBody();
            return CompletableFuture.supplyAsync(() -> end(list, form).length, encoder)
                    .thenCompose(length -> service(bare, length, form, newest));
        }
        int length = end(list, form).length;
        return length <= Payload.SMALL_BYTES
                ? CompletableFuture.completedStage(service(call, list, form))
                : service(call.withoutBody(), length, form, newest);
    }

    private static CompletionStage<Payload> service(
            RpcCall bare, int length, Form form, Supplier<ServiceList> newest) {
        return later(bare, length, () -> service(bare, newest.get(), form));
    }

    /**
     * Returns whether the service has so many instances that encoding them would hold up an event
     * loop.
     */
    static boolean hasMany(EncodedValue<ServiceView> view) {
        return view.value().instances().size() > FEW_INSTANCES;
    }

    private static Payload service(RpcCall call, ServiceList list, Form form) {
        byte[] opening = ServiceJson.grpcOpening(list, json -> head(json, call, OK, 0));
        return Payload.of(type(call), opening, end(list, form));
    }

    private static byte[] end(ServiceList list, Form form) {
        return ServiceJson.grpcEnd(list.view(), form.clusters(), form.healthyOnly());
    }

    /**
     * Returns the JSON of a successful response without a request id, which equal requests share.
     */
    static byte[] success(Consumer<JsonWriter> more) {
        return success(0, more);
    }

    /** {@code aboutBytes} is the expected minimum length. */
    static byte[] success(int aboutBytes, Consumer<JsonWriter> more) {
        return JsonWriter.object(
                aboutBytes,
                json -> {
                    outcome(json, OK, 0);
                    more.accept(json);
                });
    }

    /** Returns a response with shared JSON, in front of which only the request id is written. */
    static Payload shared(RpcCall call, byte[] success) {
        return call.requestId()
                .map(id -> Payload.withRequestId(type(call), id, success))
                .orElseGet(() -> Payload.of(type(call), success));
    }

    /** Returns {@link #success} when the stage has completed, or the refusal. */
    static CompletionStage<Payload> after(
            CompletionStage<Void> done, RpcCall call, byte[] success) {
        return done.handle(
                (_, failure) -> failure == null ? shared(call, success) : failed(call, failure));
    }

    static Payload refused(RpcCall call, int errorCode, String message, Consumer<JsonWriter> more) {
        byte[] json =
                JsonWriter.object(
                        members -> {
                            head(members, call, FAILED, errorCode);
                            members.text("message", message);
                            more.accept(members);
                        });
        return Payload.of(type(call), json).withErrorCode(errorCode);
    }

    /** Returns the refusal of a request whose JSON has a member of the wrong type. */
    static Payload invalid(RpcCall call, InvalidJsonException why) {
        return refused(call, UNFIT, String.valueOf(why.getMessage()), _ -> {});
    }

    /** Returns the refusal for an error; any other exception remains a failure of the server. */
    static Payload failed(RpcCall call, Throwable failure) {
        Fault fault =
                StageFailures.fault(failure)
                        .orElseThrow(() -> new CompletionException(StageFailures.cause(failure)));
        return refused(call, code(fault), call.client().message(fault), _ -> {});
    }

    private static void head(JsonWriter json, RpcCall call, int resultCode, int errorCode) {
        outcome(json, resultCode, errorCode);
        json.text("requestId", call.requestId().orElse(null));
    }

    private static void outcome(JsonWriter json, int resultCode, int errorCode) {
        json.number("resultCode", resultCode)
                .number("errorCode", errorCode)
                .flag("success", resultCode == OK);
    }

    private static int code(Fault fault) {
        return switch (fault) {
            case Fault.Invalid _, Fault.TooLarge _ -> UNFIT;
            case Fault.FailedPrecondition state ->
                    switch (state.topic()) {
                        case MCP_SERVER, MCP_VERSION, AGENT -> 409;
                        default -> UNFIT;
                    };
            case Fault.Denied _, Fault.Unauthenticated _ -> 403;
            case Fault.NotFound _ -> 404;
            case Fault.Conflict _, Fault.OutcomeUnknown _ -> 500;
            case Fault.Busy _, Fault.NoLeader _, Fault.Unavailable _ -> 503;
        };
    }

    /** Returns the response type, which for some requests has another name. */
    private static String type(RpcCall call) {
        return switch (call.request().type()) {
            case "AgentSearchRpcRequest" -> "AgentSearchResponse";
            case "AgentDiscoveryRpcRequest" -> "AgentDiscoveryResponse";
            case "AgentEndpointRegisterRpcRequest", "AgentEndpointDeregisterRpcRequest" ->
                    "AgentEndpointOperationResponse";
            case "ServiceQueryRequest" -> "QueryServiceResponse";
            case "PersistentInstanceRequest" -> "InstanceResponse";
            case "BatchAgentEndpointRequest" -> "AgentEndpointResponse";
            case "ConfigBatchListenRequest" -> "ConfigChangeBatchListenResponse";
            case String type ->
                    type.substring(0, type.length() - "Request".length()).concat("Response");
        };
    }
}
