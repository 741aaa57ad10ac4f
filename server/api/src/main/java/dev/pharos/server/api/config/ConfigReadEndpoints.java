package dev.pharos.server.api.config;

import static dev.pharos.server.api.config.ConfigParams.APP;
import static dev.pharos.server.api.config.ConfigParams.KEY;
import static dev.pharos.server.api.endpoint.Access.APPLICATION;
import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.Api.CONFIG_V1;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;
import static dev.pharos.server.api.endpoint.CommonParams.PAGE;
import static dev.pharos.server.api.endpoint.CommonParams.REQUIRED_PAGE;
import static dev.pharos.server.api.endpoint.Field.raw;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.GrayRelease.AddressRule;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.config.ConfigJson;
import dev.pharos.server.api.response.ConfigResponses;
import dev.pharos.server.api.response.Responses;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.api.response.ResultsV1;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.config.ConfigSearch;
import dev.pharos.server.service.config.ConfigService;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The endpoints with which operators search for configurations and view their metadata. */
public record ConfigReadEndpoints(ConfigService configs, ConfigBodies bodies) implements Endpoints {
    private static final String V1 = "/v1/cs/configs";

    private static final Param<Boolean> WILDCARDS =
            text("search")
                    .known("blur", "accurate")
                    .about("set to blur to use * as a wildcard in the search")
                    .or("blur")
                    .map(kind -> !kind.equals("accurate"));
    private static final Param<ConfigSearch> SEARCH_V3 = ConfigParams.searchV3(WILDCARDS);

    // In API v1 and v2, these search parameters are required, but they may be empty.
    private static final Param<String> DATA_ID_FILTER = raw("dataId").required();
    private static final Param<String> GROUP_FILTER = raw("group").required();
    private static final Param<String> CONTENT_FILTER =
            raw("config_detail")
                    .about("a text that the content must contain")
                    .required()
                    .in(CONFIG_V1, Param.of(_ -> ""));
    private static final Param<List<String>> TAGS = ConfigParams.list("config_tags");
    private static final Param<List<String>> TYPES =
            Param.<List<String>>of(_ -> List.of()).in(CONFIG_V1, ConfigParams.list("types"));
    private static final Param<ConfigSearch> OLD_SEARCH =
            Param.of(
                    r ->
                            new ConfigSearch(
                                    r.get(NAMESPACE),
                                    r.get(DATA_ID_FILTER),
                                    r.get(GROUP_FILTER),
                                    r.get(APP),
                                    r.get(TAGS),
                                    r.get(WILDCARDS) ? r.get(TYPES) : List.of(),
                                    r.get(CONTENT_FILTER),
                                    r.get(WILDCARDS)),
                    WILDCARDS,
                    NAMESPACE,
                    DATA_ID_FILTER,
                    GROUP_FILTER,
                    CONTENT_FILTER,
                    APP,
                    TAGS,
                    TYPES);
    private static final Param<Boolean> WITHOUT_CONTENT = text("withContent").is("false");

    /**
     * The namespace whose configurations are listed. This parameter is required here, although it
     * is optional in other endpoints.
     */
    private static final Param<Namespace> LISTED =
            raw("namespaceId")
                    .required()
                    .in(CONFIG_V1, text("tenant").required())
                    .map(Namespace::of);

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(USER, "Searches for configurations")
                        .at(V1)
                        .when(text("search").is("accurate", "blur"))
                        .takes(OLD_SEARCH, REQUIRED_PAGE, WITHOUT_CONTENT)
                        .immediate(this::searchV1),
                get(USER, "Searches for configurations by name or by content")
                        .at("/v2/cs/config/searchDetail")
                        .takes(OLD_SEARCH, REQUIRED_PAGE)
                        .blocking(request -> withContents(request, search(request), false)),
                get(USER, "Searches for configurations by name or by content")
                        .at(
                                "/v3/admin/cs/config/list",
                                "/v3/console/cs/config/list",
                                "/v3/console/cs/config/searchDetail")
                        .takes(SEARCH_V3, PAGE)
                        .blocking(this::searchV3),
                get(USER, "Lists all configurations of a namespace, without their contents")
                        .at(
                                "/v1/cs/history/configs",
                                "/v2/cs/history/configs",
                                "/v3/admin/cs/history/configs",
                                "/v3/console/cs/history/configs")
                        .takes(LISTED)
                        .blocking(this::all),
                get(APPLICATION, "Shows a configuration with its metadata")
                        .at(V1)
                        .when(text("show").is("all"))
                        .takes(KEY)
                        .immediate(this::detailV1),
                get(APPLICATION, "Shows a configuration with its metadata")
                        .at("/v3/admin/cs/config", "/v3/console/cs/config")
                        .takes(KEY)
                        .immediate(this::detail),
                get(APPLICATION, "Shows the metadata of a configuration")
                        .at("/v1/cs/configs/catalog")
                        .takes(KEY)
                        .immediate(this::metadataV1),
                get(APPLICATION, "Shows a configuration's address-based gray release (beta)")
                        .at(V1)
                        .when(text("beta").is("true"))
                        .takes(KEY)
                        .immediate(this::betaV1),
                get(APPLICATION, "Shows a configuration's address-based gray release (beta)")
                        .at("/v3/admin/cs/config/beta", "/v3/console/cs/config/beta")
                        .takes(KEY)
                        .immediate(this::betaV3));
    }

    private Page<Configuration> search(Request request) {
        return configs.search(
                request.caller(), request.get(OLD_SEARCH), request.get(REQUIRED_PAGE));
    }

    private HttpResponse searchV1(Request request) {
        Page<Configuration> page = search(request);
        return ConfigResponses.asJson(
                request.get(WITHOUT_CONTENT)
                        ? bodies.pageWithoutContents(request.call(), page)
                        : withContents(request, page, !request.get(TAGS).isEmpty()));
    }

    private HttpResponse searchV3(Request request) {
        var page = configs.search(request.caller(), request.get(SEARCH_V3), request.get(PAGE));
        return Results.page(page, ConfigInfoJson::summary);
    }

    private HttpResponse withContents(Request request, Page<Configuration> page, boolean isByTag) {
        boolean hasWildcards = request.get(WILDCARDS);
        return bodies.page(
                request.call(),
                page,
                (json, config) -> ConfigJson.searchResult(json, config, hasWildcards, isByTag));
    }

    private HttpResponse all(Request request) {
        var all = configs.all(request.caller(), request.get(LISTED));
        boolean isV3 = request.api().generation() == 3;
        return Responses.json(
                request,
                JsonWriter.objects(all, isV3 ? ConfigInfoJson::listed : ConfigJson::listed));
    }

    private HttpResponse detailV1(Request request) {
        String tenant = requestedTenant(request).orElse("");
        return ConfigResponses.json(
                formal(request)
                        .map(one -> JsonWriter.object(json -> ConfigJson.all(json, one, tenant)))
                        .orElse(new byte[0]));
    }

    /**
     * Returns the namespace as it is spelled in the parameter {@code tenant}.
     *
     * <p>The public namespace has several spellings. Terraform recreates a configuration if the
     * response uses a different spelling than the request.
     */
    private static Optional<String> requestedTenant(Request request) {
        Namespace namespace = request.get(KEY).namespace();
        return request.call()
                .parameter("tenant")
                .filter(spelling -> Namespace.of(spelling).equals(namespace))
                .map(String::strip);
    }

    /**
     * Shows a configuration. If the configuration does not exist, the console API returns empty
     * data instead of an error. Consoles use this call to check that a name is free before they
     * create a configuration.
     */
    private HttpResponse detail(Request request) {
        Optional<Configuration> found = formal(request);
        if (found.isEmpty() && request.api() == Api.ADMIN_V3) {
            throw FaultException.notFound(request.get(KEY));
        }
        String namespace = requestedTenant(request).orElse(request.get(KEY).namespace().id());
        return found.map(one -> Results.object(json -> ConfigInfoJson.detail(json, one, namespace)))
                .orElseGet(Results::none);
    }

    private HttpResponse betaV1(Request request) {
        ConfigKey key = request.get(KEY);
        return resultV1(
                "query beta ok", beta(request), (json, gray) -> ConfigJson.beta(json, key, gray));
    }

    private HttpResponse metadataV1(Request request) {
        return resultV1(null, formal(request), ConfigJson::metadataWithType);
    }

    private HttpResponse betaV3(Request request) {
        ConfigKey key = request.get(KEY);
        Phrase kind = new Phrase("beta version of configuration");
        GrayRelease gray =
                beta(request).orElseThrow(() -> FaultException.notFound(kind, key.toString()));
        return Results.object(json -> ConfigInfoJson.gray(json, key, gray));
    }

    private Optional<Configuration> formal(Request request) {
        return configs.findFormal(request.caller(), request.get(KEY));
    }

    private Optional<GrayRelease> beta(Request request) {
        return configs.find(request.caller(), request.get(KEY))
                .flatMap(view -> view.value().gray(AddressRule.NAME))
                .filter(gray -> gray.rule() instanceof AddressRule);
    }

    private static <T> HttpResponse resultV1(
            @Nullable String message, Optional<T> found, BiConsumer<JsonWriter, T> members) {
        Consumer<JsonWriter> data =
                json -> json.object("data", one -> members.accept(one, found.orElseThrow()));
        return ConfigResponses.result(
                200, 200, message, found.isPresent() ? data : ResultsV1.NO_DATA);
    }
}
