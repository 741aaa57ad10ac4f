package dev.pharos.server.service.versioned;

import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.config.ConfigEdit;
import dev.pharos.server.service.config.ConfigEditor;
import dev.pharos.server.service.config.ConfigSearch;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.StageFailures;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Configurations of things that have versions, as Nacos 3 keeps them: an index that lists the
 * versions, and JSON documents for each of them.
 *
 * <p>Edits are not always written together (see {@link ConfigEditor}). So a version is written
 * before its entry in the index, and removed after it.
 *
 * <p>Fails: as {@link ConfigService}, which also checks the rights. Thread: any; never blocks.
 */
public record VersionStore(NodeRuntime runtime, ConfigService configs) {
    /** Length of the column for an application. */
    private static final int COLUMN_MAX = 128;

    /** Each failed attempt means that another write has succeeded. */
    private static final int ATTEMPTS_MAX = 100;

    /**
     * A configuration as it was read. Its edits apply only while it stays so.
     *
     * @param config absent if it does not exist
     */
    public record Document(ConfigKey key, Optional<Configuration> config) {
        public Optional<String> text() {
            return config.map(one -> one.content().text());
        }

        public String md5() {
            return config.map(one -> one.content().md5()).orElse(ConfigContent.NO_MD5);
        }

        /** {@code owner} becomes the application, unless the tables cannot hold that name. */
        public ConfigEdit.Replace put(String json, String owner, List<String> tags) {
            return new ConfigEdit.Replace(
                    key,
                    ConfigContent.of(json, "json", ""),
                    new ConfigMetadata(
                            Optional.of(owner).filter(app -> app.length() <= COLUMN_MAX),
                            Optional.of(tags),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty()),
                    unchanged());
        }

        public ConfigEdit remove() {
            return new ConfigEdit.Remove(key, unchanged());
        }

        private Optional<ConfigCommand.Expected> unchanged() {
            return Optional.of(new ConfigCommand.Expected(md5(), true));
        }
    }

    public Document read(Caller caller, ConfigKey key) {
        return new Document(key, configs.find(caller, key).flatMap(view -> view.value().formal()));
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

    /** Completes once reads show everything that was acknowledged before. */
    public CompletionStage<Void> catchUp() {
        return configs.catchUp();
    }

    /**
     * Writes edits one by one, with commands that every release can read. It makes one attempt, and
     * a removal has no condition.
     */
    public CompletionStage<Void> writeSingly(Caller caller, List<ConfigEdit> edits) {
        CompletionStage<Void> done = CompletableFuture.completedStage(null);
        for (ConfigEdit edit : edits) {
            ConfigEdit single =
                    edit instanceof ConfigEdit.Remove
                            ? new ConfigEdit.Remove(edit.key(), Optional.empty())
                            : edit;
            done =
                    done.thenCompose(
                            _ ->
                                    configs.editor()
                                            .write(caller, single, ConfigEditor.Options.GENERATED));
        }
        return done;
    }

    /** Writes the edits of a plan, which is made anew if another write comes between. */
    public CompletionStage<Void> change(Caller caller, Supplier<List<ConfigEdit>> plan) {
        return change(caller, plan, ATTEMPTS_MAX);
    }

    private CompletionStage<Void> change(
            Caller caller, Supplier<List<ConfigEdit>> plan, int attempts) {
        return configs.editor()
                .write(caller, plan.get(), ConfigEditor.Options.GENERATED)
                .exceptionallyCompose(
                        failure ->
                                attempts > 1 && StageFailures.is(Fault.Conflict.class, failure)
                                        ? catchUp()
                                                .thenCompose(
                                                        _ -> change(caller, plan, attempts - 1))
                                        : CompletableFuture.failedStage(failure));
    }

    /** Returns the time for an entry of an index, as in {@code 2026-01-31T12:00:00Z}. */
    public String now() {
        return Instant.ofEpochMilli(runtime.millis()).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
