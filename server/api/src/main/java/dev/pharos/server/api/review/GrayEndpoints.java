package dev.pharos.server.api.review;

import static dev.pharos.server.api.config.ConfigParams.KEY;
import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.Field.exact;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.endpoint.VersionDigests.EXPECTED;
import static dev.pharos.server.api.review.ReviewParams.RULE;

import dev.pharos.core.config.GrayRelease;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.service.review.GrayService;
import java.util.List;
import java.util.Optional;

/**
 * Manages the gray release of one configuration. The endpoints start a gray release, extend it to
 * more clients, publish its content to all clients, or stop it.
 */
public record GrayEndpoints(GrayService grays) implements Endpoints {

    private static final Param<Optional<String>> CONTENT =
            exact("content")
                    .about("if this parameter is omitted, the gray release keeps its content")
                    .optional();

    private static final Param<String> NAME =
            text("name")
                    .about(
                            "the name of the gray release: 'beta' if it selects clients by address"
                                    + " or percentage, or 'tag_TAG' if it selects them by the tag"
                                    + " TAG")
                    .or(GrayRelease.AddressRule.NAME);

    private static final Param<Optional<String>> MD5 =
            text("md5")
                    .about(
                            "promotes the gray release only if the content of the gray release has"
                                    + " this md5")
                    .optional();

    private static final Param<Boolean> FORCE =
            text("force")
                    .about(
                            "promotes the gray release even if another version was published for"
                                    + " all clients after the gray release began. That version is"
                                    + " overwritten")
                    .flag()
                    .or(false);

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                put(
                                USER,
                                "Starts a gray release, or extends it to more clients. The clients"
                                        + " are selected by IP address or by percentage")
                        .atOps("/config/gray")
                        .takes(KEY, RULE, CONTENT, EXPECTED)
                        .confirms(
                                r ->
                                        grays.release(
                                                r.caller(),
                                                r.get(KEY),
                                                r.get(CONTENT),
                                                r.get(RULE))),
                post(
                                USER,
                                "Publishes the content of a gray release to all clients, and ends"
                                        + " the gray release")
                        .atOps("/config/gray/promote")
                        .takes(KEY, NAME, MD5, FORCE, EXPECTED)
                        .confirms(this::promote),
                delete(USER, "Stops a gray release")
                        .atOps("/config/gray")
                        .takes(KEY, NAME, EXPECTED)
                        .confirms(r -> grays.stop(r.caller(), r.get(KEY), r.get(NAME))));
    }

    private void promote(Request r) {
        grays.promote(r.caller(), r.get(KEY), r.get(NAME), r.get(MD5), r.get(FORCE));
    }
}
