package dev.pharos.server.api.v3;

import static dev.pharos.server.api.http.Route.blocking;
import static dev.pharos.server.api.http.Route.prompt;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.shared.RequestFields;
import dev.pharos.server.api.shared.ResultCode;
import dev.pharos.server.api.shared.Results;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.config.ConfigService;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** {@code cs/history}: earlier versions of configurations. */
final class HistoryRoutesV3 {
    private final ConfigService configs;

    HistoryRoutesV3(ConfigV3.Services services) {
        this.configs = services.configs();
    }

    /** Returns the routes, which the admin and the console API share. */
    List<Route> routes(String base) {
        return List.of(
                blocking("GET", base + "/history", this::detail)
                        .taking("dataId*, groupName*, nid*, namespaceId"),
                prompt("GET", base + "/history/list", this::list)
                        .taking("dataId*, groupName*, namespaceId, pageNo, pageSize"),
                blocking("GET", base + "/history/previous", this::previous)
                        .taking("dataId*, groupName*, id*, namespaceId"),
                prompt("GET", base + "/history/configs", this::configs).taking("namespaceId*"));
    }

    private CompletionStage<HttpResponse> list(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        Page<HistoryRow> page =
                Page.of(
                        configs.history(fields.caller(), fields.config(ConfigV3.GROUP)),
                        fields.page());
        return completedStage(Results.page(page, ConfigInfoJson::historyRow));
    }

    private CompletionStage<HttpResponse> detail(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        ConfigKey key = fields.config(ConfigV3.GROUP);
        long number = fields.requiredNumber("nid");
        return completedStage(
                configs.historyRow(fields.caller(), key, number)
                        .map(past -> Results.object(json -> ConfigInfoJson.historyRow(json, past)))
                        .orElseGet(() -> missing("history row " + number)));
    }

    /** Returns the content before the last change of the configuration with this id. */
    private CompletionStage<HttpResponse> previous(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        ConfigKey key = fields.config(ConfigV3.GROUP);
        long id = fields.requiredNumber("id");
        return completedStage(
                configs.previous(fields.caller(), key, id)
                        .map(past -> Results.object(json -> ConfigInfoJson.historyRow(json, past)))
                        .orElseGet(() -> missing("earlier version of configuration " + id)));
    }

    /** Returns all configurations of a namespace, without their contents. */
    private CompletionStage<HttpResponse> configs(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        fields.required("namespaceId");
        return completedStage(
                Results.list(
                        configs.all(fields.caller(), fields.namespace()), ConfigInfoJson::listed));
    }

    /** Source: golden 52-admin-config-v3/h-get-unknown. */
    private static HttpResponse missing(String subject) {
        return Results.refusal(400, ResultCode.PARAMETER_INVALID, subject + " not found");
    }
}
