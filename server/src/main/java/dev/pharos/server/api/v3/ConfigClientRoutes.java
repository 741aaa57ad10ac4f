package dev.pharos.server.api.v3;

import static dev.pharos.server.api.http.Route.prompt;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.config.ConfigReader;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.shared.RequestFields;
import dev.pharos.server.api.shared.ResultCode;
import dev.pharos.server.api.shared.Results;
import dev.pharos.server.service.config.ConfigService;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@code client/cs}: reads configurations for clients without gRPC. */
final class ConfigClientRoutes {
    private final ConfigService configs;

    ConfigClientRoutes(ConfigService configs) {
        this.configs = configs;
    }

    List<Route> routes(String base) {
        return List.of(
                prompt("GET", base + "/config", this::read)
                        .taking("dataId*, groupName*, namespaceId"));
    }

    /**
     * Answers an absent configuration with status 200 and a code. Source: golden
     * 50-client-v3/cfg-none.
     */
    private CompletionStage<HttpResponse> read(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        ConfigReader reader = new ConfigReader(fields.ip(), call.header("Vipserver-Tag"), false);
        return completedStage(
                configs.select(fields.caller(), fields.config(ConfigV3.GROUP), reader)
                        .map(found -> Results.object(json -> write(json, found)))
                        .orElseGet(
                                () ->
                                        Results.of(
                                                ResultCode.NOT_FOUND,
                                                json -> json.nullMember("data"))));
    }

    private static void write(JsonWriter json, ConfigView.SelectedVersion found) {
        Optional<GrayRelease.Rule> rule = found.gray().map(GrayRelease::rule);
        json.number("resultCode", 200)
                .number("errorCode", 0)
                .nullMember("message")
                .nullMember("requestId")
                .text("content", found.content().text())
                .textOrNull(
                        "encryptedDataKey",
                        rule.isPresent() && found.content().encryptedKey().isEmpty()
                                ? null
                                : found.content().encryptedKey())
                .text("contentType", found.content().type())
                .text("md5", found.content().md5())
                .number("lastModified", found.modifiedMillis())
                .textOrNull(
                        "tag",
                        rule.filter(GrayRelease.TagRule.class::isInstance)
                                .map(GrayRelease.TagRule.class::cast)
                                .map(GrayRelease.TagRule::tag)
                                .orElse(null))
                .flag("beta", rule.filter(GrayRelease.AddressRule.class::isInstance).isPresent())
                .flag("success", true);
    }
}
