package dev.pharos.server.api.v1.config;

import static dev.pharos.server.api.http.Route.blocking;

import dev.pharos.core.config.HistoryRow;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.ConfigJson;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.config.ConfigService;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** {@code /v1/cs/history}: earlier versions of configurations. */
final class HistoryRoutes {
    private static final int PAGE_MAX = 500;
    private static final int PAGE_DEFAULT = 100;

    private final ConfigService configs;

    HistoryRoutes(ConfigService configs) {
        this.configs = configs;
    }

    /** Returns the routes. {@code root} ends in {@code /v1/cs}. */
    List<Route> routes(String root) {
        return List.of(
                blocking("GET", root + "/history", this::history),
                blocking("GET", root + "/history/previous", this::previous),
                blocking("GET", root + "/history/configs", this::list));
    }

    private CompletionStage<HttpResponse> history(HttpCall call) {
        ConfigParameters parameters = new ConfigParameters(call);
        return now(parameters.says("search", "accurate") ? rows(parameters) : row(parameters));
    }

    private HttpResponse rows(ConfigParameters parameters) {
        int size = Math.min(parameters.integer("pageSize").orElse(PAGE_DEFAULT), PAGE_MAX);
        Page<HistoryRow> page =
                Page.of(
                        configs.history(parameters.caller(), parameters.key()),
                        Page.Request.of(parameters.integer("pageNo").orElse(1), size));
        return ConfigResponses.json(
                ConfigJson.page(
                        page,
                        (json, row) -> json.element(line -> ConfigJson.historyRow(line, row))));
    }

    /** Returns one history row. Clients of 1.x send its id alone, without a key. */
    private HttpResponse row(ConfigParameters parameters) {
        long number = parameters.requiredNumber("nid");
        return response(
                parameters.text("dataId").isPresent()
                        ? configs.historyRow(parameters.caller(), parameters.key(), number)
                        : configs.historyRow(parameters.caller(), number));
    }

    /** Returns the previous content of the configuration with this id. */
    private CompletionStage<HttpResponse> previous(HttpCall call) {
        ConfigParameters parameters = new ConfigParameters(call);
        long id = parameters.requiredNumber("id");
        return now(response(configs.previous(parameters.caller(), parameters.key(), id)));
    }

    private CompletionStage<HttpResponse> list(HttpCall call) {
        ConfigParameters parameters = new ConfigParameters(call);
        parameters.required("tenant");
        return now(
                ConfigResponses.json(
                        JsonWriter.array(
                                configs.all(parameters.caller(), parameters.namespace()),
                                (json, config) ->
                                        json.element(line -> ConfigJson.listed(line, config)))));
    }

    private static HttpResponse response(Optional<HistoryRow.RowWithBody> past) {
        return past.map(
                        found ->
                                ConfigResponses.json(
                                        JsonWriter.object(
                                                json -> ConfigJson.historyRow(json, found))))
                .orElseGet(() -> ConfigResponses.json(""));
    }

    private static CompletionStage<HttpResponse> now(HttpResponse response) {
        return CompletableFuture.completedStage(response);
    }
}
