package dev.pharos.server.api.v2;

import static dev.pharos.server.api.http.Route.blocking;
import static dev.pharos.server.api.http.Route.prompt;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigReader;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.ConfigJson;
import dev.pharos.server.api.shared.ConfigBodies;
import dev.pharos.server.api.shared.RequestFields;
import dev.pharos.server.api.shared.Results;
import dev.pharos.server.service.config.ConfigSearch;
import dev.pharos.server.service.config.ConfigService;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@code cs/config}: reads and finds configurations. */
final class ConfigRoutesV2 {
    private final ConfigService configs;
    private final ConfigBodies bodies;

    ConfigRoutesV2(ConfigService configs, ConfigBodies bodies) {
        this.configs = configs;
        this.bodies = bodies;
    }

    List<Route> routes(String base) {
        return List.of(
                prompt("GET", base + "/config", this::read)
                        .taking("dataId*, group*, namespaceId, tag"),
                blocking("GET", base + "/config/searchDetail", this::search)
                        .taking(
                                "dataId*, group*, config_detail*, pageNo*, pageSize*, tenant,"
                                        + " appName, config_tags, search"));
    }

    private CompletionStage<HttpResponse> read(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        Optional<String> tag = fields.text("tag");
        ConfigReader reader =
                new ConfigReader(
                        fields.ip(), tag.or(() -> call.header("Vipserver-Tag")), tag.isPresent());
        ConfigKey key = fields.config(ConfigV2.GROUP);
        ConfigContent found =
                configs.select(fields.caller(), key, reader)
                        .map(ConfigView.SelectedVersion::content)
                        .orElseThrow(
                                () ->
                                        new FaultException(
                                                new Fault.NotFound(
                                                        "configuration", key.toString())));
        return completedStage(
                Results.text(found.text())
                        .withContentType("application/json;charset=UTF-8")
                        .withHeader("Config-Type", found.type())
                        .withHeader("Content-MD5", found.md5()));
    }

    /** The answer has no envelope. The parameters for names may be empty, but not absent. */
    private CompletionStage<HttpResponse> search(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        boolean like = !fields.text("search", "").equals("accurate");
        ConfigSearch search =
                new ConfigSearch(
                        fields.namespace(),
                        present(call, "dataId"),
                        present(call, ConfigV2.GROUP),
                        fields.text("appName", ""),
                        fields.list("config_tags"),
                        List.of(),
                        present(call, "config_detail"),
                        like);
        fields.required("pageNo");
        fields.required("pageSize");
        return completedStage(
                bodies.page(
                        call,
                        configs.search(fields.caller(), search, fields.page()),
                        (json, config) -> ConfigJson.searchResult(json, config, like, false)));
    }

    private static String present(HttpCall call, String name) {
        return call.parameter(name)
                .orElseThrow(() -> new FaultException(new Fault.Invalid(name, "", "a value")));
    }
}
