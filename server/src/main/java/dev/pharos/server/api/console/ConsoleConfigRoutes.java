package dev.pharos.server.api.console;

import static dev.pharos.server.api.http.Route.blocking;
import static dev.pharos.server.api.http.Route.prompt;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigReader;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.shared.ConfigTransfers;
import dev.pharos.server.api.shared.PublishCondition;
import dev.pharos.server.api.shared.RequestFields;
import dev.pharos.server.api.shared.Results;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.config.ConfigListService;
import dev.pharos.server.service.config.ConfigSearch;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.ConfigVersionService;
import dev.pharos.server.service.config.ConfigVersions;
import dev.pharos.server.spi.ClientDirectory;
import dev.pharos.server.spi.ClientDirectory.ListeningClient;
import dev.pharos.server.spi.EncodedValue;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@code ops/config}: configurations, their versions, gray releases and listeners. */
public final class ConsoleConfigRoutes {
    private static final String KEY = "dataId*, groupName*, namespaceId";
    private static final String FILTER =
            "namespaceId, dataId, groupName, appName, configTags, type, content, grayOnly";
    private static final String PAGE = ", pageNo, pageSize";

    private static final Comparator<ListeningClient> BY_PROGRAM =
            Comparator.comparing((ListeningClient one) -> one.client().app())
                    .thenComparing(one -> AddressOrder.key(one.client().ip()))
                    .thenComparing(one -> one.client().id());

    private final ConfigService configs;
    private final ConfigListService lists;
    private final ConfigVersionService versions;
    private final ClientDirectory clients;
    private final ConfigTransfers transfers;

    public ConsoleConfigRoutes(
            ConfigService configs,
            ConfigListService lists,
            ClientDirectory clients,
            ConfigTransfers transfers) {
        this.configs = configs;
        this.lists = lists;
        this.versions = new ConfigVersionService(configs);
        this.clients = clients;
        this.transfers = transfers;
    }

    /** Returns the routes. {@code base} ends in {@code /config}. */
    List<Route> routes(String base) {
        return List.of(
                blocking("PATCH", base, this::edit)
                        .taking(
                                KEY
                                        + ", content, type, desc, appName, configTags, row; headers"
                                        + " If-Match, If-None-Match"),
                blocking("GET", base + "/list", this::list).taking(FILTER + PAGE),
                blocking("GET", base + "/export", this::export).taking(FILTER),
                blocking("GET", base + "/deleted", this::deleted)
                        .taking("namespaceId, dataId, groupName" + PAGE),
                prompt("GET", base + "/versions", this::versions).taking(KEY + PAGE),
                blocking("GET", base + "/version", this::version).taking(KEY + ", row*"),
                prompt("GET", base + "/gray", this::grayReleases).taking(KEY),
                prompt("GET", base + "/listeners", this::listeners).taking(KEY + PAGE));
    }

    private CompletionStage<HttpResponse> edit(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        ConfigKey key = key(fields);
        var edit =
                new ConfigVersionService.Edit(
                        call.parameter("content"),
                        fields.text("type"),
                        call.parameter("appName").map(String::strip),
                        call.parameter("configTags")
                                .map(
                                        _ ->
                                                fields.list("configTags").stream()
                                                        .map(String::strip)
                                                        .toList()),
                        call.parameter("desc").map(String::strip));
        Optional<HistoryRow.Body> former = fields.text("row").map(_ -> body(fields));
        return versions.edit(fields.caller(), key, edit, former, PublishCondition.of(call))
                .thenApply(_ -> Results.flag(true));
    }

    private CompletionStage<HttpResponse> list(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        return completedStage(
                Results.page(
                        Page.of(lists.find(fields.caller(), filter(fields)), fields.page()),
                        (json, one) ->
                                writeKey(json, one.key())
                                        .text("id", Long.toString(one.id()))
                                        .text("type", one.content().type())
                                        .text("appName", one.metadata().app().orElse(""))
                                        .number("modifyTime", one.modified().atMillis())));
    }

    private CompletionStage<HttpResponse> export(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        List<Long> ids =
                lists.find(fields.caller(), filter(fields)).stream()
                        .map(Configuration::id)
                        .toList();
        if (ids.isEmpty()) {
            throw new FaultException(new Fault.NotFound("configuration", "to export"));
        }
        ConfigSearch all =
                new ConfigSearch(fields.namespace(), "", "", "", List.of(), List.of(), false);
        // Without ids, the export also names gray releases that have no formal version.
        boolean isAll = ids.size() == configs.all(fields.caller(), fields.namespace()).size();
        return completedStage(
                transfers.export(call, fields.caller(), isAll ? List.of() : ids, all, true));
    }

    private CompletionStage<HttpResponse> deleted(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        return completedStage(
                Results.page(
                        Page.of(lists.findDeleted(fields.caller(), filter(fields)), fields.page()),
                        (json, row) -> writeStamp(writeKey(json, row.key()), row.changed())));
    }

    private static ConfigListService.Filter filter(RequestFields fields) {
        return new ConfigListService.Filter(
                fields.namespace(),
                fields.text("dataId", ""),
                fields.text("groupName", ""),
                fields.text("appName", ""),
                fields.text("configTags", ""),
                fields.text("type", ""),
                fields.raw("content").orElse(""),
                fields.flag("grayOnly", false));
    }

    private JsonWriter writeKey(JsonWriter json, ConfigKey key) {
        return json.text("namespaceId", key.namespace().id())
                .text("groupName", key.group())
                .text("dataId", key.dataId())
                .number("grayCount", lists.grayCount(key));
    }

    private static JsonWriter writeStamp(JsonWriter json, Configuration.AuditStamp stamp) {
        return json.number("at", stamp.atMillis())
                .text("user", stamp.author().user())
                .text("ip", stamp.author().ip());
    }

    private CompletionStage<HttpResponse> versions(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        return completedStage(
                Results.page(
                        Page.of(versions.versions(fields.caller(), key(fields)), fields.page()),
                        ConsoleConfigRoutes::writeVersion));
    }

    private static void writeVersion(JsonWriter json, ConfigVersions.Version version) {
        writeStamp(json, version.made()).text("operation", version.operation().name());
        version.row().ifPresent(row -> json.text("row", Long.toString(row)));
        version.gray().ifPresent(rule -> json.object("gray", members -> writeRule(members, rule)));
    }

    private CompletionStage<HttpResponse> version(HttpCall call) {
        HistoryRow.Body body = body(new RequestFields(call));
        ConfigMetadata metadata = body.metadata();
        return completedStage(
                Results.object(
                        json ->
                                json.text("content", body.content().text())
                                        .text("type", body.content().type())
                                        .text("desc", metadata.desc().orElse(""))
                                        .text("appName", metadata.app().orElse(""))
                                        .text(
                                                "configTags",
                                                String.join(
                                                        ",", metadata.tags().orElse(List.of())))));
    }

    private HistoryRow.Body body(RequestFields fields) {
        return versions.version(fields.caller(), key(fields), fields.requiredNumber("row"));
    }

    /** Returns the clients that listen to a configuration, and how many a gray release serves. */
    private CompletionStage<HttpResponse> listeners(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        Page.Request page = fields.page();
        List<GrayRelease> grays = grays(fields);
        return clients.listeningClients(key(fields))
                .thenApply(
                        all ->
                                Results.object(
                                        json -> {
                                            json.number(
                                                    "grayCount",
                                                    all.stream()
                                                            .filter(one -> isOnGray(one, grays))
                                                            .count());
                                            Results.pageMembers(
                                                    json,
                                                    Page.of(
                                                            all.stream()
                                                                    .sorted(BY_PROGRAM)
                                                                    .toList(),
                                                            page),
                                                    (members, one) -> {
                                                        ConsoleApi.writeClient(
                                                                members, one.client());
                                                        members.text("md5", one.md5());
                                                    });
                                        }));
    }

    /** Nodes do not tell each other the tags of listeners, so their contents have to. */
    private static boolean isOnGray(ListeningClient listener, List<GrayRelease> grays) {
        return grays.stream()
                .anyMatch(
                        gray ->
                                switch (gray.rule()) {
                                    case GrayRelease.AddressRule rule ->
                                            rule.matches(ConfigReader.at(listener.client().ip()));
                                    case GrayRelease.TagRule _ ->
                                            gray.content().md5().equals(listener.md5());
                                });
    }

    private static ConfigKey key(RequestFields fields) {
        return fields.config("groupName");
    }

    private CompletionStage<HttpResponse> grayReleases(HttpCall call) {
        return completedStage(
                Results.list(grays(new RequestFields(call)), ConsoleConfigRoutes::writeRelease));
    }

    private List<GrayRelease> grays(RequestFields fields) {
        return configs.find(fields.caller(), key(fields))
                .map(EncodedValue::value)
                .map(ConfigView::grays)
                .orElse(List.of());
    }

    private static void writeRule(JsonWriter json, GrayRelease.Rule rule) {
        switch (rule) {
            case GrayRelease.AddressRule(String ips) ->
                    json.text("kind", "address").text("rule", ips);
            case GrayRelease.TagRule(String tag) -> json.text("kind", "tag").text("rule", tag);
        }
        json.text("name", rule.name());
    }

    private static void writeRelease(JsonWriter json, GrayRelease release) {
        writeRule(json, release.rule());
        json.text("content", release.content().text())
                .text("md5", release.content().md5())
                .text("encryptedDataKey", release.content().encryptedKey())
                .text("modifyUser", release.modified().author().user())
                .number("modifyTime", release.modified().atMillis());
    }
}
