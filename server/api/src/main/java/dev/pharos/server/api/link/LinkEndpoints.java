package dev.pharos.server.api.link;

import static dev.pharos.server.api.endpoint.Access.ADMIN;
import static dev.pharos.server.api.endpoint.Access.NEIGHBOUR;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.endpoint.VersionDigests.EXPECTED;
import static dev.pharos.server.api.link.LinkParams.OPTIONS;

import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoint.Form;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.link.LinkPreview;
import dev.pharos.server.service.link.LinkReport;
import dev.pharos.server.service.link.LinkService;
import dev.pharos.server.service.link.LinkService.Removal;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Manages the links to other servers. Nacos has no such endpoints.
 *
 * @param version returns the version of this release
 */
public record LinkEndpoints(LinkService links, Supplier<String> version) implements Endpoints {

    private static final Param<String> NAME = text("name").required();
    private static final Param<Optional<String>> SELECTED =
            text("name").about("The default is all links.").optional();
    private static final Param<Boolean> CLIENTS =
            text("clients")
                    .about(
                            "Whether to search the other side for its clients, and to add the"
                                    + " checklist for a move. This takes up to 8 seconds.")
                    .strictFlag()
                    .or(false);
    private static final Param<Boolean> FORCE =
            text("force")
                    .about("Whether a new direction may delete or overwrite configurations.")
                    .strictFlag()
                    .or(false);
    private static final Param<List<String>> CONFIGS =
            text("configurations")
                    .about("Comma-separated names as the status shows them, or * for all.")
                    .as(list -> list.equals("*") ? List.<String>of() : names(list))
                    .required();

    /** The configurations that the link will overwrite or remove. */
    public record LinkOverwrite(List<String> configurations) {}

    /** The id and the release of a cluster. */
    public record ClusterIdentity(String id, String version) {}

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(ADMIN, "Lists the links to other servers, with their status")
                        .atOps("/link")
                        .takes(SELECTED, CLIENTS)
                        .answersList(
                                LinkReport.class,
                                r -> links.reports(r.caller(), r.get(SELECTED), r.get(CLIENTS))),
                post(ADMIN, "Shows what a new link would copy, and changes nothing")
                        .atOps("/link/preview")
                        .takes(NAME, OPTIONS)
                        .answers(
                                LinkPreview.class,
                                r -> links.preview(r.caller(), r.get(NAME), r.get(OPTIONS))),
                post(ADMIN, "Adds a link")
                        .atOps("/link")
                        .takes(NAME, OPTIONS)
                        .confirms(r -> links.add(r.caller(), r.get(NAME), r.get(OPTIONS))),
                put(ADMIN, "Changes only the given options of a link")
                        .atOps("/link")
                        .takes(NAME, OPTIONS, FORCE, EXPECTED)
                        .confirms(this::change),
                delete(ADMIN, "Removes a link and its copies of instances")
                        .atOps("/link")
                        .takes(NAME, EXPECTED)
                        .answers(Removal.class, r -> links.remove(r.caller(), r.get(NAME))),
                post(ADMIN, "Lets a link overwrite or remove configurations that it has kept")
                        .atOps("/link/overwrite")
                        .takes(NAME, CONFIGS)
                        .answers(LinkOverwrite.class, this::overwrite),
                get(NEIGHBOUR, "Tells the link of another cluster that this server is a Pharos")
                        .at("/v3/admin/ops/link/identity")
                        .returns(Form.ONE, ClusterIdentity.class)
                        .immediate(_ -> identity()));
    }

    private static List<String> names(String list) {
        List<String> names = CommaList.parse(list);
        if (names.isEmpty()) {
            throw Field.invalid(
                    "configurations",
                    list,
                    new Phrase("names such as public/DEFAULT_GROUP/app.yaml, or *"));
        }
        return names;
    }

    private void change(Request r) {
        links.change(r.caller(), r.get(NAME), r.get(OPTIONS), r.get(FORCE));
    }

    private LinkOverwrite overwrite(Request r) {
        return new LinkOverwrite(links.overwrite(r.caller(), r.get(NAME), r.get(CONFIGS)));
    }

    /** Writes the response by hand, because the other side asks for it at each connection. */
    private HttpResponse identity() {
        return Results.object(
                json -> json.text("id", links.here().id().get()).text("version", version.get()));
    }
}
