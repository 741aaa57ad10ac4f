package dev.pharos.server.service.mcp;

import dev.pharos.core.config.ConfigCommand.Expected;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.config.ConfigSearch;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.McpNameTag;
import dev.pharos.server.service.config.PublishRequest;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.StageFailures;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Configurations that contain MCP servers, with the groups and names that Nacos 3 gives them: one
 * with the list of versions for each server, and for each version one that describes it and one
 * each with its tools and its resources.
 *
 * <p>Fails: as {@link ConfigService}, which also checks the rights. Thread: any; never blocks.
 */
final class McpStore {
    private static final String LISTS = "mcp-server-versions";
    private static final String DESCRIPTIONS = "mcp-server";
    private static final String TOOLS = "mcp-tools";

    private static final String RESOURCES = "mcp-resources";

    /** Tags by which Nacos 3 finds servers. Source: McpConfigUtils of 3.0.3. */
    private static final String MCP_TAG = "nacos.internal.config=mcp";

    /** Length of the column for an application. */
    private static final int COLUMN_MAX = 128;

    private static final String TYPE = "json";

    /** Each failed attempt means that another write has succeeded. */
    private static final int ATTEMPTS_MAX = 100;

    private final ConfigService configs;
    private final McpFormat format;

    /** Names one version of a server. */
    record VersionKey(Namespace namespace, String id, String number) {
        ConfigKey list() {
            return McpStore.list(namespace, id);
        }

        ConfigKey description() {
            return new ConfigKey(namespace, DESCRIPTIONS, id + "-" + number + "-mcp-server.json");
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

    McpStore(ConfigService configs, McpFormat format) {
        this.configs = configs;
        this.format = format;
    }

    private static ConfigKey list(Namespace namespace, String id) {
        return new ConfigKey(namespace, LISTS, id + "-mcp-versions.json");
    }

    /** Returns the servers of a namespace, in the order of their creation. */
    List<McpServer> servers(Caller caller, Namespace namespace) {
        ConfigSearch lists =
                new ConfigSearch(namespace, "", LISTS, "", List.of(), List.of(), false);
        return configs
                .search(caller, lists, new Page.Request(1, Integer.MAX_VALUE))
                .items()
                .stream()
                .flatMap(config -> server(config).stream())
                .toList();
    }

    Optional<McpServer> server(Caller caller, Namespace namespace, String id) {
        return find(caller, list(namespace, id)).flatMap(this::server);
    }

    Optional<McpSpecification> specification(Caller caller, VersionKey key) {
        return find(caller, key.description()).flatMap(this::specification);
    }

    Optional<Configuration> find(Caller caller, ConfigKey key) {
        return configs.find(caller, key).flatMap(view -> view.value().formal());
    }

    private Optional<McpServer> server(Configuration config) {
        return format.server(config.content().text());
    }

    Optional<McpSpecification> specification(Configuration config) {
        return format.specification(config.key().namespace(), config.content().text());
    }

    /**
     * Changes the list of versions; one that becomes absent is removed. {@code change} is called
     * again if another write comes between.
     */
    CompletionStage<Void> changeList(
            Caller caller, VersionKey key, UnaryOperator<Optional<McpServer>> change) {
        return repeat(
                ATTEMPTS_MAX,
                () -> {
                    Optional<Configuration> before = find(caller, key.list());
                    Optional<McpServer> now = change.apply(before.flatMap(this::server));
                    return now.isPresent()
                            ? put(
                                    caller,
                                    key.list(),
                                    format.text(now.get()),
                                    before,
                                    metadata(now.get().name(), true))
                            : configs.remove(caller, key.list());
                });
    }

    /**
     * Publishes the description of a version, and returns its md5.
     *
     * <p>Fails: {@code Conflict} if it no longer is as {@code before}.
     */
    CompletionStage<String> putDescription(
            Caller caller,
            VersionKey key,
            McpSpecification description,
            Optional<Configuration> before) {
        String text = format.text(key.id(), description);
        String md5 = ConfigContent.of(text, TYPE, "").md5();
        return put(caller, key.description(), text, before, metadata(description.name(), false))
                .thenApply(_ -> md5);
    }

    /** Publishes the tools or resources of a version as long as {@code condition} holds. */
    CompletionStage<Void> putPart(
            Caller caller, String name, ConfigKey key, String text, Runnable condition) {
        return repeat(
                ATTEMPTS_MAX,
                () -> {
                    Optional<Configuration> before = find(caller, key);
                    condition.run();
                    return put(caller, key, text, before, metadata(name, false));
                });
    }

    /** Leaves out a name that the tables cannot hold, with which Nacos has no server either. */
    private static ConfigMetadata metadata(String name, boolean isList) {
        String nameTag = McpNameTag.PREFIX + name;
        boolean hasNameTag = isList && McpNameTag.matches(nameTag);
        return new ConfigMetadata(
                Optional.of(name).filter(app -> app.length() <= COLUMN_MAX),
                Optional.of(hasNameTag ? List.of(MCP_TAG, nameTag) : List.of(MCP_TAG)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private CompletionStage<Void> put(
            Caller caller,
            ConfigKey key,
            String text,
            Optional<Configuration> before,
            ConfigMetadata metadata) {
        String md5 = before.map(config -> config.content().md5()).orElse(ConfigContent.NO_MD5);
        return configs.publish(
                caller,
                new PublishRequest(
                        key,
                        text,
                        TYPE,
                        "",
                        metadata,
                        Optional.empty(),
                        Optional.of(new Expected(md5, true)),
                        ""));
    }

    /** Removes description, tools and resources of a version. */
    CompletionStage<Void> remove(
            Caller caller, VersionKey key, Optional<McpSpecification> removed) {
        ConfigKey tools =
                removed.flatMap(McpSpecification::toolsId).map(key::tools).orElseGet(key::tools);
        Optional<ConfigKey> resources =
                removed.flatMap(McpSpecification::resourcesId).map(key::resources);
        CompletionStage<Void> done = configs.remove(caller, tools);
        if (resources.isPresent()) {
            done = done.thenCompose(_ -> configs.remove(caller, resources.get()));
        }
        return done.thenCompose(_ -> configs.remove(caller, key.description()));
    }

    private static CompletionStage<Void> repeat(
            int attempts, Supplier<CompletionStage<Void>> write) {
        return write.get()
                .exceptionallyCompose(
                        failure ->
                                attempts > 1 && StageFailures.is(Fault.Conflict.class, failure)
                                        ? repeat(attempts - 1, write)
                                        : CompletableFuture.failedStage(failure));
    }
}
