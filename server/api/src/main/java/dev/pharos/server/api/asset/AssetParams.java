package dev.pharos.server.api.asset;

import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;
import static dev.pharos.server.api.endpoint.Field.raw;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.service.asset.AssetService.Selector;
import dev.pharos.server.service.asset.VersionNumbers;
import dev.pharos.server.service.layout.AssetName;
import dev.pharos.server.service.layout.AssetName.Kind;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/** The parameters that the endpoints of skills and prompts share. */
final class AssetParams {
    static final Param<Optional<String>> VERSION = text("version").optional();
    static final Param<Selector> SELECTOR =
            Param.of(VERSION, text("label").optional(), Selector::new);
    static final Param<String> MD5 =
            text("md5")
                    .about("the md5 that the client has. If it is current, the status is 304")
                    .or("");
    static final Param<String> COMMIT_MESSAGE = text("commitMsg").or("");
    static final Param<Optional<String>> TARGET_VERSION =
            text("targetVersion").as(VersionNumbers::require).optional();
    static final Param<Optional<String>> TAGS = raw("bizTags").optional();

    private AssetParams() {}

    static Param<AssetName> name(Kind kind, String parameter) {
        return Param.of(
                NAMESPACE,
                text(parameter).required(),
                (namespace, name) -> new AssetName(kind, namespace, name));
    }

    /** Returns a filter for a list. It ignores case if it looks for a part of the name. */
    static Param<Predicate<String>> filter(String parameter, Param<Boolean> isPart) {
        return Param.of(
                text(parameter).or(""),
                isPart,
                (name, part) ->
                        part || name.isEmpty()
                                ? one ->
                                        one.toLowerCase(Locale.ROOT)
                                                .contains(name.toLowerCase(Locale.ROOT))
                                : name::equals);
    }

    /** Returns the paths of an endpoint in the admin API and in the console API. */
    static String[] paths(String end) {
        return new String[] {"/v3/admin/ai/" + end, "/v3/console/ai/" + end};
    }
}
