package dev.pharos.server.api.v2;

import static dev.pharos.server.api.http.Route.blocking;
import static dev.pharos.server.api.http.Route.prompt;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.config.HistoryRow;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.ConfigJson;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.shared.RequestFields;
import dev.pharos.server.api.shared.Results;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.config.ConfigService;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/** {@code cs/history}: earlier versions of configurations. */
final class HistoryRoutesV2 {
    private static final int PAGE_MAX = 500;

    private final ConfigService configs;

    HistoryRoutesV2(ConfigService configs) {
        this.configs = configs;
    }

    List<Route> routes(String base) {
        String key = "dataId*, group*, namespaceId, ";
        return List.of(
                blocking("GET", base + "/history", this::detail).taking(key + "nid*"),
                prompt("GET", base + "/history/list", this::list).taking(key + "pageNo, pageSize"),
                blocking("GET", base + "/history/detail", this::change).taking(key + "nid*"),
                blocking("GET", base + "/history/previous", this::previous).taking(key + "id*"),
                blocking("GET", base + "/history/configs", this::configs).taking("namespaceId*"));
    }

    private CompletionStage<HttpResponse> list(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        Page.Request requested = fields.page();
        Page.Request page =
                new Page.Request(requested.number(), Math.min(requested.size(), PAGE_MAX));
        return completedStage(
                Results.page(
                        Page.of(
                                configs.history(fields.caller(), fields.config(ConfigV2.GROUP)),
                                page),
                        ConfigJson::historyRow));
    }

    private CompletionStage<HttpResponse> detail(HttpCall call) {
        return completedStage(response(row(call), ConfigJson::historyRow));
    }

    /** Returns what an entry replaced, and by what. */
    private CompletionStage<HttpResponse> change(HttpCall call) {
        return completedStage(response(row(call), ConfigJson::change));
    }

    private Optional<HistoryRow.RowWithBody> row(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        return configs.historyRow(
                fields.caller(), fields.config(ConfigV2.GROUP), fields.requiredNumber("nid"));
    }

    /** Returns the content before the last change of the configuration with this id. */
    private CompletionStage<HttpResponse> previous(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        return completedStage(
                response(
                        configs.previous(
                                fields.caller(),
                                fields.config(ConfigV2.GROUP),
                                fields.requiredNumber("id")),
                        ConfigJson::historyRow));
    }

    private static HttpResponse response(
            Optional<HistoryRow.RowWithBody> past,
            BiConsumer<JsonWriter, HistoryRow.RowWithBody> writer) {
        return past.map(found -> Results.object(json -> writer.accept(json, found)))
                .orElseGet(Results::none);
    }

    /** Returns all configurations of a namespace, without their contents. */
    private CompletionStage<HttpResponse> configs(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        fields.required("namespaceId");
        return completedStage(
                Results.list(configs.all(fields.caller(), fields.namespace()), ConfigJson::listed));
    }
}
