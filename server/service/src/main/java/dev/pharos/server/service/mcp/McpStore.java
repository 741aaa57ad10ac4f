package dev.pharos.server.service.mcp;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.service.config.edit.ConfigEdit;
import dev.pharos.server.service.layout.InternalTag;
import dev.pharos.server.service.layout.McpNameTag;
import dev.pharos.server.service.versioned.VersionStore;
import dev.pharos.server.service.versioned.VersionStore.Document;
import dev.pharos.server.spi.Caller;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Stores MCP servers in configurations, using the same groups and data ids as Nacos 3.
 *
 * <p>Each server has one configuration that lists its versions. Each version has up to three
 * configurations, for its description, its tools and its resources.
 *
 * <p>Errors are reported as in {@link VersionStore}. The class is thread-safe and never blocks.
 */
record McpStore(VersionStore store, McpFormat format) {
    private static final String MCP_TAG = InternalTag.MCP.text();

    static final String LISTS = "mcp-server-versions";
    static final String DESCRIPTIONS = "mcp-server";
    static final String TOOLS = "mcp-tools";

    static final String RESOURCES = "mcp-resources";
    private static final String LIST_END = "-mcp-versions.json";
    private static final String DESCRIPTION_END = "-mcp-server.json";

    /** Identifies one version of a server. */
    record VersionKey(Namespace namespace, String id, String number) {
        ConfigKey list() {
            return McpStore.list(namespace, id);
        }

        ConfigKey description() {
            return new ConfigKey(namespace, DESCRIPTIONS, id + "-" + number + DESCRIPTION_END);
        }

        ConfigKey tools() {
            return tools(id + "-" + number + "-mcp-tools.json");
        }

        ConfigKey tools(String dataId) {
            return new ConfigKey(namespace, TOOLS, dataId);
        }

        ConfigKey resources() {
            return resources(id + "-" + number + "-mcp-resources.json");
        }

        ConfigKey resources(String dataId) {
            return new ConfigKey(namespace, RESOURCES, dataId);
        }
    }

    private static ConfigKey list(Namespace namespace, String id) {
        return new ConfigKey(namespace, LISTS, id + LIST_END);
    }

    /** Returns the servers of a namespace, in the order of their creation. */
    List<McpServer> servers(Caller caller, Namespace namespace) {
        return store.readAll(caller, namespace, LISTS).stream()
                .flatMap(list -> server(list).stream())
                .toList();
    }

    /** Returns the id of a server whose list of versions does not parse. */
    Optional<String> damagedId(Caller caller, Namespace namespace, String nameOrId) {
        return store.readAll(caller, namespace, LISTS).stream()
                .filter(list -> server(list).isEmpty())
                .filter(
                        list ->
                                list.key().equals(list(namespace, nameOrId))
                                        || list.config()
                                                .flatMap(one -> one.metadata().app())
                                                .equals(Optional.of(nameOrId)))
                .flatMap(list -> between("", list, LIST_END))
                .findFirst();
    }

    /** Returns the versions that have a description, even if the list of versions lacks them. */
    Stream<VersionKey> storedVersions(Caller caller, Namespace namespace, String id) {
        return store.readAll(caller, namespace, DESCRIPTIONS).stream()
                .flatMap(
                        one ->
                                between(id + "-", one, DESCRIPTION_END)
                                        .filter(number -> hasNumber(one, number)))
                .map(number -> new VersionKey(namespace, id, number));
    }

    /** Rules out the description of another server whose id begins with the same text. */
    private boolean hasNumber(Document description, String number) {
        return specification(description).map(one -> one.number().equals(number)).orElse(true);
    }

    private static Stream<String> between(String start, Document document, String end) {
        return Stream.of(document.key().dataId())
                .filter(
                        id ->
                                id.length() > start.length() + end.length()
                                        && id.startsWith(start)
                                        && id.endsWith(end))
                .map(id -> id.substring(start.length(), id.length() - end.length()));
    }

    Optional<McpServer> server(Caller caller, Namespace namespace, String id) {
        return server(store.read(caller, list(namespace, id)));
    }

    Optional<McpServer> server(Document list) {
        return list.text().flatMap(format::server);
    }

    Optional<McpSpecification> specification(Caller caller, VersionKey key) {
        return specification(store.read(caller, key.description()));
    }

    Optional<String> tools(Caller caller, VersionKey key, McpSpecification version) {
        return version.toolsId().flatMap(id -> store.read(caller, key.tools(id)).text());
    }

    Optional<String> resources(Caller caller, VersionKey key, McpSpecification version) {
        return version.resourcesId().flatMap(id -> store.read(caller, key.resources(id)).text());
    }

    String digest(McpSpecification version, Optional<String> tools, Optional<String> resources) {
        return ExpectedVersion.digestOf(
                format.text("", version), tools.orElse(""), resources.orElse(""));
    }

    /** Returns the digest of the server that has this version, with all its versions. */
    String wholeDigest(Caller caller, VersionKey any) {
        return server(caller, any.namespace(), any.id())
                .map(
                        server ->
                                ExpectedVersion.digestOf(
                                        server.latest(),
                                        server.versions().numbers().stream()
                                                .map(
                                                        number ->
                                                                digest(
                                                                        caller,
                                                                        new VersionKey(
                                                                                any.namespace(),
                                                                                any.id(),
                                                                                number)))
                                                .toList()))
                .orElse(ExpectedVersion.NONE);
    }

    Optional<String> digest(Caller caller, VersionKey key) {
        return specification(caller, key)
                .map(one -> digest(one, tools(caller, key, one), resources(caller, key, one)));
    }

    Optional<McpSpecification> specification(Document description) {
        return description
                .text()
                .flatMap(text -> format.specification(description.key().namespace(), text));
    }

    /**
     * Returns the edit that stores a server's list of versions, tagged with the server's name. The
     * name tag is left out if the name is too long for a tag or contains a comma. Nacos itself does
     * not support such names.
     */
    ConfigEdit putList(Document list, McpServer server) {
        String nameTag = McpNameTag.PREFIX + server.name();
        return list.put(
                format.text(server),
                server.name(),
                McpNameTag.matches(nameTag) ? List.of(MCP_TAG, nameTag) : List.of(MCP_TAG));
    }

    ConfigEdit.Replace putDescription(
            Document before, VersionKey key, McpSpecification description) {
        return putPart(before, description.name(), format.text(key.id(), description));
    }

    /**
     * Returns the edit that stores the description, the tools or the resources of a version. {@code
     * name} is the name of the MCP server.
     */
    ConfigEdit.Replace putPart(Document before, String name, String text) {
        return before.put(text, name, List.of(MCP_TAG));
    }

    /** Returns the edits that remove the tools, the resources and the description of a version. */
    List<ConfigEdit> removals(Caller caller, VersionKey key) {
        Document description = store.read(caller, key.description());
        Optional<McpSpecification> removed = specification(description);
        ConfigKey tools =
                removed.flatMap(McpSpecification::toolsId).map(key::tools).orElseGet(key::tools);
        Optional<ConfigKey> resources =
                removed.flatMap(McpSpecification::resourcesId).map(key::resources);
        Stream<Document> parts =
                Stream.concat(Stream.of(tools), resources.stream())
                        .map(part -> store.read(caller, part))
                        .filter(part -> part.config().isPresent());
        return Stream.concat(parts, Stream.of(description)).map(Document::remove).toList();
    }
}
