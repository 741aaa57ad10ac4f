package dev.pharos.server.api.response;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Fault.Topic;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.http.ErrorResponder;
import dev.pharos.server.api.http.ErrorRule;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.InvalidJsonException;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.ResultCode;
import dev.pharos.server.api.json.Timestamps;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The formats of error responses. The status codes are the same as in Nacos, but the error messages
 * differ.
 *
 * <p>In the APIs v1, errors are plain text, except that an unknown path gets the JSON error page
 * that Nacos' clients parse.
 */
public final class ApiErrors implements ErrorResponder {
    public static final ApiErrors NAMING_V1 = new ApiErrors(Format.NAMING_V1, Set.of());
    public static final ApiErrors AUTH_V1 = new ApiErrors(Format.AUTH_V1, Set.of());

    /** The configuration API v1, the console API v1, and the paths outside of all APIs. */
    public static final ApiErrors OTHER_V1 = new ApiErrors(Format.OTHER_V1, Set.of());

    /** The APIs v2 and v3, whose errors have an envelope with a {@link ResultCode}. */
    public static final ApiErrors ENVELOPE = new ApiErrors(Format.ENVELOPE, Set.of());

    private static final Set<String> METHODS =
            Set.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS");
    private static final String PREFLIGHT_SECONDS = "18000";
    private static final String FAILED = "the server failed; its log says why";

    private enum Format {
        NAMING_V1,
        AUTH_V1,
        OTHER_V1,
        ENVELOPE
    }

    private final Format format;
    private final Set<ErrorRule> rules;

    private ApiErrors(Format format, Set<ErrorRule> rules) {
        this.format = format;
        this.rules = rules;
    }

    @Override
    public ApiErrors with(Set<ErrorRule> declared) {
        return new ApiErrors(format, declared);
    }

    public static ApiErrors of(Api api) {
        return switch (api) {
            case NAMING_V1 -> NAMING_V1;
            case AUTH_V1 -> AUTH_V1;
            case CONFIG_V1, CONSOLE_V1, LOADER_V2, PROMETHEUS, OTHER -> OTHER_V1;
            case CONSOLE_V2, V2, AUTH_V3, ADMIN_V3, CONSOLE_V3, CLIENT_V3 -> ENVELOPE;
        };
    }

    @Override
    public HttpResponse response(HttpCall call, Throwable failure) {
        HttpResponse plain =
                switch (failure) {
                    case FaultException refused -> refusal(call, refused.fault());
                    case InvalidJsonException broken ->
                            response(
                                    call,
                                    400,
                                    ResultCode.PARAMETER_MISSING,
                                    broken.phrase().english());
                    default ->
                            format == Format.ENVELOPE
                                    ? Results.refusal(500, ResultCode.SERVER_ERROR, FAILED)
                                    : HttpResponse.text(500, FAILED);
                };
        return call.wantsCodedErrors()
                ? CodedErrors.add(plain, format == Format.ENVELOPE, call, failure)
                : plain;
    }

    private HttpResponse refusal(HttpCall call, Fault fault) {
        return response(
                call, status(fault), code(call, fault), ErrorResponder.message(call, fault));
    }

    private HttpResponse response(HttpCall call, int status, ResultCode code, String reason) {
        return switch (format) {
            case NAMING_V1 -> Responses.acceptedText(call, status, reason);
            case AUTH_V1, OTHER_V1 -> HttpResponse.text(status, reason);

            case ENVELOPE ->
                    rules.contains(ErrorRule.REASON_AS_MESSAGE)
                            ? Results.of(status, code, reason, json -> json.text("data", reason))
                            : Results.refusal(status, code, reason);
        };
    }

    private int status(Fault fault) {
        return switch (fault) {
            case Fault.Invalid invalid -> invalid.topic() == Topic.ACCEPTED_TYPE ? 406 : 400;
            case Fault.TooLarge large -> large.topic() == Topic.BODY ? 413 : 400;
            case Fault.NotFound missing ->
                    switch (format) {
                        case NAMING_V1 -> missing.topic() == Topic.INSTANCE ? 404 : 400;
                        case AUTH_V1 -> 400;
                        case OTHER_V1 -> 404;
                        case ENVELOPE -> missing.topic() == Topic.SERVICE ? 400 : 404;
                    };
            case Fault.FailedPrecondition state ->
                    format == Format.OTHER_V1 || (format == Format.ENVELOPE && isConflict(state))
                            ? 409
                            : 400;
            case Fault.Conflict _ -> 409;
            case Fault.Denied _, Fault.Unauthenticated _ -> 403;
            case Fault.Busy _, Fault.NoLeader _, Fault.Unavailable _ -> 503;
            case Fault.OutcomeUnknown _ -> format == Format.NAMING_V1 ? 500 : 504;
        };
    }

    private static boolean isConflict(Fault.FailedPrecondition state) {
        return switch (state.topic()) {
            case MCP_SERVER, MCP_VERSION, AGENT, VERSION, REQUEST, OVERTAKEN, CHANGED, HELD -> true;
            default -> false;
        };
    }

    private ResultCode code(HttpCall call, Fault fault) {
        return switch (fault) {
            case Fault.Invalid invalid -> code(invalid);
            case Fault.TooLarge _ -> ResultCode.PARAMETER_INVALID;
            case Fault.NotFound missing -> code(missing);
            case Fault.FailedPrecondition state -> code(call.method(), state);
            case Fault.Conflict _ -> ResultCode.CONFLICT;
            case Fault.Denied _, Fault.Unauthenticated _ -> ResultCode.ACCESS_DENIED;
            case Fault.Busy _, Fault.NoLeader _, Fault.Unavailable _, Fault.OutcomeUnknown _ ->
                    ResultCode.SERVER_ERROR;
        };
    }

    private static ResultCode code(Fault.Invalid invalid) {
        if (invalid.value().isEmpty()) {
            return ResultCode.PARAMETER_MISSING;
        }
        return switch (invalid.topic()) {
            case NAMESPACE -> ResultCode.NAMESPACE_INVALID;
            case WEIGHT -> ResultCode.WEIGHT_INVALID;
            case SELECTOR -> ResultCode.SELECTOR_INVALID;
            case NODE_STATE -> ResultCode.NODE_STATE_INVALID;
            default -> ResultCode.PARAMETER_INVALID;
        };
    }

    private ResultCode code(Fault.NotFound missing) {
        if (missing.topic() == Topic.SERVICE
                && rules.contains(ErrorRule.MISSING_SERVICE_AS_INSTANCE_ERROR)) {
            return ResultCode.INSTANCE_INVALID;
        }
        if (rules.contains(ErrorRule.GENERIC_NOT_FOUND)) {
            return ResultCode.NOT_FOUND;
        }
        return switch (missing.topic()) {
            case SERVICE ->
                    rules.contains(ErrorRule.MISSING_SERVICE_AS_SERVER_ERROR)
                            ? ResultCode.SERVER_ERROR
                            : ResultCode.SERVICE_NOT_FOUND;
            case NAMESPACE -> ResultCode.NAMESPACE_NOT_FOUND;
            case MCP_SERVER -> ResultCode.MCP_SERVER_NOT_FOUND;
            case MCP_VERSION -> ResultCode.MCP_VERSION_NOT_FOUND;
            case AGENT -> ResultCode.AGENT_NOT_FOUND;
            case AGENT_VERSION -> ResultCode.AGENT_VERSION_NOT_FOUND;
            default -> ResultCode.NOT_FOUND;
        };
    }

    /**
     * Returns the result code for a failed precondition. The cause is inferred from the HTTP
     * method: a POST fails because the object already exists, and a DELETE fails because the object
     * is in use.
     */
    private static ResultCode code(String method, Fault.FailedPrecondition state) {
        return switch (state.topic()) {
            case SERVICE ->
                    switch (method) {
                        case "POST" -> ResultCode.SERVICE_EXISTS;
                        case "DELETE" -> ResultCode.SERVICE_IN_USE;
                        default -> ResultCode.SERVER_ERROR;
                    };
            case NAMESPACE ->
                    method.equals("POST") ? ResultCode.NAMESPACE_EXISTS : ResultCode.SERVER_ERROR;
            case MCP_VERSION -> ResultCode.MCP_VERSION_EXISTS;
            default -> isConflict(state) ? ResultCode.CONFLICT : ResultCode.SERVER_ERROR;
        };
    }

    @Override
    public HttpResponse notFound(HttpCall call) {
        return switch (format) {
            case NAMING_V1 ->
                    page(
                            call,
                            501,
                            "Not Implemented",
                            "no such api:" + call.method() + ":" + call.path());
            case AUTH_V1, OTHER_V1 -> {
                String reason =
                        "no endpoint has this path (docs/reference/endpoints.md lists"
                                + " all endpoints)";
                yield ConfigResponses.asJson(page(call, 404, "Not Found", reason));
            }
            case ENVELOPE -> {
                String reason = "there is no endpoint for " + call.method() + " " + call.path();
                yield Results.refusal(404, ResultCode.NOT_FOUND, reason);
            }
        };
    }

    @Override
    public HttpResponse methodNotAllowed(HttpCall call, Set<String> allowed) {
        if (format == Format.NAMING_V1) {
            return notAllowedInNaming(call);
        }
        String methods = String.join(", ", allowed);
        if (format != Format.ENVELOPE && call.method().equals("OPTIONS")) {
            return preflight(call, ConfigResponses.json("").withHeader("Allow", methods));
        }
        String reason = "method: " + call.method() + " (expected: " + methods + ")";
        return response(call, 405, ResultCode.SERVER_ERROR, reason).withHeader("Allow", methods);
    }

    private HttpResponse notAllowedInNaming(HttpCall call) {
        if (call.method().equals("OPTIONS") && call.header("Origin").isPresent()) {
            return HttpResponse.text(403, "cross-origin (CORS) requests may only read data");
        }
        String reason = call.method() + " is not supported by the naming API";
        return METHODS.contains(call.method())
                ? notFound(call)
                : page(call, 405, "Method Not Allowed", reason);
    }

    /**
     * Answers a CORS preflight request. A browser sends this request to ask whether a web page from
     * another origin may make a call.
     */
    private static HttpResponse preflight(HttpCall call, HttpResponse response) {
        Optional<String> method = call.header("Access-Control-Request-Method");
        if (method.isEmpty()) {
            return response;
        }
        HttpResponse allowed =
                response.withHeader("Access-Control-Allow-Methods", method.get())
                        .withHeader("Access-Control-Max-Age", PREFLIGHT_SECONDS);
        return call.header("Access-Control-Request-Headers")
                .map(names -> allowed.withHeader("Access-Control-Allow-Headers", names))
                .orElse(allowed);
    }

    private static HttpResponse page(HttpCall call, int status, String error, String message) {
        Consumer<JsonWriter> page =
                json ->
                        json.text("timestamp", Timestamps.iso(System.currentTimeMillis()))
                                .number("status", status)
                                .text("error", error)
                                .text("message", message)
                                .text("path", call.path());
        return HttpResponse.json(status, JsonWriter.object(page));
    }
}
