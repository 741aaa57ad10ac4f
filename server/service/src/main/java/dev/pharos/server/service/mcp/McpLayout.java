package dev.pharos.server.service.mcp;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.review.ConfigChange.Version;
import dev.pharos.server.service.layout.Layout;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Describes which configurations of an MCP server need each other. */
public record McpLayout(McpFormat format) implements Layout {
    @Override
    public Optional<List<Reference>> references(
            ConfigKey key, Version version, Function<ConfigKey, Optional<Version>> others) {
        Namespace namespace = key.namespace();
        String text = version.content().text();
        return switch (key.group()) {
            case McpStore.LISTS ->
                    format.server(text).map(server -> descriptions(namespace, server));
            case McpStore.DESCRIPTIONS ->
                    format.specification(namespace, text)
                            .filter(one -> !one.name().isBlank())
                            .map(one -> parts(namespace, one));
            default -> format.isObject(text) ? Optional.of(List.of()) : Optional.empty();
        };
    }

    private static List<Reference> descriptions(Namespace namespace, McpServer server) {
        return server.versions().all().stream()
                .map(one -> new McpStore.VersionKey(namespace, server.id(), one.number()))
                .map(one -> new Reference(one.description(), true))
                .toList();
    }

    private static List<Reference> parts(Namespace namespace, McpSpecification version) {
        return Stream.of(
                        version.toolsId().map(id -> new ConfigKey(namespace, McpStore.TOOLS, id)),
                        version.resourcesId()
                                .map(id -> new ConfigKey(namespace, McpStore.RESOURCES, id)))
                .flatMap(Optional::stream)
                .filter(key -> !key.dataId().isBlank())
                .map(key -> new Reference(key, true))
                .toList();
    }

    /**
     * Points the copy at the services of its own namespace, because gateways read the stored text.
     */
    @Override
    public String copied(ConfigKey destination, String text, Optional<Version> replaced) {
        return destination.group().equals(McpStore.DESCRIPTIONS)
                ? format.movedTo(destination.namespace(), text)
                : text;
    }

    @Override
    public boolean mayStore(ConfigKey key) {
        return List.of(McpStore.LISTS, McpStore.DESCRIPTIONS, McpStore.TOOLS, McpStore.RESOURCES)
                .contains(key.group());
    }

    @Override
    public boolean storesSettings(ConfigKey key) {
        return key.group().equals(McpStore.LISTS);
    }

    @Override
    public Optional<Map<String, String>> settings(String text) {
        return format.server(text).map(server -> server.versions().settings());
    }

    /**
     * The keys of a server contain its id, which differs between the namespaces that have created a
     * server with this name.
     */
    @Override
    public boolean areNamesakes(ConfigKey one, ConfigKey other) {
        return one.group().equals(McpStore.LISTS) && other.group().equals(McpStore.LISTS);
    }
}
