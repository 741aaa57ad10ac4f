package dev.pharos.server.api.config;

import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;
import static dev.pharos.server.api.endpoint.CommonParams.PAGE;
import static dev.pharos.server.api.endpoint.Field.text;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.response.Responses;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.config.ConfigSearch;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.GrayClients;
import java.util.List;

/**
 * Lists the configurations that have gray releases. Unlike Nacos' search, this list includes
 * configurations that exist only as a gray release.
 */
public record GrayListEndpoints(ConfigService configs) implements Endpoints {
    private static final Param<ConfigSearch> SEARCH =
            Param.of(
                    NAMESPACE,
                    text("dataId").or(""),
                    text("groupName").or("").in(Api.CONFIG_V1, text("group").or("")),
                    (namespace, dataId, group) ->
                            new ConfigSearch(
                                    namespace, dataId, group, "", List.of(), List.of(), true));
    private static final Param<Boolean> WITHOUT_FORMAL =
            text("withoutFormal")
                    .about(
                            "lists only configurations that exist as a gray release alone, with no"
                                    + " version published for all clients")
                    .flag()
                    .or(false);

    /**
     * A configuration that has gray releases.
     *
     * @param hasFormal whether the configuration has a version for all clients
     */
    public record GrayConfig(
            @JsonUnwrapped ConfigKey key,
            boolean hasFormal,
            List<String> grayNames,
            List<GraySummary> grays) {}

    /**
     * A gray release without its content.
     *
     * @param differs whether the content differs from the version for all clients
     */
    public record GraySummary(@JsonUnwrapped GrayClients clients, boolean differs) {}

    /**
     * Returns the endpoints. The list also has a v1 path, for the command {@code pharos config
     * list}. That command uses API v1, because API v3 may require a login when API v1 does not.
     */
    @Override
    public List<Endpoint> endpoints() {
        String summary = "Lists the configurations that have gray releases";
        return List.of(
                get(USER, summary)
                        .at("/v1/cs/configs/grays")
                        .takes(SEARCH, WITHOUT_FORMAL, PAGE)
                        .blocking(r -> Responses.object(r, json -> json.members(list(r)))),
                get(USER, summary)
                        .at("/v3/console/ops/config/grays")
                        .takes(SEARCH, WITHOUT_FORMAL, PAGE)
                        .answersPage(GrayConfig.class, this::list));
    }

    private Page<GrayConfig> list(Request request) {
        List<ConfigView> found =
                configs.searchGrays(request.caller(), request.get(SEARCH)).stream()
                        .filter(view -> !request.get(WITHOUT_FORMAL) || view.formal().isEmpty())
                        .toList();
        return Page.of(found, request.get(PAGE)).map(GrayListEndpoints::describe);
    }

    private static GrayConfig describe(ConfigView view) {
        return new GrayConfig(
                view.key(),
                view.formal().isPresent(),
                view.grays().stream().map(gray -> gray.rule().name()).toList(),
                view.grays().stream().map(gray -> describe(gray, view)).toList());
    }

    private static GraySummary describe(GrayRelease gray, ConfigView view) {
        String formalMd5 = view.formal().map(formal -> formal.content().md5()).orElse("");
        return new GraySummary(
                GrayClients.of(gray.rule()), !formalMd5.equals(gray.content().md5()));
    }
}
