package dev.pharos.server.service.versioned;

import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.config.ConfigSearch;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.edit.ConfigEdit;
import dev.pharos.server.service.config.edit.ConfigEditor;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.StageFailures;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Stores MCP servers, agents, skills and prompts as configurations, in the same layout as Nacos 3.
 * One configuration, the index, lists the versions. Each version has its own documents.
 *
 * <p>The order of edits matters, because they are not always written atomically (see {@link
 * ConfigEditor}). To add a version, write its documents first and then the index. To remove a
 * version, write the index first. This way, the index never lists a missing version.
 *
 * <p>{@link ConfigService} checks the permissions and reports the errors. The class is thread-safe.
 * Its writes block, so run them in {@link #afterCatchUp}.
 */
public record VersionStore(NodeRuntime runtime, ConfigService configs) {
    /** The length of the database column for application names. */
    private static final int COLUMN_MAX = 128;

    /**
     * The maximum number of attempts to write a change. A write is retried only after a conflict
     * with a concurrent write.
     */
    private static final int ATTEMPTS_MAX = 100;

    /**
     * A configuration as it was when it was read. The edits from {@link #put} and {@link #remove}
     * succeed only if the configuration has not changed since then.
     *
     * @param config the configuration, or empty if it does not exist
     */
    public record Document(ConfigKey key, Optional<Configuration> config) {
        public Optional<String> text() {
            return config.map(one -> one.content().text());
        }

        public String md5() {
            return config.map(one -> one.content().md5()).orElse(ConfigContent.NO_MD5);
        }

        /**
         * Returns the edit that replaces this document. {@code owner} is stored as the application
         * name, unless it is too long for the database.
         */
        public ConfigEdit.Replace put(String json, String owner, List<String> tags) {
            return put(json, "json", owner, tags);
        }

        /** Works like {@link #put(String, String, List)}, for a content of any type. */
        public ConfigEdit.Replace put(String text, String type, String owner, List<String> tags) {
            Optional<String> app = Optional.of(owner).filter(name -> name.length() <= COLUMN_MAX);
            Optional<String> none = Optional.empty();
            var metadata = new ConfigMetadata(app, Optional.of(tags), none, none, none, none);
            ConfigContent content = ConfigContent.of(text, type, "");
            return new ConfigEdit.Replace(key, content, metadata, unchanged());
        }

        public ConfigEdit remove() {
            return new ConfigEdit.Remove(key, unchanged());
        }

        /** Returns the edit that only checks that the document has not changed. */
        public ConfigEdit keep() {
            return new ConfigEdit.Keep(key, unchanged());
        }

        private Optional<ConfigCommand.Expected> unchanged() {
            return Optional.of(new ConfigCommand.Expected(md5(), true));
        }
    }

    public Document read(Caller caller, ConfigKey key) {
        return new Document(key, configs.findFormal(caller, key));
    }

    /** Returns the readable configurations of a group, in the order of their creation. */
    public List<Document> readAll(Caller caller, Namespace namespace, String group) {
        ConfigSearch search =
                new ConfigSearch(namespace, "", group, "", List.of(), List.of(), false);
        return configs
                .search(caller, search, new Page.Request(1, Integer.MAX_VALUE))
                .items()
                .stream()
                .map(config -> new Document(config.key(), Optional.of(config)))
                .toList();
    }

    /**
     * Runs blocking work on a virtual thread, once this node has applied all writes that were
     * acknowledged before the call. Never blocks.
     */
    public <T> CompletionStage<T> supplyAfterCatchUp(Supplier<T> work) {
        return configs.catchUp().thenApplyAsync(_ -> work.get(), runtime.tasks());
    }

    /** Like {@link #supplyAfterCatchUp}, for work without a result. */
    public CompletionStage<Void> afterCatchUp(Runnable work) {
        return configs.catchUp().thenRunAsync(work, runtime.tasks());
    }

    /**
     * Writes edits one by one, using only commands that every Pharos release supports. Conflicts
     * are not retried. Removals are written without their compare-and-set conditions, because older
     * releases cannot check them.
     */
    public void writeSingly(Caller caller, List<ConfigEdit> edits) {
        for (ConfigEdit edit : edits) {
            ConfigEdit single =
                    edit instanceof ConfigEdit.Remove
                            ? new ConfigEdit.Remove(edit.key(), Optional.empty())
                            : edit;
            write(caller, List.of(single));
        }
    }

    /**
     * Writes the edits that {@code plan} returns. After a conflict with a concurrent write, it
     * calls {@code plan} again and retries.
     */
    public void change(Caller caller, Supplier<List<ConfigEdit>> plan) {
        for (int attempt = 1; ; attempt++) {
            try {
                write(caller, plan.get());
                return;
            } catch (FaultException e) {
                if (attempt == ATTEMPTS_MAX || !(e.fault() instanceof Fault.Conflict)) {
                    throw e;
                }
            }
            StageFailures.await(configs.catchUp());
        }
    }

    /**
     * Returns the digest of a server, an agent, a skill or a prompt, for an {@link
     * ExpectedVersion}. The digest covers these configurations.
     */
    public static String digest(Stream<Configuration> parts) {
        List<String> all =
                parts.map(one -> one.key() + " " + one.content().md5()).sorted().toList();
        return all.isEmpty() ? ExpectedVersion.NONE : ExpectedVersion.digestOf(all);
    }

    /** The plan has compared the expected version, which belongs to no single configuration. */
    private void write(Caller caller, List<ConfigEdit> edits) {
        StageFailures.await(
                configs.editor()
                        .write(
                                caller.expecting(ExpectedVersion.ANY),
                                edits,
                                ConfigEditor.Options.GENERATED));
    }

    /**
     * Returns the current time in the format that lists of versions use, such as {@code
     * 2026-01-31T12:00:00Z}.
     */
    public String now() {
        return Instant.ofEpochMilli(runtime.millis()).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
