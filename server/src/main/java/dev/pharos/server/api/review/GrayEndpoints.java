package dev.pharos.server.api.review;

import static dev.pharos.server.api.config.ConfigParams.KEY;
import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.Field.exact;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.review.ReviewParams.RULE;
import static dev.pharos.server.api.review.ReviewParams.paths;

import dev.pharos.core.config.GrayRelease;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.review.GrayService;
import java.util.List;
import java.util.Optional;

/** Steps of the gray release of one configuration. */
public record GrayEndpoints(GrayService grays) implements Endpoints {

    private static final Param<Optional<String>> CONTENT =
            exact("content").about("without it, the gray release keeps its content").optional();

    private static final Param<String> NAME =
            text("name").about("beta, or tag_TAG").or(GrayRelease.AddressRule.NAME);

    private static final Param<Optional<String>> MD5 =
            text("md5").about("that the gray release must have").optional();

    private static final Param<Boolean> FORCE =
            text("force")
                    .about("also if that undoes a later publish for all clients")
                    .flag()
                    .or(false);

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                put(USER, "Starts a gray release by addresses or percentage, or widens it")
                        .at(paths("/config/gray"))
                        .takes(KEY, RULE, CONTENT)
                        .blocking(this::release),
                post(USER, "Publishes a gray release for all clients, and ends it")
                        .at(paths("/config/gray/promote"))
                        .takes(KEY, NAME, MD5, FORCE)
                        .blocking(this::promote),
                delete(USER, "Stops a gray release")
                        .at(paths("/config/gray"))
                        .takes(KEY, NAME)
                        .blocking(this::stop));
    }

    private HttpResponse release(Request request) {
        grays.release(request.caller(), request.get(KEY), request.get(CONTENT), request.get(RULE));
        return Results.flag(true);
    }

    private HttpResponse promote(Request request) {
        grays.promote(
                request.caller(),
                request.get(KEY),
                request.get(NAME),
                request.get(MD5),
                request.get(FORCE));
        return Results.flag(true);
    }

    private HttpResponse stop(Request request) {
        grays.stop(request.caller(), request.get(KEY), request.get(NAME));
        return Results.flag(true);
    }
}
