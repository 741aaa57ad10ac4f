package dev.pharos.server.api.shared;

import static dev.pharos.server.api.http.Route.prompt;

import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.PublishRequest;
import dev.pharos.server.spi.StageFailures;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** {@code cs/config}: publishes and removes configurations. */
public final class ConfigWriteRoutes {
    private final ConfigService configs;
    private final String group;

    /** {@code group} is the name of the parameter that names the group in this API. */
    public ConfigWriteRoutes(ConfigService configs, String group) {
        this.configs = configs;
        this.group = group;
    }

    /** Returns the routes at {@code path}. */
    public List<Route> routes(String path) {
        return List.of(
                prompt("POST", path, this::publish)
                        .taking(
                                "dataId*, "
                                        + group
                                        + "*, content*, namespaceId, type, desc, appName,"
                                        + " configTags, tag, srcUser, encryptedDataKey, use,"
                                        + " effect, schema; headers casMd5, betaIps"),
                prompt("DELETE", path, this::remove)
                        .taking("dataId*, " + group + "*, namespaceId, tag"));
    }

    /** Returns the route that removes the version for the addresses of {@code betaIps}. */
    public Route removeBeta(String path) {
        return prompt("DELETE", path, this::removeBeta)
                .taking("dataId*, " + group + "*, namespaceId");
    }

    /** Returns the route that removes several configurations. */
    public Route removeSeveral(String path) {
        return prompt("DELETE", path, this::removeSeveral).taking("ids*");
    }

    private CompletionStage<HttpResponse> publish(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        ConfigKey key = fields.config(group);
        String content =
                fields.raw("content")
                        .orElseThrow(
                                () ->
                                        new FaultException(
                                                new Fault.Invalid("content", "", "a value")));
        PublishRequest request =
                new PublishRequest(
                        key,
                        content,
                        fields.text("type", ""),
                        fields.text("encryptedDataKey", ""),
                        metadata(fields),
                        gray(fields),
                        PublishCondition.of(call),
                        fields.text("srcUser", ""));
        return configs.publish(fields.caller(), request).thenApply(_ -> Results.flag(true));
    }

    private static ConfigMetadata metadata(RequestFields fields) {
        return new ConfigMetadata(
                fields.text("appName"),
                fields.text("configTags").map(_ -> fields.list("configTags")),
                fields.text("desc"),
                fields.text("use"),
                fields.text("effect"),
                fields.text("schema"));
    }

    private static Optional<GrayRelease.Rule> gray(RequestFields fields) {
        return fields.call()
                .header("betaIps")
                .filter(ips -> !ips.isBlank())
                .<GrayRelease.Rule>map(GrayRelease.AddressRule::new)
                .or(() -> fields.text("tag").map(GrayRelease.TagRule::new));
    }

    private CompletionStage<HttpResponse> remove(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        ConfigKey key = fields.config(group);
        Optional<String> tag = fields.text("tag");
        return (tag.isPresent()
                        ? configs.removeTag(fields.caller(), key, tag.get())
                        : configs.remove(fields.caller(), key))
                .thenApply(_ -> Results.flag(true));
    }

    /**
     * Answers a configuration without such a version with status 200 and a code. Source: golden
     * 52-admin-config-v3/del-beta-again.
     */
    private CompletionStage<HttpResponse> removeBeta(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        return configs.removeBeta(fields.caller(), fields.config(group))
                .handle(
                        (_, failure) -> {
                            if (failure == null) {
                                return Results.flag(true);
                            }
                            if (StageFailures.fault(failure)
                                    .filter(Fault.NotFound.class::isInstance)
                                    .isPresent()) {
                                return Results.failure(
                                        "remove beta data error", json -> json.flag("data", false));
                            }
                            throw new CompletionException(StageFailures.cause(failure));
                        });
    }

    private CompletionStage<HttpResponse> removeSeveral(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        fields.required("ids");
        return configs.removeAll(fields.caller(), fields.numbers("ids"))
                .thenApply(_ -> Results.flag(true));
    }
}
