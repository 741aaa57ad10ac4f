package dev.pharos.server.api.node;

import static dev.pharos.server.api.endpoint.Access.ADMIN;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.endpoint.Field.textOrJson;

import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.response.Responses;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.api.response.ResultsV1;
import java.util.List;
import java.util.function.BiPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the log level of a log file until the next restart, as Nacos 2.5.1 and 3.0.3 do.
 *
 * @param levels takes the name of a log file and the name of a log level, sets the level, and
 *     returns whether both names are known
 */
public record LogLevelEndpoints(BiPredicate<String, String> levels) implements Endpoints {

    private static final String SUMMARY =
            "Sets the log level of a log file, until the next restart";

    private static final Param<JsonObject> BODY = Field.jsonObject("logName", "logLevel");
    private static final Param<String> FILE = field("logName");
    private static final Param<String> LEVEL = field("logLevel");

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                put(ADMIN, SUMMARY)
                        .at(
                                "/v1/ns/operator/log",
                                "/v1/ns/ops/log",
                                "/v3/admin/ns/ops/log",
                                "/v3/admin/cs/ops/log")
                        .takes(FILE, LEVEL)
                        .immediate(request -> set(request, Responses.ok(request))),
                put(ADMIN, SUMMARY)
                        .at("/v1/cs/ops/log", "/v1/core/ops/log")
                        .takes(FILE, LEVEL)
                        .immediate(request -> set(request, HttpResponse.text(200, "200"))),
                put(ADMIN, SUMMARY)
                        .at("/v2/core/ops/log")
                        .takes(FILE, LEVEL)
                        .immediate(request -> set(request, ResultsV1.of(ResultsV1.NO_DATA))),
                put(ADMIN, SUMMARY)
                        .at("/v3/admin/core/ops/log")
                        .takes(FILE, LEVEL)
                        .immediate(request -> set(request, Results.none())));
    }

    /**
     * Returns the request parameter with the given name. API v3 accepts the parameter in a form or
     * in a JSON body, because Nacos' maintainer client 3.0 sends a form but Nacos' documentation
     * describes JSON.
     */
    private static Param<String> field(String name) {
        return text(name)
                .required()
                .in(Api.V2, BODY.map(json -> json.text(name, "")))
                .in(Api.ADMIN_V3, textOrJson(name).required());
    }

    /**
     * Sets the log level. If the log file or the level is unknown, this logs a warning but still
     * reports success, as Nacos does.
     */
    private HttpResponse set(Request request, HttpResponse done) {
        if (!levels.test(request.get(FILE), request.get(LEVEL))) {
            logger(request.api())
                    .warn(
                            "ignored an unknown log file or log level: logName={} logLevel={}",
                            request.get(FILE),
                            request.get(LEVEL));
        }
        return done;
    }

    /** Returns a logger that writes to the log file of an API. */
    private static Logger logger(Api api) {
        return switch (api) {
            case NAMING_V1 -> LoggerFactory.getLogger("dev.pharos.decision.naming");
            case CONFIG_V1 -> LoggerFactory.getLogger("dev.pharos.decision.config");
            default -> LoggerFactory.getLogger(LogLevelEndpoints.class);
        };
    }
}
