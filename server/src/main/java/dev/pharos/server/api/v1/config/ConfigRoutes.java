package dev.pharos.server.api.v1.config;

import static dev.pharos.server.api.http.Route.parking;
import static dev.pharos.server.api.http.Route.prompt;

import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.ConfigJson;
import dev.pharos.server.api.shared.ConfigBodies;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.config.ConfigSearch;
import dev.pharos.server.service.config.ConfigService;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** {@code /v1/cs/configs}: publishes, reads, removes and finds configurations. */
final class ConfigRoutes {
    /** Key of an encoded content among the cached forms of its configuration. */
    private record Body(String md5) {}

    /**
     * The RFC 1123 format of Java writes the first nine days of a month with one digit, which HTTP
     * clients refuse.
     */
    private static final DateTimeFormatter HTTP_DATE =
            DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.ENGLISH)
                    .withZone(ZoneOffset.UTC);

    private static final byte[] TRUE = "true".getBytes(StandardCharsets.UTF_8);

    private final ConfigService configs;
    private final LongPolls polls;
    private final TransferRequests transfers;
    private final ConfigBodies bodies;

    ConfigRoutes(
            ConfigService configs,
            LongPolls polls,
            TransferRequests transfers,
            ConfigBodies bodies) {
        this.configs = configs;
        this.polls = polls;
        this.transfers = transfers;
        this.bodies = bodies;
    }

    /** Returns the routes. {@code root} ends in {@code /v1/cs}. */
    List<Route> routes(String root) {
        return List.of(
                prompt("POST", root + "/configs", this::publish),
                prompt("GET", root + "/configs", this::read),
                prompt("DELETE", root + "/configs", this::remove),
                prompt("GET", root + "/configs/catalog", this::metadata),
                parking("POST", root + "/configs/listener", polls::listen),
                prompt("GET", root + "/configs/listener", polls::listeners),
                prompt("GET", root + "/listener", polls::listenedBy),
                prompt("GET", root + "/communication/configWatchers", polls::watchers),
                prompt("GET", root + "/communication/watcherConfigs", polls::watchedBy),
                prompt("GET", root + "/communication/dataChange", this::dataChange));
    }

    private CompletionStage<HttpResponse> publish(HttpCall call) {
        ConfigParameters parameters = new ConfigParameters(call);
        if (parameters.says("import", "true")) {
            return transfers.importArchive(parameters);
        }
        if (parameters.says("clone", "true")) {
            return transfers.clone(parameters, transfers.selected(call));
        }
        return configs.publish(parameters.caller(), parameters.request())
                .thenApply(_ -> ConfigResponses.json(TRUE));
    }

    /** One path serves several kinds of reads; the parameters beside the key tell them apart. */
    private CompletionStage<HttpResponse> read(HttpCall call) {
        ConfigParameters parameters = new ConfigParameters(call);
        if (parameters.says("search", "accurate") || parameters.says("search", "blur")) {
            return now(search(parameters));
        }
        if (parameters.says("show", "all")) {
            return now(
                    formal(parameters)
                            .map(c -> ConfigResponses.json(ConfigJson.object(c)))
                            .orElseGet(() -> ConfigResponses.json("")));
        }
        if (parameters.says("beta", "true")) {
            return now(beta(parameters));
        }
        if (parameters.says("export", "true") || parameters.says("exportV2", "true")) {
            return transfers.export(parameters);
        }
        if (parameters.says("clone", "true")) {
            return transfers.clone(parameters, transfers.selected(parameters));
        }
        return now(content(parameters));
    }

    private HttpResponse content(ConfigParameters parameters) {
        Optional<ConfigView.SelectedVersion> found =
                configs.select(parameters.caller(), parameters.key(), parameters.reader());
        if (found.isEmpty()) {
            return ConfigResponses.text(404, "config data not exist\n");
        }
        ConfigView.SelectedVersion selectedVersion = found.get();
        HttpResponse response =
                ConfigResponses.uncached(
                                HttpResponse.of(
                                        200,
                                        ConfigResponses.PLAIN,
                                        body(parameters, selectedVersion)))
                        .ofSharedBody()
                        .withHeader("Config-Type", selectedVersion.content().type())
                        .withHeader("Content-MD5", selectedVersion.content().md5())
                        .withHeader("Last-Modified", date(selectedVersion.modifiedMillis()));
        if (selectedVersion.gray().isEmpty()
                || !selectedVersion.content().encryptedKey().isEmpty()) {
            response =
                    response.withHeader(
                            "Encrypted-Data-Key", selectedVersion.content().encryptedKey());
        }
        return selectedVersion.gray().isEmpty()
                ? response
                : marked(response, selectedVersion.gray().get().rule());
    }

    /** Encodes a content once for all its readers. */
    private byte[] body(ConfigParameters parameters, ConfigView.SelectedVersion selectedVersion) {
        Function<ConfigView, byte[]> encode =
                _ -> selectedVersion.content().text().getBytes(StandardCharsets.UTF_8);
        return configs.find(parameters.caller(), parameters.key())
                .map(view -> view.encoded(new Body(selectedVersion.content().md5()), encode))
                .orElseGet(() -> selectedVersion.content().text().getBytes(StandardCharsets.UTF_8));
    }

    private static HttpResponse marked(HttpResponse response, GrayRelease.Rule rule) {
        return switch (rule) {
            case GrayRelease.AddressRule _ -> response.withHeader("isBeta", "true");
            case GrayRelease.TagRule tagRule ->
                    response.withHeader(
                            "tag", URLEncoder.encode(tagRule.tag(), StandardCharsets.UTF_8));
        };
    }

    private HttpResponse search(ConfigParameters parameters) {
        boolean like = parameters.says("search", "blur");
        ConfigSearch search =
                new ConfigSearch(
                        parameters.namespace(),
                        parameters.required("dataId"),
                        parameters.required("group"),
                        parameters.text("appName").orElse(""),
                        parameters.list("config_tags"),
                        like ? parameters.list("types") : List.of(),
                        like);
        boolean byTag = !search.tags().isEmpty();
        Page<Configuration> page = configs.search(parameters.caller(), search, parameters.page());
        return ConfigResponses.asJson(
                parameters.says("withContent", "false")
                        ? bodies.pageWithoutContents(
                                parameters.call(), page, ConfigJson::searchResultWithoutContent)
                        : bodies.page(
                                parameters.call(),
                                page,
                                (json, config) ->
                                        ConfigJson.searchResult(json, config, like, byTag)));
    }

    private HttpResponse beta(ConfigParameters parameters) {
        ConfigKey key = parameters.key();
        Optional<GrayRelease> gray =
                configs.find(parameters.caller(), key)
                        .flatMap(view -> view.value().gray(GrayRelease.AddressRule.NAME));
        return ConfigResponses.json(
                gray.isPresent() && gray.get().rule() instanceof GrayRelease.AddressRule addressRule
                        ? ConfigJson.result(
                                "query beta ok",
                                json -> ConfigJson.beta(json, key, gray.get(), addressRule.ips()))
                        : ConfigJson.result("query beta ok", null));
    }

    private CompletionStage<HttpResponse> metadata(HttpCall call) {
        Optional<Configuration> found = formal(new ConfigParameters(call));
        return now(
                ConfigResponses.json(
                        found.isPresent()
                                ? ConfigJson.result(
                                        null,
                                        json -> ConfigJson.metadataWithType(json, found.get()))
                                : ConfigJson.result(null, null)));
    }

    private CompletionStage<HttpResponse> remove(HttpCall call) {
        ConfigParameters parameters = new ConfigParameters(call);
        if (parameters.says("delType", "ids")) {
            return removeByIds(parameters);
        }
        ConfigKey key = parameters.key();
        if (parameters.says("beta", "true")) {
            return configs.removeBeta(parameters.caller(), key)
                    .handle(
                            (_, failure) ->
                                    ConfigResponses.json(
                                            failure == null
                                                    ? ConfigJson.result(200, "stop beta ok", true)
                                                    : ConfigJson.result(
                                                            500, "remove beta data error", false)));
        }
        Optional<String> tag = parameters.text("tag").filter(text -> !text.isBlank());
        CompletionStage<Void> removed =
                tag.isPresent()
                        ? configs.removeTag(parameters.caller(), key, tag.get())
                        : configs.remove(parameters.caller(), key);
        return removed.thenApply(_ -> ConfigResponses.json(TRUE));
    }

    private CompletionStage<HttpResponse> removeByIds(ConfigParameters parameters) {
        parameters.required("ids");
        List<Long> ids =
                parameters.list("ids").stream()
                        .map(id -> ConfigParameters.number("ids", id))
                        .toList();
        return configs.removeAll(parameters.caller(), ids)
                .thenApply(_ -> ConfigResponses.json(ConfigJson.result(200, null, true)));
    }

    /** Notification between servers of Nacos 1.x; there is nothing to do. */
    private CompletionStage<HttpResponse> dataChange(HttpCall call) {
        ConfigParameters parameters = new ConfigParameters(call);
        parameters.key();
        return now(ConfigResponses.json(TRUE));
    }

    private Optional<Configuration> formal(ConfigParameters parameters) {
        return configs.find(parameters.caller(), parameters.key())
                .flatMap(view -> view.value().formal());
    }

    static String date(long millis) {
        return HTTP_DATE.format(Instant.ofEpochMilli(millis));
    }

    private static CompletionStage<HttpResponse> now(HttpResponse response) {
        return CompletableFuture.completedStage(response);
    }
}
