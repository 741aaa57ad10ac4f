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
import dev.pharos.core.model.Namespace;
import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.service.config.ConfigSearch;
import java.util.List;
import java.util.Optional;

/** The parameters that several configuration endpoints share, as in Nacos 2.5.1 and 3.0.3. */
public final class ConfigParams {
    /** The namespace of a request that selects configurations by their ids. */
    public static final Param<Optional<Namespace>> NAMESPACE_OF_IDS =
            text("namespaceId")
                    .formerly("tenant")
                    .about("if given, the ids of other namespaces are ignored")
                    .nonBlank()
                    .as(Namespace::of)
                    .optional();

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
            text("tag").about("the tag of a gray release").nonBlank().optional();

    /**
     * The tag that a client sends whenever it reads a configuration. The tag selects a gray
     * release.
     */
    static final Param<Optional<String>> CLIENT_TAG = header("Vipserver-Tag").optional();

    /**
     * The address and tag of the reading client. They decide which gray release the client gets.
     */
    static final Param<ConfigReader> READER = Param.of(ConfigParams::reader, TAG, CLIENT_TAG);

    private static final Param<Optional<String>> IF_DETAILS =
            header("Pharos-If-Details")
                    .about(
                            "extends If-Match to the type and the metadata, or to the"
                                    + " rule of a gray release. A link sends this digest")
                    .optional();

    /** The compare-and-set condition for a removal. */
    public static final Param<Optional<Expected>> REMOVAL_CONDITION =
            Param.of(
                    header("If-Match")
                            .about("removes only if the stored content has this md5")
                            .or(""),
                    IF_DETAILS,
                    ConfigParams::match);

    /**
     * The compare-and-set condition for publishing, read from the request headers. {@code If-Match}
     * and {@code If-None-Match} are always checked. {@code casMd5} is checked only if the
     * configuration exists, as in Nacos.
     */
    public static final Param<Optional<Expected>> CONDITION =
            Param.of(
                    header("If-None-Match")
                            .about(
                                    "set to * to publish the configuration only if it does not"
                                            + " exist yet")
                            .or(""),
                    header("If-Match")
                            .about("publishes only if the stored content has this md5")
                            .or(""),
                    header("casMd5")
                            .about(
                                    "publishes only if the stored content has this md5, or if the"
                                            + " configuration is new")
                            .optional(),
                    IF_DETAILS,
                    ConfigParams::condition);

    public static final Param<String> APP = text("appName").or("");

    private static final Param<String> DATA_ID_FILTER = text("dataId").or("");
    private static final Param<String> GROUP_FILTER = text("groupName").or("");
    private static final Param<List<String>> TAGS = list("configTags");
    private static final Param<List<String>> TYPES = list("type");
    private static final Param<String> CONTENT =
            exact("configDetail").about("a text that the content must contain").or("");

    private ConfigParams() {}

    /**
     * Returns the search criteria of API v3.
     *
     * @param hasWildcards whether {@code *} is a wildcard
     */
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
        return Field.list(name).about("a comma-separated list").as(CommaList::parse).or(List.of());
    }

    private static Optional<Expected> condition(
            String ifNoneMatch, String ifMatch, Optional<String> casMd5, Optional<String> details) {
        if (ifNoneMatch.strip().equals("*")) {
            return Optional.of(Expected.NOTHING);
        }
        return match(ifMatch, details).or(() -> Expected.ofNacos(casMd5));
    }

    private static Optional<Expected> match(String ifMatch, Optional<String> details) {
        String md5 = ifMatch.strip().replace("\"", "");
        return md5.isEmpty() ? Optional.empty() : Optional.of(new Expected(md5, true, details));
    }

    private static ConfigReader reader(Request r) {
        Optional<String> tag = r.get(TAG);
        return new ConfigReader(r.ip(), tag.or(() -> r.get(CLIENT_TAG)), tag.isPresent());
    }
}
