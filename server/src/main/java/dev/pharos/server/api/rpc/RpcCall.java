package dev.pharos.server.api.rpc;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.naming.GroupedNames;
import dev.pharos.server.spi.Caller;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A parsed request with its client.
 *
 * @param caller origin of the request, with its user
 * @param requestId repeated in the response, if the client sent one
 */
record RpcCall(
        ConnectedClient client,
        Caller caller,
        Payload request,
        JsonObject json,
        Optional<String> requestId) {
    /** Handler of one type of request. */
    interface Answerer {
        CompletionStage<Payload> answer(RpcCall call);
    }

    private static final int ID_MAX = 1000;

    /** A request id that is not text is ignored: clients do not need it to match the response. */
    static RpcCall of(ConnectedClient client, String user, Payload request, JsonObject json) {
        Optional<String> id = json.scalar("requestId").filter(text -> text.length() <= ID_MAX);
        return new RpcCall(client, client.caller(user), request, json, id);
    }

    /**
     * Returns a copy without the body, so that a waiting response keeps nothing large in memory.
     */
    RpcCall withoutBody() {
        byte[] nothing = {'{', '}'};
        return new RpcCall(
                client,
                caller,
                Payload.of(request.type(), nothing),
                Json.parse(nothing),
                requestId);
    }

    /**
     * Returns the caller of a change, with its token, because a protected namespace asks for a
     * login.
     */
    Caller writer() {
        return caller.withToken(() -> RpcAuthenticator.token(request));
    }

    /** Returns the service of a naming request, which sends group and name separately. */
    ServiceName service() {
        return GroupedNames.service(
                Namespace.ofServices(json.text("namespace", "")),
                json.text("groupName", ""),
                json.text("serviceName", ""));
    }

    /** Returns whether the request's {@code type} member has this value. */
    boolean hasText(String type) {
        return json.text("type", "").equals(type);
    }
}
