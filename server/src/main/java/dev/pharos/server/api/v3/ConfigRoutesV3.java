package dev.pharos.server.api.v3;

import static dev.pharos.server.api.http.Route.blocking;
import static dev.pharos.server.api.http.Route.prompt;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.shared.RequestFields;
import dev.pharos.server.api.shared.Results;
import dev.pharos.server.service.config.ConfigSearch;
import dev.pharos.server.service.config.ConfigService;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@code cs/config}: reads and finds configurations. */
final class ConfigRoutesV3 {
    /** Parameters of {@link #search}. */
    static final String CRITERIA =
            "dataId, groupName, appName, configTags, type, configDetail, namespaceId";

    private static final String SEARCH = CRITERIA + ", search, pageNo, pageSize";

    private final ConfigService configs;

    ConfigRoutesV3(ConfigV3.Services services) {
        this.configs = services.configs();
    }

    /** Returns the routes of the admin API. */
    List<Route> admin(String base) {
        return List.of(
                prompt("GET", base + "/config", this::detail)
                        .taking("dataId*, groupName*, namespaceId"),
                blocking("GET", base + "/config/list", this::list).taking(SEARCH),
                prompt("GET", base + "/config/beta", this::beta)
                        .taking("dataId*, groupName*, namespaceId"));
    }

    /** Returns the routes of the console API. */
    List<Route> console(String base) {
        return List.of(
                prompt("GET", base + "/config", this::detailOrNull)
                        .taking("dataId*, groupName*, namespaceId"),
                blocking("GET", base + "/config/list", this::list).taking(SEARCH),
                blocking("GET", base + "/config/searchDetail", this::list).taking(SEARCH),
                prompt("GET", base + "/config/beta", this::beta)
                        .taking("dataId*, groupName*, namespaceId"));
    }

    private CompletionStage<HttpResponse> detail(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        Configuration found =
                find(fields)
                        .orElseThrow(
                                () ->
                                        new FaultException(
                                                new Fault.NotFound(
                                                        "configuration",
                                                        fields.config(ConfigV3.GROUP).toString())));
        return completedStage(Results.object(json -> ConfigInfoJson.detail(json, found)));
    }

    /** A console asks whether a configuration exists before it creates one. */
    private CompletionStage<HttpResponse> detailOrNull(HttpCall call) {
        return completedStage(
                find(new RequestFields(call))
                        .map(found -> Results.object(json -> ConfigInfoJson.detail(json, found)))
                        .orElseGet(Results::none));
    }

    private Optional<Configuration> find(RequestFields fields) {
        return configs.find(fields.caller(), fields.config(ConfigV3.GROUP))
                .flatMap(view -> view.value().formal());
    }

    private CompletionStage<HttpResponse> list(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        ConfigSearch search = search(fields, !fields.text("search", "").equals("accurate"));
        return completedStage(
                Results.page(
                        configs.search(fields.caller(), search, fields.page()),
                        ConfigInfoJson::summary));
    }

    static ConfigSearch search(RequestFields fields, boolean hasWildcards) {
        return new ConfigSearch(
                fields.namespace(),
                fields.text("dataId", ""),
                fields.text(ConfigV3.GROUP, ""),
                fields.text("appName", ""),
                fields.list("configTags"),
                fields.list("type"),
                fields.raw("configDetail").orElse(""),
                hasWildcards);
    }

    private CompletionStage<HttpResponse> beta(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        ConfigKey key = fields.config(ConfigV3.GROUP);
        GrayRelease gray =
                configs.find(fields.caller(), key)
                        .flatMap(view -> view.value().gray(GrayRelease.AddressRule.NAME))
                        .orElseThrow(
                                () ->
                                        new FaultException(
                                                new Fault.NotFound(
                                                        "beta version of configuration",
                                                        key.toString())));
        return completedStage(Results.object(json -> ConfigInfoJson.gray(json, key, gray)));
    }
}
