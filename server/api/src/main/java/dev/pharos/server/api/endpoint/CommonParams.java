package dev.pharos.server.api.endpoint;

import static dev.pharos.server.api.endpoint.Api.CONFIG_V1;
import static dev.pharos.server.api.endpoint.Api.NAMING_V1;
import static dev.pharos.server.api.endpoint.Field.raw;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.core.model.AllowedCharacters;
import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.service.Page;
import java.util.List;
import java.util.Optional;

/** The parameters that endpoints of several features share. */
public final class CommonParams {
    private static final int NAMESPACE_MAX = 64;

    /** The namespace of a service or configuration. The default is the public namespace. */
    public static final Param<Namespace> NAMESPACE =
            text("namespaceId")
                    .formerly("tenant")
                    .topic(Fault.Topic.NAMESPACE)
                    .createdAs(AllowedCharacters.WORD, NAMESPACE_MAX)
                    .as(Namespace::of)
                    .or(Namespace.PUBLIC)
                    .in(
                            NAMING_V1,
                            raw("namespaceId").as(Namespace::ofServices).or(Namespace.PUBLIC))
                    .in(CONFIG_V1, raw("tenant").as(Namespace::of).or(Namespace.PUBLIC));

    /** The namespaces to which a link or a webhook is limited. */
    public static final Param<Optional<List<Namespace>>> NAMESPACES =
            raw("namespaces")
                    .about("Comma-separated namespace ids. Leave it empty for all namespaces.")
                    .as(list -> CommaList.parse(list).stream().map(Namespace::ofId).toList())
                    .optional();

    public static final Param<Integer> PAGE_NUMBER = text("pageNo").integer().or(1);

    public static final Param<Page.Request> PAGE =
            Param.of(PAGE_NUMBER, text("pageSize").integer().or(100), CommonParams::page);

    private static final Param<Integer> NUMBER = text("pageNo").integer().required();
    private static final Param<Integer> SIZE = text("pageSize").integer().required();

    /** The page number and the page size, for endpoints that require both. */
    public static final Param<Page.Request> REQUIRED_PAGE =
            Param.of(NUMBER, SIZE, CommonParams::page)
                    .in(NAMING_V1, Param.of(NUMBER, SIZE, CommonParams::lenientPage));

    /** Whether to collect the result from all nodes instead of only this node. */
    public static final Param<Boolean> AGGREGATION =
            text("aggregation").about("set to false to ask only this node").plainFlag().or(true);

    private CommonParams() {}

    /**
     * Returns a page request for the naming API v1, in which a page number below 1 means the first
     * page.
     */
    public static Page.Request lenientPage(int number, int size) {
        return new Page.Request(Math.max(1, number), size);
    }

    private static Page.Request page(int number, int size) {
        return Page.Request.of(number, size);
    }
}
