package dev.pharos.server.api.node;

import static dev.pharos.server.api.endpoint.Access.ADMIN;
import static dev.pharos.server.api.endpoint.Access.ANYONE;
import static dev.pharos.server.api.endpoint.Access.NEIGHBOUR;
import static dev.pharos.server.api.endpoint.Field.raw;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Language;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.ResultCode;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.api.response.ResultsV1;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Serves the node's liveness, readiness and settings to probes and consoles.
 *
 * @param stateV1 returns the node's mode and settings for API v1. The result depends on the port
 *     that receives the request
 * @param healthFor returns the health as the caller may see it
 * @param self returns the id of this node
 */
public record StateEndpoints(
        Supplier<ServerState> stateV1,
        Supplier<ServerState> stateV3,
        Function<HttpCall, NodeHealth> healthFor,
        Supplier<NodeId> self)
        implements Endpoints {
    /** The path at which Nacos and every release of Pharos tell their mode. */
    public static final String STATE_PATH = "/v1/console/server/state";

    /** The header of the state that holds the node's id. Other nodes read it. */
    public static final String NODE_HEADER = "Pharos-Node";

    /** The notice that tells users of Nacos' own console where to find Pharos' web console. */
    private static final String GUIDE =
            "The web console is at this node's HTTP port and context path, usually"
                    + " http://HOST:8848/nacos/";

    private static final Pattern LANGUAGE_TAG =
            Pattern.compile("[A-Za-z]{2,3}([-_][A-Za-z]{2,4})?");
    private static final String CHINESE = "zh-CN";

    /** The warning that consoles show above the login form if clients need no login. */
    private static final Phrase OPEN =
            new Phrase(
                    "Applications need no login, so anyone in the trusted networks can read and"
                            + " change a configuration whose name they know. To require a"
                            + " login, set"
                            + " nacos.core.auth.enabled=true.");

    private static final Param<Optional<String>> LANGUAGE =
            text("language")
                    .about("a language tag such as en-US")
                    .optional()
                    .in(Api.CONSOLE_V1, raw("language").optional());

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(ANYONE, "Succeeds as long as the node is running")
                        .at(
                                "/v1/console/health/liveness",
                                "/v2/console/health/liveness",
                                "/v3/console/health/liveness",
                                "/v3/admin/core/state/liveness")
                        .immediate(request -> health(request, Optional.empty())),
                // Nacos' maintainer client 3.0 uses the path /v3/admin/core/ops/readiness.
                get(
                                ANYONE,
                                "Shows whether the node is ready, and which features are"
                                        + " unavailable. Returns 503 if clients should use another"
                                        + " node")
                        .at(
                                "/v1/console/health/readiness",
                                "/v2/console/health/readiness",
                                "/v3/console/health/readiness",
                                "/v3/admin/core/state/readiness",
                                "/v3/admin/core/ops/readiness")
                        .immediate(this::readiness),
                get(
                                ANYONE,
                                "Returns UP if the node accepts writes of persistent data."
                                        + " Otherwise returns DOWN with the reason")
                        .at("/v1/cs/health")
                        .immediate(this::writeHealth),
                get(NEIGHBOUR, "Shows the node's mode, login settings and limits")
                        .at(STATE_PATH, "/v3/console/server/state", "/v3/admin/core/state")
                        .immediate(this::showState),
                get(NEIGHBOUR, "Returns the notice for the login page of a console")
                        .at("/v1/console/server/announcement", "/v3/console/server/announcement")
                        .takes(LANGUAGE)
                        .immediate(this::announcement),
                get(ANYONE, "Returns a notice with the address of the web console")
                        .at("/v1/console/server/guide", "/v3/console/server/guide")
                        .immediate(request -> notice(request, GUIDE)),
                get(ADMIN, "Returns an empty response, because Pharos has no CMDB")
                        .at("/v1/cmdb/ops/label")
                        .takes(text("entry").optional(), text("label").optional())
                        .immediate(_ -> HttpResponse.empty(200)));
    }

    private HttpResponse readiness(Request request) {
        NodeHealth health = healthFor.apply(request.call());
        Optional<String> unready =
                health.unreadyReason().get().map(fault -> "not ready: " + fault.message());
        if (unready.isEmpty()) {
            return health(request, health.limitation());
        }
        return request.api() == Api.CONSOLE_V1
                ? HttpResponse.text(503, unready.get())
                : Results.refusal(503, ResultCode.SERVER_ERROR, unready.get());
    }

    private static HttpResponse health(Request request, Optional<String> limitation) {
        return request.api() == Api.CONSOLE_V1
                ? HttpResponse.text(200, limitation.orElse("OK"))
                : Results.text(limitation.orElse("ok"));
    }

    private HttpResponse writeHealth(Request request) {
        NodeHealth health = healthFor.apply(request.call());
        return HttpResponse.text(
                200, health.refusal().get().map(fault -> "DOWN:" + fault.message()).orElse("UP"));
    }

    /**
     * Shows the node's mode, login settings and limits. Only the admin API wraps them in an object
     * with {@code code}, {@code message} and {@code data}.
     */
    private HttpResponse showState(Request request) {
        return request.api() == Api.ADMIN_V3
                ? Results.object(state(request)::write)
                : HttpResponse.json(200, JsonWriter.object(state(request)::write))
                        .withHeader(NODE_HEADER, self.get().value());
    }

    /**
     * Returns the login warning in the requested language, or an empty text if clients need a
     * login. The default language is Chinese, as in Nacos.
     */
    private HttpResponse announcement(Request request) {
        String tag = request.get(LANGUAGE).orElse(CHINESE);
        if (!LANGUAGE_TAG.matcher(tag).matches()) {
            throw FaultException.invalid("language", tag, new Phrase("a language such as en-US"));
        }
        Language language = Language.of(tag.split("[-_]", -1)[0]);
        return notice(request, state(request).login().isRequired() ? "" : language.text(OPEN));
    }

    private ServerState state(Request request) {
        return (request.api() == Api.CONSOLE_V1 ? stateV1 : stateV3).get();
    }

    private static HttpResponse notice(Request request, String text) {
        return request.api() == Api.CONSOLE_V1 ? ResultsV1.text(200, text) : Results.text(text);
    }
}
