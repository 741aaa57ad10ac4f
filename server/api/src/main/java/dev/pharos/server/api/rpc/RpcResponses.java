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
import dev.pharos.server.spi.client.SharedTail;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Builds the responses of the gRPC API, in the format of Nacos 2.5.1 and 3.0.3.
 *
 * <p>Every response has {@code resultCode}, {@code errorCode} and {@code success}, because
 * different SDKs check different fields. No field is null.
 *
 * <p>Errors use the normal response type too, such as {@code InstanceResponse}. An {@code
 * ErrorResponse} would make the client retry. The exceptions are in {@link #UNCHECKED_READS}.
 */
final class RpcResponses {
    static final int FAILED = 500;
    static final int UNAVAILABLE = 503;

    /**
     * The reads that an unavailable node refuses with an {@code ErrorResponse}. The Go SDK would
     * take their normal response type for an empty result, and would not use its snapshot.
     */
    private static final Set<String> UNCHECKED_READS =
            Set.of("ConfigQueryRequest", "ServiceListRequest");

    private static final int OK = 200;
    private static final int UNFIT = 400;
    private static final int FEW_INSTANCES = 100;

    private static final byte[] COMMA = {','};
    private static final byte[] SUCCESS = success(_ -> {});

    private RpcResponses() {}

    static Payload ok(RpcCall call, Consumer<JsonWriter> more) {
        Consumer<JsonWriter> head = json -> head(json, call, OK, 0);
        return Payload.of(type(call), JsonWriter.object(head.andThen(more)));
    }

    static CompletionStage<Payload> now(RpcCall call, Consumer<JsonWriter> more) {
        return CompletableFuture.completedStage(ok(call, more));
    }

    /**
     * Returns a large response whose content is read only when it is sent. A large response may
     * have to wait for memory, so content that was read earlier could be stale by then.
     */
    static Payload later(RpcCall call, int aboutBytes, Supplier<Payload> made) {
        return Payload.later(type(call), aboutBytes, made);
    }

    /**
     * Returns whether the service has so many instances that encoding them would delay an event
     * loop.
     */
    static boolean hasMany(EncodedValue<ServiceView> view) {
        return view.value().instances().size() > FEW_INSTANCES;
    }

    /**
     * Returns a response with an instance list. {@code end} is from {@link ServiceJson#grpcEnd}.
     */
    static Payload service(RpcCall call, ServiceList list, SharedTail end) {
        return shared(call, SUCCESS).continuedWith(ServiceJson.grpcOpening(list), end);
    }

    /** Returns a successful response with the fields that {@link #fields} has encoded. */
    static Payload shared(RpcCall call, SharedTail fields) {
        return shared(call, SUCCESS).continuedWith(COMMA, fields);
    }

    /** Encodes the further fields of a response for many requests. */
    static SharedTail fields(int aboutBytes, Consumer<JsonWriter> members) {
        byte[] object = JsonWriter.object(aboutBytes, members);
        return new SharedTail(Arrays.copyOfRange(object, 1, object.length));
    }

    /**
     * Returns the JSON of a successful response. It has no request id, so it can be reused for many
     * requests.
     */
    static byte[] success(Consumer<JsonWriter> more) {
        Consumer<JsonWriter> head = json -> outcome(json, OK, 0);
        return JsonWriter.object(head.andThen(more));
    }

    /**
     * Returns a response that adds the request id of this call to JSON bytes that were encoded in
     * advance.
     */
    static Payload shared(RpcCall call, byte[] success) {
        return call.requestId()
                .map(id -> Payload.withRequestId(type(call), id, success))
                .orElseGet(() -> Payload.of(type(call), success));
    }

    /**
     * Returns the {@code success} response when the stage completes, or an error response if it
     * fails.
     */
    static CompletionStage<Payload> after(
            CompletionStage<Void> done, RpcCall call, byte[] success) {
        return done.handle(
                (_, failure) -> failure == null ? shared(call, success) : failed(call, failure));
    }

    /** Returns a response with the result of the stage, or an error response if the stage fails. */
    static <T> CompletionStage<Payload> result(
            CompletionStage<T> done, RpcCall call, BiConsumer<JsonWriter, T> members) {
        return done.handle(
                (result, failure) ->
                        failure == null
                                ? ok(call, json -> members.accept(json, result))
                                : failed(call, failure));
    }

    static Payload refused(RpcCall call, int errorCode, String message, Consumer<JsonWriter> more) {
        Consumer<JsonWriter> head =
                json -> head(json, call, FAILED, errorCode).text("message", message);
        boolean isGeneric =
                errorCode == UNAVAILABLE && UNCHECKED_READS.contains(call.request().type());
        return Payload.of(
                        isGeneric ? "ErrorResponse" : type(call),
                        JsonWriter.object(head.andThen(more)))
                .withErrorCode(errorCode);
    }

    /** Returns the error response for a request whose JSON has a field of the wrong type. */
    static Payload invalid(RpcCall call, InvalidJsonException why) {
        return refused(call, UNFIT, String.valueOf(why.getMessage()), _ -> {});
    }

    /**
     * Returns the error response for a fault. Any other exception is thrown again, because it is a
     * bug in the server.
     */
    static Payload failed(RpcCall call, Throwable failure) {
        Fault fault =
                StageFailures.fault(failure)
                        .orElseThrow(() -> new CompletionException(StageFailures.cause(failure)));
        return refused(call, code(fault), call.client().message(fault), _ -> {});
    }

    private static JsonWriter head(JsonWriter json, RpcCall call, int resultCode, int errorCode) {
        outcome(json, resultCode, errorCode);
        return json.text("requestId", call.requestId().orElse(null));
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
            case Fault.Busy _, Fault.NoLeader _, Fault.Unavailable _ -> UNAVAILABLE;
        };
    }

    /**
     * Returns the response type for a request. Most types follow the pattern {@code XRequest} and
     * {@code XResponse}, but some do not.
     */
    private static String type(RpcCall call) {
        return switch (call.request().type()) {
            case "AgentSearchRpcRequest" -> "AgentSearchResponse";
            case "AgentDiscoveryRpcRequest" -> "AgentDiscoveryResponse";
            case "AgentEndpointRegisterRpcRequest", "AgentEndpointDeregisterRpcRequest" ->
                    "AgentEndpointOperationResponse";
            case "ServiceQueryRequest" -> "QueryServiceResponse";
            case "SubscribeServiceRequest" -> "SubscribeServiceResponse";
            case "InstanceRequest", "PersistentInstanceRequest" -> "InstanceResponse";
            case "BatchAgentEndpointRequest" -> "AgentEndpointResponse";
            case "ConfigBatchListenRequest" -> "ConfigChangeBatchListenResponse";
            case String type ->
                    type.substring(0, type.length() - "Request".length()).concat("Response");
        };
    }
}
