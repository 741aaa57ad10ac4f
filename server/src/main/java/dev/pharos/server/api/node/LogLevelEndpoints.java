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
 * Sets the levels of log files until the process ends. Source: Nacos 2.5.1 and 3.0.3.
 *
 * @param levels sets the level of a file, by their names; returns whether both exist
 */
public record LogLevelEndpoints(BiPredicate<String, String> levels) implements Endpoints {

    private static final String SUMMARY = "Sets the level of a log file";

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

    /** In v3 the maintainer client of 3.0 sends a form, and the documentation has JSON. */
    private static Param<String> field(String name) {
        return text(name)
                .required()
                .in(Api.V2, BODY.map(json -> json.text(name, "")))
                .in(Api.ADMIN_V3, textOrJson(name).required());
    }

    /** An unknown file or level is no error, as in Nacos, but is logged. */
    private HttpResponse set(Request request, HttpResponse done) {
        if (!levels.test(request.get(FILE), request.get(LEVEL))) {
            logger(request.api())
                    .warn(
                            "log level without effect: logName={} logLevel={}",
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
