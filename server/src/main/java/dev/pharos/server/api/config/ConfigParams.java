package dev.pharos.server.api.config;

import static dev.pharos.server.api.endpoint.Api.CONFIG_V1;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;
import static dev.pharos.server.api.endpoint.Field.exact;
import static dev.pharos.server.api.endpoint.Field.header;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.core.config.ConfigCommand.Expected;
import dev.pharos.core.config.ConfigReader;
import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.service.config.ConfigSearch;
import java.util.List;
import java.util.Optional;

/** Parameters that several endpoints of configurations take. Source: Nacos 2.5.1 and 3.0.3. */
public final class ConfigParams {
    static final Param<String> DATA_ID = text("dataId").required();
    private static final Param<String> OLD_GROUP = text("group").required();
    static final Param<String> GROUP =
            text("groupName").required().in(CONFIG_V1, OLD_GROUP).in(Api.V2, OLD_GROUP);

    public static final Param<ConfigKey> KEY =
            Param.of(NAMESPACE, GROUP, DATA_ID, ConfigKey::new)
                    .in(
                            CONFIG_V1,
                            Param.of(
                                    DATA_ID,
                                    GROUP,
                                    NAMESPACE,
                                    (dataId, group, namespace) ->
                                            new ConfigKey(namespace, group, dataId)));

    static final Param<Optional<String>> TAG =
            text("tag").about("names a gray release").nonBlank().optional();

    /** Tag that a client has for all its reads. */
    static final Param<Optional<String>> CLIENT_TAG = header("Vipserver-Tag").optional();

    /** Client that reads, by which a gray release is chosen. */
    static final Param<ConfigReader> READER =
            Param.of(
                    r ->
                            new ConfigReader(
                                    r.ip(),
                                    r.get(TAG).or(() -> r.get(CLIENT_TAG)),
                                    r.get(TAG).isPresent()),
                    TAG,
                    CLIENT_TAG);

    /**
     * Condition of a publish. {@code casMd5} applies only if the configuration exists, as in Nacos;
     * the standard headers always apply.
     */
    public static final Param<Optional<Expected>> CONDITION =
            Param.of(
                    header("If-None-Match").about("* publishes only a new configuration").or(""),
                    header("If-Match").about("md5 that the configuration must have").or(""),
                    header("casMd5")
                            .about("md5 that an existing configuration must have")
                            .optional(),
                    ConfigParams::condition);

    public static final Param<String> APP = text("appName").or("");

    private static final Param<String> DATA_ID_FILTER = text("dataId").or("");
    private static final Param<String> GROUP_FILTER = text("groupName").or("");
    private static final Param<List<String>> TAGS = list("configTags");
    private static final Param<List<String>> TYPES = list("type");
    private static final Param<String> CONTENT =
            exact("configDetail").about("part of the content").or("");

    private ConfigParams() {}

    /** Returns the search of v3; {@code hasWildcards} says whether a star is any text. */
    public static Param<ConfigSearch> searchV3(Param<Boolean> hasWildcards) {
        return Param.of(
                r ->
                        new ConfigSearch(
                                r.get(NAMESPACE),
                                r.get(DATA_ID_FILTER),
                                r.get(GROUP_FILTER),
                                r.get(APP),
                                r.get(TAGS),
                                r.get(TYPES),
                                r.get(CONTENT),
                                r.get(hasWildcards)),
                NAMESPACE,
                DATA_ID_FILTER,
                GROUP_FILTER,
                APP,
                TAGS,
                TYPES,
                CONTENT,
                hasWildcards);
    }

    static Param<List<String>> list(String name) {
        return Field.list(name).about("with commas between").as(CommaList::parse).or(List.of());
    }

    private static Optional<Expected> condition(
            String ifNoneMatch, String ifMatch, Optional<String> casMd5) {
        if (ifNoneMatch.strip().equals("*")) {
            return Optional.of(Expected.NOTHING);
        }
        String md5 = ifMatch.strip().replace("\"", "");
        return md5.isEmpty() ? Expected.ofNacos(casMd5) : Optional.of(new Expected(md5, true));
    }
}
