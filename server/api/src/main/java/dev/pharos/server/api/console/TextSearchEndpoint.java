package dev.pharos.server.api.console;

import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.CommonParams.PAGE_NUMBER;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.core.model.Namespace;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.config.search.TextSearchService;
import dev.pharos.server.service.config.search.TextSearchService.TextSearch;
import java.util.List;
import java.util.Optional;

/** Searches the configurations of all namespaces for a text or a property key. */
public record TextSearchEndpoint(TextSearchService searches) implements Endpoints {
    private static final Param<String> TEXT =
            text("text")
                    .about(
                            "the text or property key (such as server.port) to search for, ignoring"
                                    + " case")
                    .required();
    private static final Param<Optional<Namespace>> NAMESPACE =
            text("namespaceId")
                    .about("the default is all namespaces that the user may read")
                    .as(Namespace::of)
                    .optional();
    private static final Param<Page.Request> PAGE =
            Param.of(
                    PAGE_NUMBER,
                    text("pageSize").integer(1, 500).or(100),
                    (number, size) -> Page.Request.of(number, size));

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(
                                USER,
                                "Searches the configurations of all namespaces for a text or a"
                                        + " property key")
                        .atOps("/config/search")
                        .takes(TEXT, NAMESPACE, PAGE)
                        .answers(TextSearch.class, this::search));
    }

    private TextSearch search(Request r) {
        return searches.search(r.caller(), r.get(TEXT), r.get(NAMESPACE), r.get(PAGE));
    }
}
