package dev.pharos.server.cli.change;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.client.NotFoundException;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.output.OutputFormat;
import dev.pharos.server.cli.output.Progress;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.remote.link.RemoteConfigs;
import dev.pharos.server.service.layout.Layouts;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads configurations and namespaces from a node. */
public record StoredConfigs(OpsClient ops) {
    public static final String CONFIGS = "/v1/cs/configs";
    private static final String NAMESPACES = "/v1/console/namespaces";

    /** The page size. It is small because each item includes its content. */
    private static final int PAGE = 100;

    /** Returns the content of a configuration; empty if there is none. */
    public Optional<ConfigContent> find(ConfigKey key) throws IOException {
        return detail(parameters(key, Map.of())).map(RemoteConfigs::content);
    }

    /** Returns the text of a configuration, or an empty string if it does not exist. */
    public String text(ConfigKey key) throws IOException {
        return find(key).map(ConfigContent::text).orElse("");
    }

    /** Returns a configuration with its metadata, as the API v1 describes it. */
    public Optional<JsonObject> detail(ConfigOptions options) throws IOException {
        return detail(options.toParameters(Map.of()));
    }

    /** Works like {@link #detail}. A refusal explains why a command that writes must also read. */
    public Optional<JsonObject> detailToReplace(ConfigOptions options) throws IOException {
        NodeClient.Response response =
                ops.node().find(CONFIGS, options.toParameters(Map.of("show", "all")));
        if (response.status() == HttpURLConnection.HTTP_FORBIDDEN) {
            throw new PhrasedException(
                    new Phrase(
                                    "not published: this command needs the permissions"
                                            + " to read and to change"
                                            + " {name}; {reason}")
                            .with("name", options)
                            .with("reason", Phrase.messageOf(ops.node().refused(response))));
        }
        return detail(response);
    }

    private Optional<JsonObject> detail(Map<String, String> query) throws IOException {
        query.put("show", "all");
        return detail(ops.node().find(CONFIGS, query));
    }

    private Optional<JsonObject> detail(NodeClient.Response response) throws IOException {
        return response.isSuccess() && response.body().isEmpty()
                ? Optional.empty()
                : Optional.of(ops.node().object(response));
    }

    /**
     * Works like {@link #all}, without skills and prompts. An old folder would undo their versions.
     */
    public SortedMap<ConfigKey, ConfigContent> allForFolder(Namespace namespace, Progress progress)
            throws IOException {
        SortedMap<ConfigKey, ConfigContent> all = all(namespace, progress);
        all.keySet().removeIf(key -> !Layouts.belongsInFolder(key));
        return all;
    }

    /**
     * Returns the configurations of a namespace that the user may read. Fails if the namespace is
     * empty and was never created, because its ID is then probably mistyped.
     */
    public SortedMap<ConfigKey, ConfigContent> all(Namespace namespace, Progress progress)
            throws IOException {
        SortedMap<ConfigKey, ConfigContent> all = new TreeMap<>();
        Map<String, String> search = query(namespace, "", "");
        search.putAll(Map.of("search", "blur", "pageSize", String.valueOf(PAGE)));
        progress.of(new Phrase("reading {namespace}").with("namespace", namespace.id()));
        int total = 0;
        for (int page = 1; page == 1 || (page - 1) * PAGE < total; page++) {
            search.put("pageNo", String.valueOf(page));
            JsonObject answer = ops.node().object(CONFIGS, search);
            // Fails if the total has changed. When somebody removes a configuration, later items
            // move to earlier pages, and this loop could miss one.
            if (page > 1 && total != answer.integer("totalCount", 0)) {
                throw new PhrasedException(
                        new Phrase(
                                        "configurations of {namespace} were added or removed while"
                                                + " the namespace was being read (try again)")
                                .with("namespace", namespace.id()));
            }
            total = answer.integer("totalCount", 0);
            for (JsonObject one : answer.objects("pageItems")) {
                if (Namespace.of(one.text("tenant", "")).equals(namespace)) {
                    all.put(
                            new ConfigKey(namespace, one.text("group", ""), one.text("dataId", "")),
                            RemoteConfigs.content(one));
                }
            }
            progress.show(all.size(), total);
        }
        if (all.isEmpty()) {
            requireCreated(namespace);
        }
        return all;
    }

    /** Returns the public namespace and all namespaces that were explicitly created. */
    public List<JsonObject> namespaces() throws IOException {
        return ops.node().object(NAMESPACES, Map.of()).objects("data");
    }

    /**
     * Fails if the namespace was never created and has no configurations. Its ID is then probably
     * mistyped.
     */
    public void requireKnown(Namespace namespace) throws IOException {
        if (!isCreated(namespace)
                && ops.node().object(CONFIGS, firstOf(namespace)).objects("pageItems").isEmpty()) {
            throw unknown(namespace);
        }
    }

    /** Fails for a namespace that was not created, even if it has configurations. */
    public void requireCreated(Namespace namespace) throws IOException {
        if (!isCreated(namespace)) {
            throw unknown(namespace);
        }
    }

    /**
     * Warns before a write to a namespace that was not created. The write is allowed, as in Nacos.
     * A user who may not list the namespaces gets no warning.
     */
    public void warnUnlessCreated(Namespace namespace, OutputFormat format) throws IOException {
        if (isMissing(namespace)) {
            format.note(
                    new Phrase(
                                    "pharos: warning: the namespace {id} has not been"
                                            + " created, but the configuration is written"
                                            + " anyway (see {list}; to create the namespace,"
                                            + " run {create})")
                            .with("id", namespace.id())
                            .with("list", ops.command("namespace list"))
                            .with(
                                    "create",
                                    ops.command(
                                            "namespace create " + Words.quoted(namespace.id()))));
        }
    }

    /**
     * Explains an empty list: fails if the namespace was not created and has no configurations.
     * Does nothing if the user may not list the namespaces.
     */
    public void failIfUnknown(Namespace namespace) throws IOException {
        if (isMissing(namespace)) {
            NodeClient.Response first = ops.node().find(CONFIGS, firstOf(namespace));
            if (!first.isSuccess() || ops.node().object(first).objects("pageItems").isEmpty()) {
                throw unknown(namespace);
            }
        }
    }

    /**
     * Returns whether a namespace was not created. Returns false if the user may not list the
     * namespaces.
     */
    private boolean isMissing(Namespace namespace) throws IOException {
        if (namespace.isPublic()) {
            return false;
        }
        NodeClient.Response listed = ops.node().find(NAMESPACES, Map.of());
        return listed.isSuccess()
                && !contains(ops.node().object(listed).objects("data"), namespace);
    }

    private static boolean contains(List<JsonObject> namespaces, Namespace namespace) {
        return namespaces.stream()
                .anyMatch(one -> Namespace.of(one.text("namespace", "")).equals(namespace));
    }

    /** Returns the search for the first configuration of a namespace. */
    private static Map<String, String> firstOf(Namespace namespace) {
        Map<String, String> search = query(namespace, "", "");
        search.putAll(Map.of("search", "accurate", "pageNo", "1", "pageSize", "1"));
        return search;
    }

    private static Map<String, String> query(Namespace namespace, String group, String dataId) {
        return new TreeMap<>(Map.of("tenant", namespace.id(), "group", group, "dataId", dataId));
    }

    /** Returns these parameters together with those that name a configuration in the API v1. */
    public static Map<String, String> parameters(ConfigKey key, Map<String, String> others) {
        Map<String, String> all = query(key.namespace(), key.group(), key.dataId());
        all.putAll(others);
        return all;
    }

    /** Returns whether the namespace is the public namespace or was created. */
    public boolean isCreated(Namespace namespace) throws IOException {
        return namespace.isPublic() || contains(namespaces(), namespace);
    }

    private IOException unknown(Namespace namespace) {
        return new NotFoundException(
                new Phrase(
                                "there is no namespace with the ID {id} (see {list}; to create it,"
                                        + " run {create})")
                        .with("id", namespace.id())
                        .with("list", ops.command("namespace list"))
                        .with(
                                "create",
                                ops.command("namespace create " + Words.quoted(namespace.id()))));
    }
}
