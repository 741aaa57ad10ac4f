package dev.pharos.server.api.review;

import static dev.pharos.server.api.config.ConfigParams.KEY;
import static dev.pharos.server.api.endpoint.Access.ADMIN;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;
import static dev.pharos.server.api.endpoint.Field.jsonObject;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.service.config.ConfigName;
import dev.pharos.server.service.recovery.RecoveryChoice;
import dev.pharos.server.service.recovery.RecoveryPreview;
import dev.pharos.server.service.recovery.RecoveryResult;
import dev.pharos.server.service.recovery.RecoveryService;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Recovers held configurations from the caches of running applications, or gives them up. */
public record RecoveryEndpoints(RecoveryService recovery) implements Endpoints {
    private static final Param<Predicate<ConfigKey>> SELECTION =
            Param.of(
                    text("namespaceId")
                            .about("the default is all namespaces")
                            .as(Namespace::of)
                            .optional(),
                    text("groupName").about("the default is all groups").optional(),
                    text("dataIds")
                            .about("a comma-separated list; the default is all data ids")
                            .as(CommaList::parse)
                            .or(List.of()),
                    (namespace, group, dataIds) ->
                            key ->
                                    namespace.map(key.namespace()::equals).orElse(true)
                                            && group.map(key.group()::equals).orElse(true)
                                            && (dataIds.isEmpty()
                                                    || dataIds.contains(key.dataId())
                                                    || dataIds.contains(
                                                            ConfigName.of(key).toString())));

    private static final Param<String> MD5 =
            text("md5").about("the md5 of a version in the preview").required();
    private static final Param<JsonObject> BODY = jsonObject("configs");

    /** The versions to recover. */
    public record RecoveryChoices(List<RecoveryChoice> configs) {}

    /** The held configurations to give up. */
    public record DiscardedConfigs(List<ConfigName> configs) {}

    /** A content that a client has returned. */
    public record CachedContent(String content) {}

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(
                                ADMIN,
                                "Asks the running applications which held"
                                        + " configurations they can return")
                        .atOps("/config/recovery")
                        .takes(SELECTION)
                        .answers(
                                RecoveryPreview.class,
                                r -> recovery.preview(r.caller(), r.get(SELECTION))),
                get(
                                ADMIN,
                                "Returns a content of a held configuration from the"
                                        + " cache of an application")
                        .atOps("/config/recovery/content")
                        .takes(KEY, MD5)
                        .answers(
                                CachedContent.class,
                                r ->
                                        new CachedContent(
                                                recovery.content(
                                                        r.caller(), r.get(KEY), r.get(MD5)))),
                post(ADMIN, "Publishes versions that applications have cached, as a change request")
                        .atOps("/config/recovery")
                        .takes(NAMESPACE, BODY)
                        .reads(RecoveryChoices.class)
                        .answers(RecoveryResult.class, this::recover),
                post(
                                ADMIN,
                                "Gives up held configurations, so that the applications"
                                        + " follow the store")
                        .atOps("/config/recovery/discard")
                        .takes(NAMESPACE, BODY)
                        .reads(DiscardedConfigs.class)
                        .confirms(this::discard));
    }

    private RecoveryResult recover(Request r) {
        List<RecoveryChoice> choices =
                configs(r)
                        .map(
                                one ->
                                        new RecoveryChoice(
                                                required(one, "groupName"),
                                                required(one, "dataId"),
                                                required(one, "md5"),
                                                required(one, "storedMd5")))
                        .toList();
        return recovery.recover(r.caller(), r.get(NAMESPACE), choices);
    }

    private void discard(Request r) {
        List<ConfigKey> keys =
                configs(r)
                        .map(
                                one ->
                                        new ConfigKey(
                                                r.get(NAMESPACE),
                                                required(one, "groupName"),
                                                required(one, "dataId")))
                        .toList();
        recovery.discard(r.caller(), keys);
    }

    private static Stream<JsonObject> configs(Request r) {
        List<JsonObject> configs = r.get(BODY).objects("configs");
        if (configs.isEmpty()) {
            throw Field.invalid("configs", "", new Phrase("a list of configurations"));
        }
        return configs.stream();
    }

    private static String required(JsonObject config, String field) {
        return config.text(field).orElseThrow(() -> Field.invalid(field, "", new Phrase("a text")));
    }
}
