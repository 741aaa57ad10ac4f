package dev.pharos.server.api.rpc;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.naming.GroupedNames;
import dev.pharos.server.spi.Caller;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A parsed gRPC request and its client.
 *
 * @param caller the address and the user that the request comes from
 * @param requestId the id to repeat in the response, if the client sent an id
 */
record RpcCall(
        ConnectedClient client,
        Caller caller,
        Payload request,
        JsonObject json,
        Optional<String> requestId) {
    /** Handles one type of request. */
    interface Answerer {
        CompletionStage<Payload> answer(RpcCall call);
    }

    private static final int ID_MAX = 1000;

    /**
     * Creates a call. An invalid request id is ignored, because clients can match a response to its
     * request without the id.
     */
    static RpcCall of(ConnectedClient client, Caller caller, Payload request, JsonObject json) {
        Optional<String> id = json.scalar("requestId").filter(text -> text.length() <= ID_MAX);
        return new RpcCall(client, caller, request, json, id);
    }

    /**
     * Returns a copy of this call without the request body. Keep the copy while the response is
     * pending, so that a large body can be garbage collected.
     */
    RpcCall withoutBody() {
        Payload bare = Payload.of(request.type(), new byte[] {'{', '}'});
        return new RpcCall(client, caller, bare, JsonObject.EMPTY, requestId);
    }

    /**
     * Returns the caller together with its access token. Writes need the token, because a protected
     * namespace requires a login.
     */
    Caller writer() {
        return caller.withToken(() -> RpcAuthenticator.token(request));
    }

    /**
     * Returns the service that the request names in its fields for the namespace, the group and the
     * name.
     */
    ServiceName service() {
        return GroupedNames.service(
                Namespace.ofServices(json.text("namespace", "")),
                json.text("groupName", ""),
                json.text("serviceName", ""));
    }

    /**
     * Returns true if the field {@code type} of the request is {@code register}, and false if it is
     * {@code deregister}. Fails with {@code Invalid} for any other type.
     */
    boolean registers(String register, String deregister) {
        String type = json.text("type", "");
        if (!type.equals(register) && !type.equals(deregister)) {
            Phrase expected = new Phrase("{register} or {deregister}");
            throw FaultException.invalid(
                    "type",
                    type,
                    expected.with("register", register).with("deregister", deregister));
        }
        return type.equals(register);
    }

    /**
     * Returns a text field of the request. The result is empty if the field is missing or blank.
     */
    Optional<String> text(String name) {
        return json.text(name).filter(text -> !text.isBlank());
    }
}
