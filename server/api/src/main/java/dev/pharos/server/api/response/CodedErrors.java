package dev.pharos.server.api.response;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Language;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.http.ErrorResponder;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.InvalidJsonException;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.service.account.LoginService;

/**
 * Adds the field {@code error} to an error response, if the request asks for it with {@link
 * HttpCall#ERRORS_HEADER}. That field has the code of the fault, its values, and its whole message
 * in each language. All other callers get the response of Nacos' API unchanged.
 */
public final class CodedErrors {

    /** The code of an error, and its values by their names. */
    private record Coded(String code, JsonObject values) {
        Coded(String code) {
            this(code, JsonObject.EMPTY);
        }

        Coded with(String name, Object value) {
            return new Coded(code, values.with(name, value.toString()));
        }

        Coded withTopic(String topic, boolean applies) {
            return applies ? with("topic", topic) : this;
        }
    }

    private CodedErrors() {}

    /**
     * Adds the field to the response for a failure. A plain text first gets an envelope like that
     * of the APIs v2 and v3.
     */
    static HttpResponse add(
            HttpResponse plain, boolean hasEnvelope, HttpCall call, Throwable failure) {
        JsonObject error =
                switch (failure) {
                    case FaultException refused ->
                            error(
                                    coded(refused.fault()),
                                    ErrorResponder.phrase(call, refused.fault()));
                    case InvalidJsonException broken ->
                            error(
                                    new Coded("invalid-json").with("reason", broken.phrase()),
                                    broken.phrase());
                    default -> null;
                };
        if (error == null) {
            return plain;
        }
        String body = new String(plain.body(), UTF_8);
        JsonObject envelope =
                hasEnvelope
                        ? Json.parse(body)
                        : JsonObject.EMPTY.with("code", plain.status()).with("message", body);
        return HttpResponse.json(plain.status(), envelope.with("error", error).json());
    }

    private static JsonObject error(Coded coded, Phrase message) {
        JsonObject error =
                JsonObject.EMPTY
                        .with("code", coded.code())
                        .with("values", coded.values())
                        .with("en", message.english());
        for (Language language : Language.translations()) {
            error = error.with(language.toString(), language.text(message));
        }
        return error;
    }

    /**
     * Returns the code and the values of a fault. The value {@code topic} marks the refusals that
     * the console answers in a special way.
     */
    private static Coded coded(Fault fault) {
        return switch (fault) {
            case Fault.Invalid one ->
                    new Coded(one.topic() == Fault.Topic.UNKNOWN_NODE ? "not-found" : "invalid")
                            .with("field", one.field())
                            .with("value", one.shownValue())
                            .with("expected", one.expected())
                            .withTopic("syntax", one.topic() == Fault.Topic.SYNTAX);
            case Fault.NotFound one ->
                    new Coded("not-found").with("kind", one.kind()).with("name", one.name());
            case Fault.FailedPrecondition one ->
                    new Coded(
                                    switch (one.topic()) {
                                        case UNCONFIRMED -> "unconfirmed";
                                        case CHANGED -> "changed";
                                        case EMPTY_SELECTION -> "not-found";
                                        default -> "failed-precondition";
                                    })
                            .with("kind", one.kind())
                            .with("name", one.name())
                            .with("reason", one.reason())
                            .withTopic("overtaken", one.topic() == Fault.Topic.OVERTAKEN);
            case Fault.Conflict one ->
                    new Coded("conflict")
                            .with("configuration", one.key())
                            .with("expectedMd5", one.expectedMd5())
                            .with("foundMd5", one.foundMd5());
            case Fault.Denied one ->
                    new Coded("denied")
                            .with("action", one.action())
                            .with("resource", one.resource());
            case Fault.Unauthenticated one ->
                    new Coded("unauthenticated")
                            .with("reason", one.reason())
                            .withTopic("password", one.equals(LoginService.WRONG_PASSWORD));
            case Fault.TooLarge one ->
                    new Coded("too-large")
                            .with("field", one.field())
                            .with("size", one.size())
                            .with("limit", one.limit());
            case Fault.Busy one ->
                    new Coded("busy").with("queue", one.queue()).with("limit", one.limit());
            case Fault.NoLeader one ->
                    new Coded("no-leader").with("cause", one.cause()).with("remedy", one.remedy());
            case Fault.Unavailable one ->
                    new Coded("unavailable")
                            .with("cause", one.cause())
                            .with("remedy", one.remedy());
            case Fault.OutcomeUnknown one ->
                    new Coded("outcome-unknown")
                            .with("waitedMillis", one.waited().toMillis())
                            .with("cause", one.cause());
        };
    }
}
