package dev.pharos.server.api.config;

import static dev.pharos.server.api.config.ConfigParams.CONDITION;
import static dev.pharos.server.api.config.ConfigParams.KEY;
import static dev.pharos.server.api.config.ConfigParams.REMOVAL_CONDITION;
import static dev.pharos.server.api.config.ConfigParams.TAG;
import static dev.pharos.server.api.endpoint.Access.APPLICATION;
import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.Api.CONFIG_V1;
import static dev.pharos.server.api.endpoint.Field.exact;
import static dev.pharos.server.api.endpoint.Field.header;
import static dev.pharos.server.api.endpoint.Field.raw;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.endpoint.VersionDigests.EXPECTED;

import dev.pharos.core.config.ConfigCommand.Expected;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.response.ConfigResponses;
import dev.pharos.server.api.response.Responses;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.edit.ConfigEdit;
import dev.pharos.server.service.config.edit.ConfigEditor;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Publishes and removes configurations. */
public record ConfigWriteEndpoints(ConfigService configs) implements Endpoints {
    private static final String V1 = "/v1/cs/configs";
    private static final String[] PATHS = {
        V1, "/v2/cs/config", "/v3/admin/cs/config", "/v3/console/cs/config"
    };
    private static final String NO_BETA = "remove beta data error";

    private static final String ABOUT_KEPT =
            "the fields that keep their stored values: any of 'type', 'desc', 'use', 'effect' and"
                    + " 'schema'. The command pharos config put uses this parameter";

    private static final String ABOUT_OMITTED =
            "omit this parameter to keep the stored value, or send it empty to clear the value";

    private static final Param<String> CONTENT = exact("content").required();
    private static final Param<String> TYPE =
            text("type").about("text, json, xml, yaml, html, properties or toml").or("");
    private static final Param<String> ENCRYPTED_KEY = text("encryptedDataKey").or("");
    private static final Param<String> AUTHOR =
            text("srcUser").or("").in(CONFIG_V1, text("src_user").or(""));
    private static final Param<Boolean> ACCEPTS_BLANK =
            Param.of(_ -> false)
                    .in(
                            CONFIG_V1,
                            text("acceptsBlank")
                                    .about(
                                            "allows blank content. Used by the command pharos"
                                                    + " migrate import")
                                    .is("true"));
    private static final Param<List<String>> KEPT =
            Param.<List<String>>of(_ -> List.of())
                    .in(
                            CONFIG_V1,
                            text("keep").about(ABOUT_KEPT).as(CommaList::parse).or(List.of()));
    private static final Param<Optional<GrayRelease.Rule>> GRAY =
            Param.of(
                    header("betaIps")
                            .about("the client addresses that get the gray release")
                            .nonBlank()
                            .<GrayRelease.Rule>as(GrayRelease.AddressRule::new)
                            .optional(),
                    TAG,
                    (addresses, tag) -> addresses.or(() -> tag.map(GrayRelease.TagRule::new)));

    private static final Param<Optional<String>> APP_NAME =
            raw("appName").as(String::strip).optional().in(CONFIG_V1, raw("appName").optional());
    private static final Param<Optional<List<String>>> TAGS =
            Field.list("configTags")
                    .as(CommaList::parse)
                    .optional()
                    .in(CONFIG_V1, Field.list("config_tags").as(CommaList::parse).optional());
    private static final Param<Optional<String>> DESC = exact("desc").optional();
    private static final Param<Optional<String>> USE = text("use").optional();
    private static final Param<Optional<String>> EFFECT = text("effect").optional();
    private static final Param<Optional<String>> SCHEMA = text("schema").optional();
    private static final Param<ConfigMetadata> DESCRIPTION =
            Param.of(ConfigWriteEndpoints::metadata, APP_NAME, TAGS, DESC, USE, EFFECT, SCHEMA);

    private static final Param<Optional<String>> NEW_DESC =
            raw("desc").about(ABOUT_OMITTED).optional();
    private static final Param<Optional<List<String>>> NEW_TAGS =
            raw("configTags").about(ABOUT_OMITTED).as(CommaList::parse).optional();
    private static final Param<List<Long>> IDS =
            Field.list("ids")
                    .longIntegers()
                    .required()
                    .in(
                            CONFIG_V1,
                            Param.of(
                                    Field.list("ids").required(),
                                    Field.list("ids").longIntegers().or(List.of()),
                                    (_, ids) -> ids));

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                post(APPLICATION, "Publishes a configuration, or a gray release of it")
                        .at(PATHS)
                        .takes(
                                KEY,
                                CONTENT,
                                TYPE,
                                DESCRIPTION,
                                GRAY,
                                CONDITION,
                                AUTHOR,
                                ENCRYPTED_KEY,
                                ACCEPTS_BLANK,
                                KEPT,
                                EXPECTED)
                        .async(this::publish),
                put(USER, "Changes the description and the tags of a configuration")
                        .at("/v3/admin/cs/config/metadata")
                        .takes(KEY, NEW_DESC, NEW_TAGS)
                        .async(this::updateMetadata),
                delete(
                                APPLICATION,
                                "Removes a configuration. If a tag is given, only the gray release"
                                        + " for that tag is removed")
                        .at(PATHS)
                        .takes(KEY, TAG, REMOVAL_CONDITION)
                        .async(this::remove),
                delete(USER, "Removes configurations by their ids")
                        .at(V1)
                        .when(text("delType").is("ids"))
                        .takes(IDS, ConfigParams.NAMESPACE_OF_IDS)
                        .async(r -> removeAll(r).thenApply(_ -> resultV1(200, null))),
                delete(USER, "Removes configurations by their ids")
                        .at("/v3/admin/cs/config/batch", "/v3/console/cs/config/batchDelete")
                        .takes(IDS, ConfigParams.NAMESPACE_OF_IDS)
                        .async(r -> Responses.done(r, removeAll(r))),
                delete(APPLICATION, "Stops a configuration's address-based gray release (beta)")
                        .at(V1)
                        .when(text("beta").is("true"))
                        .takes(KEY, REMOVAL_CONDITION)
                        .async(this::removeBetaV1),
                delete(APPLICATION, "Stops a configuration's address-based gray release (beta)")
                        .at("/v3/admin/cs/config/beta", "/v3/console/cs/config/beta")
                        .takes(KEY, REMOVAL_CONDITION)
                        .async(this::removeBeta));
    }

    private static ConfigMetadata metadata(Request r) {
        return new ConfigMetadata(
                r.get(APP_NAME),
                r.get(TAGS),
                r.get(DESC),
                r.get(USE),
                r.get(EFFECT),
                r.get(SCHEMA));
    }

    private CompletionStage<HttpResponse> publish(Request request) {
        ConfigEditor.Options options =
                new ConfigEditor.Options(request.get(AUTHOR), request.get(ACCEPTS_BLANK));
        ConfigEdit edit = edit(request);
        // Only pharos config put sends a patch. Tools for Nacos may write a skill file by file.
        return Responses.done(
                request,
                edit instanceof ConfigEdit.Patch patch
                        ? configs.patchWithoutDamage(request.caller(), patch, options)
                        : configs.editor().write(request.caller(), edit, options));
    }

    private static ConfigEdit edit(Request request) {
        List<String> kept = request.get(KEPT);
        ConfigMetadata sent = request.get(DESCRIPTION);
        if (kept.isEmpty() || request.get(GRAY).isPresent()) {
            return new ConfigEdit.Replace(
                    request.get(KEY),
                    request.get(CONTENT),
                    request.get(TYPE),
                    request.get(ENCRYPTED_KEY),
                    sent,
                    request.get(GRAY),
                    request.get(CONDITION));
        }
        BiFunction<String, Optional<String>, Optional<String>> unlessKept =
                (name, value) ->
                        kept.contains(name) ? Optional.empty() : Optional.of(value.orElse(""));
        return new ConfigEdit.Patch(
                request.get(KEY),
                Optional.of(request.get(CONTENT)),
                unlessKept.apply("type", Optional.of(request.get(TYPE))),
                Optional.of(request.get(ENCRYPTED_KEY)),
                new ConfigMetadata(
                        sent.app(),
                        sent.tags(),
                        unlessKept.apply("desc", sent.desc()),
                        unlessKept.apply("use", sent.use()),
                        unlessKept.apply("effect", sent.effect()),
                        unlessKept.apply("schema", sent.schema())),
                request.get(CONDITION));
    }

    private CompletionStage<HttpResponse> updateMetadata(Request request) {
        return Responses.done(
                request,
                configs.updateMetadata(
                        request.caller(),
                        request.get(KEY),
                        request.get(NEW_DESC),
                        request.get(NEW_TAGS)));
    }

    private CompletionStage<HttpResponse> remove(Request request) {
        ConfigKey key = request.get(KEY);
        Optional<String> tag = request.get(TAG);
        Optional<Expected> expected = request.get(REMOVAL_CONDITION);
        if (tag.isPresent()) {
            return Responses.done(
                    request, configs.removeTag(request.caller(), key, tag.get(), expected));
        }
        return Responses.done(
                request, remove(request, List.of(new ConfigEdit.Remove(key, expected, true))));
    }

    /**
     * Checks for damage only in the console's API. Tools for Nacos use the other APIs, and may
     * remove a skill file by file.
     */
    private CompletionStage<Void> remove(Request request, List<ConfigEdit.Remove> edits) {
        return request.api() == Api.CONSOLE_V3
                ? configs.removeWithoutDamage(request.caller(), edits)
                : configs.removeAll(request.caller(), edits);
    }

    private CompletionStage<?> removeAll(Request request) {
        return remove(
                request,
                configs.selectForRemoval(
                        request.caller(),
                        request.get(IDS),
                        request.get(ConfigParams.NAMESPACE_OF_IDS)));
    }

    private CompletionStage<Void> stopBeta(Request request) {
        return configs.removeBeta(
                request.caller(), request.get(KEY), request.get(REMOVAL_CONDITION));
    }

    private CompletionStage<HttpResponse> removeBetaV1(Request request) {
        return stopBeta(request)
                .handle(
                        (_, failure) ->
                                failure == null
                                        ? resultV1(200, "stop beta ok")
                                        : resultV1(500, NO_BETA));
    }

    /**
     * Stops the address-based gray release. If there is none, the response has status 200 and an
     * error code, as in Nacos 3.0.3.
     */
    private CompletionStage<HttpResponse> removeBeta(Request request) {
        return Responses.recover(
                Responses.done(request, stopBeta(request)),
                Fault.NotFound.class,
                _ -> Results.failure(NO_BETA, json -> json.flag("data", false)));
    }

    private static HttpResponse resultV1(int code, @Nullable String message) {
        return ConfigResponses.result(200, code, message, json -> json.flag("data", code == 200));
    }
}
