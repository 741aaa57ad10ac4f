package dev.pharos.server.api.config;

import static dev.pharos.server.api.config.ConfigParams.KEY;
import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.Api.CONFIG_V1;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;
import static dev.pharos.server.api.endpoint.CommonParams.PAGE;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.config.HistoryRow.RowWithBody;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.ResultCode;
import dev.pharos.server.api.json.config.ConfigJson;
import dev.pharos.server.api.response.ConfigResponses;
import dev.pharos.server.api.response.Responses;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.spi.Caller;
import java.util.List;
import java.util.Optional;

/** Serves the history of configurations, that is, their earlier versions. */
public record HistoryEndpoints(ConfigService configs) implements Endpoints {
    private static final String V1 = "/v1/cs/history";

    /** The maximum number of rows on a page in API v1 and v2. */
    private static final int PAGE_MAX = 500;

    private static final Param<Long> ROW =
            text("nid").about("the id of the history row").longInteger().required();
    private static final Param<Long> CONFIG_ID =
            text("id").about("the id of the configuration").longInteger().required();

    /**
     * The key of the configuration. The key is optional, because Nacos 1.x clients send only the id
     * of the history row.
     */
    private static final Param<Optional<ConfigKey>> OPTIONAL_KEY =
            Param.of(
                    text("dataId").optional(),
                    text("group").optional(),
                    NAMESPACE,
                    HistoryEndpoints::key);

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(USER, "Lists the history of a configuration")
                        .at(V1)
                        .when(text("search").is("accurate"))
                        .takes(KEY, PAGE)
                        .blocking(this::list),
                get(USER, "Lists the history of a configuration")
                        .at(
                                "/v2/cs/history/list",
                                "/v3/admin/cs/history/list",
                                "/v3/console/cs/history/list")
                        .takes(KEY, PAGE)
                        .blocking(this::list),
                get(USER, "Shows a history row with its content")
                        .at(V1)
                        .takes(ROW, OPTIONAL_KEY)
                        .loadsHistory()
                        .blocking(this::rowV1),
                get(USER, "Shows a history row with its content")
                        .at("/v2/cs/history", "/v3/admin/cs/history", "/v3/console/cs/history")
                        .takes(KEY, ROW)
                        .loadsHistory()
                        .blocking(r -> response(r, row(r), "history row " + r.get(ROW))),
                get(
                                USER,
                                "Shows the content before and after the change that a history row"
                                        + " records")
                        .at("/v2/cs/history/detail")
                        .takes(KEY, ROW)
                        .loadsHistory()
                        .blocking(this::change),
                get(USER, "Shows a configuration as it was before its last change")
                        .at(
                                "/v1/cs/history/previous",
                                "/v2/cs/history/previous",
                                "/v3/admin/cs/history/previous",
                                "/v3/console/cs/history/previous")
                        .takes(KEY, CONFIG_ID)
                        .loadsHistory()
                        .blocking(this::previous));
    }

    private HttpResponse list(Request request) {

        Page.Request wanted = request.get(PAGE);
        if (request.api().generation() == 3) {
            return Results.page(
                    configs.history().page(request.caller(), request.get(KEY), wanted),
                    ConfigInfoJson::historyRow);
        }
        Page<HistoryRow> page =
                configs.history()
                        .page(
                                request.caller(),
                                request.get(KEY),
                                new Page.Request(
                                        wanted.number(), Math.min(wanted.size(), PAGE_MAX)));
        return Responses.object(
                request, json -> Results.pageMembers(json, page, ConfigJson::historyRow));
    }

    private Optional<RowWithBody> row(Request request) {
        return configs.history().row(request.caller(), request.get(KEY), request.get(ROW));
    }

    private HttpResponse rowV1(Request request) {
        Optional<ConfigKey> key = request.get(OPTIONAL_KEY);
        long number = request.get(ROW);
        Caller caller = request.caller();
        return response(
                request,
                key.isPresent()
                        ? configs.history().row(caller, key.get(), number)
                        : configs.history().row(caller, number),
                "history row " + number);
    }

    private HttpResponse change(Request request) {
        Optional<RowWithBody> row = row(request);
        if (row.isEmpty()) {
            return Results.none();
        }
        var after = configs.history().successor(request.caller(), row.get());
        return Results.object(json -> ConfigJson.change(json, row.get(), after));
    }

    private HttpResponse previous(Request request) {
        long id = request.get(CONFIG_ID);
        return response(
                request,
                configs.history().previous(request.caller(), request.get(KEY), id),
                "earlier version of configuration " + id);
    }

    /** Returns a history row. A missing row is an error only in API v3, as in Nacos 3.0.3. */
    private static HttpResponse response(Request request, Optional<RowWithBody> row, String name) {
        if (request.api().generation() == 3) {
            return row.isPresent()
                    ? Results.object(json -> ConfigInfoJson.historyRow(json, row.get()))
                    : Results.refusal(400, ResultCode.PARAMETER_INVALID, name + " not found");
        }
        if (row.isPresent()) {
            return Responses.object(request, json -> ConfigJson.historyRow(json, row.get()));
        }
        return request.api() == CONFIG_V1 ? ConfigResponses.json("") : Results.none();
    }

    private static Optional<ConfigKey> key(
            Optional<String> dataId, Optional<String> group, Namespace namespace) {
        if (dataId.isPresent() && group.isEmpty()) {
            throw Field.invalid("group", "", new Phrase("a value"));
        }
        return dataId.map(id -> new ConfigKey(namespace, group.orElseThrow(), id));
    }
}
