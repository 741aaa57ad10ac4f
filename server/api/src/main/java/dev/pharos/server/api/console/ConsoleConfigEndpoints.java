package dev.pharos.server.api.console;

import static dev.pharos.server.api.config.ConfigParams.APP;
import static dev.pharos.server.api.config.ConfigParams.CONDITION;
import static dev.pharos.server.api.config.ConfigParams.KEY;
import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;
import static dev.pharos.server.api.endpoint.CommonParams.PAGE;
import static dev.pharos.server.api.endpoint.Field.exact;
import static dev.pharos.server.api.endpoint.Field.raw;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.endpoint.VersionDigests.EXPECTED;

import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigReader;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoint.Form;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.transfer.ConfigTransfers;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.ServicesByAddress;
import dev.pharos.server.service.config.ConfigAttributes;
import dev.pharos.server.service.config.ConfigListener;
import dev.pharos.server.service.config.ConfigSearch;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.ConfigVersionService;
import dev.pharos.server.service.config.ConfigVersions;
import dev.pharos.server.service.config.GrayRule;
import dev.pharos.server.service.config.edit.ConfigEdit;
import dev.pharos.server.service.config.search.ConfigListService;
import dev.pharos.server.service.config.search.ConfigListService.Filter;
import dev.pharos.server.service.layout.InternalConfig;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.client.ClientDirectory;
import dev.pharos.server.spi.client.ClientDirectory.ListeningClient;
import dev.pharos.server.spi.client.EncodedValue;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Serves configurations to the web console, with their versions, gray releases and listeners. */
public record ConsoleConfigEndpoints(
        ConfigService configs,
        ConfigListService lists,
        ConfigVersionService versions,
        ClientDirectory clients,
        ServicesByAddress services,
        ConfigTransfers transfers)
        implements Endpoints {
    private static final Comparator<ListeningClient> BY_PROGRAM =
            Comparator.comparing((ListeningClient one) -> one.client().app())
                    .thenComparing(one -> AddressOrder.key(one.client().ip()))
                    .thenComparing(one -> one.client().id());

    private static final Param<String> DATA_ID = text("dataId").or("");
    private static final Param<String> GROUP = text("groupName").or("");
    private static final Param<String> TAG = text("configTags").or("");
    private static final Param<String> TYPE = text("type").or("");
    private static final Param<String> CONTENT = exact("content").or("");
    private static final Param<Boolean> GRAY_ONLY = text("grayOnly").flag().or(false);
    private static final Param<Filter> FILTER =
            Param.of(
                    r ->
                            new Filter(
                                    r.get(NAMESPACE),
                                    r.get(DATA_ID),
                                    r.get(GROUP),
                                    r.get(APP),
                                    r.get(TAG),
                                    r.get(TYPE),
                                    r.get(CONTENT),
                                    r.get(GRAY_ONLY)),
                    NAMESPACE,
                    DATA_ID,
                    GROUP,
                    APP,
                    TAG,
                    TYPE,
                    CONTENT,
                    GRAY_ONLY);

    private static final Param<Optional<Boolean>> INTERNAL =
            text("internal")
                    .about(
                            "true lists only the configurations that store MCP servers, agents,"
                                    + " skills and prompts; false leaves them out")
                    .flag()
                    .optional();

    private static final Param<Comparator<Configuration>> ORDER =
            Param.of(
                    text("sort").oneOf(Sort.class).or(Sort.CREATED),
                    text("descending").flag().or(false),
                    (sort, descends) -> descends ? sort.order().reversed() : sort.order());
    private static final Param<Filter> NAME_FILTER =
            Param.of(
                    NAMESPACE,
                    DATA_ID,
                    GROUP,
                    (namespace, dataId, group) ->
                            new Filter(namespace, dataId, group, "", "", "", "", false));

    private static final Param<Optional<String>> NEW_CONTENT = raw("content").optional();
    private static final Param<Optional<String>> NEW_TYPE = text("type").optional();
    private static final Param<Optional<String>> NEW_APP =
            raw("appName").as(String::strip).optional();
    private static final Param<Optional<List<String>>> NEW_TAGS =
            raw("configTags").as(CommaList::parse).optional();
    private static final Param<Optional<String>> NEW_DESC =
            raw("desc").as(String::strip).optional();
    private static final Param<ConfigMetadata> NEW_METADATA =
            Param.of(NEW_APP, NEW_TAGS, NEW_DESC, ConfigMetadata::of);
    private static final Param<Optional<Long>> BASE_ROW =
            raw("row")
                    .as(ConsoleConfigEndpoints::requireRow)
                    .about(
                            "the history row to roll back to. Omitted fields are taken from this"
                                    + " row. The content of a gray release's row is published to"
                                    + " all clients")
                    .longInteger()
                    .optional();
    private static final Param<Long> ROW = text("row").longInteger().required();

    private static final Param<List<Long>> IDS = Field.list("ids").longIntegers().required();

    private enum Sort {
        CREATED,
        DATA_ID,
        GROUP,
        CHANGED;

        Comparator<Configuration> order() {
            return switch (this) {
                case CREATED -> Comparator.comparingLong(Configuration::id);
                case DATA_ID -> Comparator.comparing(one -> one.key().dataId());
                case GROUP -> Comparator.comparing(Configuration::key);
                case CHANGED -> Comparator.comparingLong(one -> one.modified().atMillis());
            };
        }
    }

    /**
     * A configuration without its content.
     *
     * @param grayCount the number of gray releases
     * @param modifyTime milliseconds since 1970
     */
    record ConfigSummary(
            @JsonUnwrapped ConfigKey key,
            int grayCount,
            String id,
            String digest,
            String type,
            String appName,
            String desc,
            long modifyTime,
            Optional<InternalConfig> stores) {}

    /**
     * A removed configuration, with the time and the author of the removal.
     *
     * @param grayCount the number of gray releases
     */
    record DeletedConfig(
            @JsonUnwrapped ConfigKey key, int grayCount, @JsonUnwrapped AuditStamp removed) {}

    /**
     * An earlier version of a configuration.
     *
     * @param hasDataKey whether a client has encrypted the content
     * @param hasMetadata false if an old table has not recorded the type, tags and description
     */
    record VersionContent(
            String content,
            @JsonUnwrapped ConfigAttributes attributes,
            boolean hasDataKey,
            boolean hasMetadata) {}

    /**
     * The main version of a configuration.
     *
     * @param encryptedDataKey empty unless a client has encrypted the content
     * @param modifyTime milliseconds since 1970
     */
    public record MainVersion(
            @JsonUnwrapped ConfigKey key,
            String id,
            String content,
            String md5,
            @JsonUnwrapped ConfigAttributes attributes,
            String encryptedDataKey,
            String modifyUser,
            long modifyTime) {
        static MainVersion of(Configuration config) {
            return new MainVersion(
                    config.key(),
                    Long.toString(config.id()),
                    config.content().text(),
                    config.content().md5(),
                    ConfigAttributes.of(config.content(), config.metadata()),
                    config.content().encryptedKey(),
                    config.modified().author().user(),
                    config.modified().atMillis());
        }
    }

    /** A configuration with its gray releases, as they were at one moment. */
    public record StoredConfig(
            String digest, Optional<MainVersion> main, List<GrayVersion> grays) {}

    /**
     * A gray release with its content.
     *
     * @param encryptedDataKey empty unless a client has encrypted the content
     * @param modifyTime milliseconds since 1970
     */
    @JsonTypeName("GrayRelease")
    public record GrayVersion(
            @JsonUnwrapped GrayRule selection,
            String content,
            String md5,
            String encryptedDataKey,
            String modifyUser,
            long modifyTime) {
        static GrayVersion of(GrayRelease release) {
            return new GrayVersion(
                    GrayRule.of(release.rule()),
                    release.content().text(),
                    release.content().md5(),
                    release.content().encryptedKey(),
                    release.modified().author().user(),
                    release.modified().atMillis());
        }
    }

    /**
     * One page of the listeners of a configuration.
     *
     * @param grayCount the number of listeners that get a gray release, on all pages
     * @param silentNodes the addresses of the nodes that have not answered. The response lacks
     *     their data.
     */
    record ListenerPage(
            long grayCount, List<String> silentNodes, @JsonUnwrapped Page<ConfigListener> page) {}

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                patch(
                                USER,
                                "Changes only the given fields of a configuration, or rolls the"
                                        + " configuration back")
                        .at("/v3/console/ops/config")
                        .takes(
                                KEY,
                                NEW_CONTENT,
                                NEW_TYPE,
                                NEW_METADATA,
                                BASE_ROW,
                                CONDITION,
                                EXPECTED)
                        .confirms(this::edit),
                get(USER, "Shows a configuration with its gray releases and its digest")
                        .atOps("/config")
                        .takes(KEY)
                        .loadsContents()
                        .answers(StoredConfig.class, this::show),
                post(USER, "Removes configurations by their ids, and keeps their gray releases")
                        .at("/v3/console/ops/config/remove")
                        .takes(IDS, EXPECTED)
                        .confirms(r -> versions.remove(r.caller(), r.get(IDS))),
                get(USER, "Searches for configurations by a part of their name or content")
                        .at("/v3/console/ops/config/list")
                        .takes(FILTER, INTERNAL, ORDER, PAGE)
                        .answersPage(ConfigSummary.class, this::list),
                get(USER, "Exports the configurations that match a search as a zip file")
                        .at("/v3/console/ops/config/export")
                        .takes(FILTER)
                        .returns(Form.FILE, byte[].class)
                        .blocking(this::export),
                get(USER, "Searches the history for removed configurations")
                        .at("/v3/console/ops/config/deleted")
                        .takes(NAME_FILTER, PAGE)
                        .loadsHistory()
                        .answersPage(DeletedConfig.class, this::deleted),
                get(USER, "Lists the versions of a configuration")
                        .at("/v3/console/ops/config/versions")
                        .takes(KEY, PAGE)
                        .answersPage(ConfigVersions.Version.class, this::listVersions),
                get(USER, "Shows an earlier version of a configuration")
                        .at("/v3/console/ops/config/version")
                        .takes(KEY, ROW)
                        .loadsHistory()
                        .answers(VersionContent.class, this::version),
                get(USER, "Lists the gray releases of a configuration")
                        .at("/v3/console/ops/config/gray")
                        .takes(KEY)
                        .loadsContents()
                        .answersList(
                                GrayVersion.class,
                                r -> grays(r).stream().map(GrayVersion::of).toList()),
                get(
                                USER,
                                "Lists the listeners of a configuration, and counts the listeners"
                                        + " that get a gray release")
                        .at("/v3/console/ops/config/listeners")
                        .takes(PAGE, KEY)
                        .answers(ListenerPage.class, this::listeners));
    }

    /** Refuses a blank row. Otherwise the request would succeed without rolling anything back. */
    private static String requireRow(String row) {
        if (row.isBlank()) {
            throw Field.invalid("row", row, new Phrase("the number of a history row"));
        }
        return row;
    }

    private void edit(Request request) {
        ConfigEdit.Patch patch =
                new ConfigEdit.Patch(
                        request.get(KEY),
                        request.get(NEW_CONTENT),
                        request.get(NEW_TYPE),
                        Optional.empty(),
                        request.get(NEW_METADATA),
                        request.get(CONDITION));
        versions.edit(request.caller(), patch, request.get(BASE_ROW));
    }

    private StoredConfig show(Request request) {
        return configs.find(request.caller(), request.get(KEY))
                .map(EncodedValue::value)
                .map(
                        view ->
                                new StoredConfig(
                                        view.digest(),
                                        view.formal().map(MainVersion::of),
                                        view.grays().stream().map(GrayVersion::of).toList()))
                .orElse(new StoredConfig(ExpectedVersion.NONE, Optional.empty(), List.of()));
    }

    private Page<ConfigSummary> list(Request request) {
        Optional<Boolean> internal = request.get(INTERNAL);
        List<Configuration> found =
                lists.find(request.caller(), request.get(FILTER)).stream()
                        .filter(
                                one ->
                                        internal.isEmpty()
                                                || internal.get() == InternalConfig.is(one))
                        .sorted(request.get(ORDER))
                        .toList();
        return Page.of(found, request.get(PAGE)).map(this::summary);
    }

    private ConfigSummary summary(Configuration config) {
        return new ConfigSummary(
                config.key(),
                lists.grayCount(config.key()),
                Long.toString(config.id()),
                lists.digest(config),
                config.content().type(),
                config.metadata().app().orElse(""),
                config.metadata().desc().orElse(""),
                config.modified().atMillis(),
                InternalConfig.of(config));
    }

    private HttpResponse export(Request request) {
        Caller caller = request.caller();
        Namespace namespace = request.get(NAMESPACE);
        List<Long> ids =
                lists.find(caller, request.get(FILTER)).stream().map(Configuration::id).toList();
        if (ids.isEmpty()) {
            throw FaultException.notFound(new Phrase("configuration"), new Phrase("to export"));
        }
        ConfigSearch all = new ConfigSearch(namespace, "", "", "", List.of(), List.of(), false);
        // If the filter matches everything, export the whole namespace instead of a list of ids.
        // Only a full export warns about configurations that exist only as a gray release, and are
        // therefore left out of the archive.
        boolean isAll = ids.size() == configs.all(caller, namespace).size();
        return transfers.export(
                request.call(), caller, isAll ? List.of() : ids, Optional.of(namespace), all, true);
    }

    private Page<DeletedConfig> deleted(Request r) {
        return Page.of(lists.findDeleted(r.caller(), r.get(NAME_FILTER)), r.get(PAGE))
                .map(
                        row ->
                                new DeletedConfig(
                                        row.key(), lists.grayCount(row.key()), row.changed()));
    }

    private Page<ConfigVersions.Version> listVersions(Request r) {
        return versions.versions(r.caller(), r.get(KEY), r.get(PAGE));
    }

    private VersionContent version(Request r) {
        HistoryRow.Body body = versions.version(r.caller(), r.get(KEY), r.get(ROW));
        return new VersionContent(
                body.content().text(),
                ConfigAttributes.of(body.content(), body.metadata()),
                !body.content().encryptedKey().isEmpty(),
                body.hasMetadata());
    }

    private ListenerPage listeners(Request request) {
        List<GrayRelease> grays = grays(request);
        var survey = StageFailures.await(clients.listeningClients(request.get(KEY)));
        List<ListeningClient> all = survey.found().stream().sorted(BY_PROGRAM).toList();
        Page<ConfigListener> page =
                Page.of(all, request.get(PAGE))
                        .map(one -> ConfigListener.of(one.client(), one.md5()));
        var registered =
                services.find(request.caller(), page.items().stream().map(ConfigListener::ip));
        return new ListenerPage(
                all.stream()
                        .filter(one -> grays.stream().anyMatch(gray -> isOnGray(one, gray)))
                        .count(),
                survey.silent().stream().map(NodeAddress::toString).toList(),
                page.map(one -> one.with(registered)));
    }

    /**
     * Returns whether a listener gets the given gray release. For a gray release by tag, this
     * method compares the md5 of the content, because this node does not know the tags of listeners
     * on other nodes.
     */
    private static boolean isOnGray(ListeningClient listener, GrayRelease gray) {
        return switch (gray.rule()) {
            case GrayRelease.AddressRule rule ->
                    rule.matches(ConfigReader.at(listener.client().ip()));
            case GrayRelease.TagRule _ -> gray.content().md5().equals(listener.md5());
        };
    }

    private List<GrayRelease> grays(Request request) {
        return configs.find(request.caller(), request.get(KEY))
                .map(EncodedValue::value)
                .map(ConfigView::grays)
                .orElse(List.of());
    }
}
