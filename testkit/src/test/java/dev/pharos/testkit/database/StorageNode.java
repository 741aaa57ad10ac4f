package dev.pharos.testkit.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.config.ConfigReader;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.bootstrap.storage.ChangeLogCodec;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.fixtures.InMemoryHistoryStore;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.log.CommitHandler;
import dev.pharos.server.spi.store.ClusterStore;
import dev.pharos.server.spi.store.ConfigReplica;
import dev.pharos.server.spi.store.Decryption;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.state.StateSettings;
import dev.pharos.server.storage.ConflictPolicy;
import dev.pharos.server.storage.DatabaseStore;
import dev.pharos.server.storage.LocalCopy;
import dev.pharos.server.storage.StorageSettings;
import dev.pharos.testkit.contract.DatabaseLogs;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** State machines and the log of a node on a database, without anything around them. */
final class StorageNode implements AutoCloseable {
    static final Duration CATCH_UP_TIME = Duration.ofSeconds(3);

    private static final Duration SOON = Duration.ofMinutes(1);

    private final SystemRuntime runtime =
            new SystemRuntime((_, failure) -> failure.printStackTrace());
    private final ConfigStateMachine configs;
    private final DatabaseStore log;
    private final Findings findings = new FindingRegistry();

    private StorageNode(
            StorageSettings settings, Optional<LocalCopy> copy, ConfigState.Snapshot former)
            throws IOException {
        this(settings, copy, former, () -> {});
    }

    private StorageNode(
            StorageSettings settings,
            Optional<LocalCopy> copy,
            ConfigState.Snapshot former,
            Runnable duringLoad)
            throws IOException {
        StateSettings standard = StateSettings.STANDARD;
        PushDispatcher dispatcher =
                new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh());
        this.configs =
                new ConfigStateMachine(runtime, standard, dispatcher, new InMemoryHistoryStore());
        CommitHandler handler =
                new StateMachines(
                        new NamingStateMachine(runtime, standard, dispatcher), configs, List.of());
        this.log =
                DatabaseLogs.startLog(
                        runtime,
                        settings,
                        new DatabaseStore.Dependencies(
                                handler,
                                new ObservedReplica(configs, duringLoad),
                                new ChangeLogCodec(),
                                copy.orElseGet(NoLocalCopy::new),
                                findings,
                                ClusterStore.STANDALONE));
        configs.setCatchUpStatus(log);
        try {
            log.takeOver(former, _ -> Optional.empty(), ConflictPolicy.STOP);
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    static StorageNode start(StorageSettings settings) throws IOException {
        return new StorageNode(settings, Optional.empty(), new ConfigState().snapshot());
    }

    static StorageNode start(StorageSettings settings, LocalCopy copy) throws IOException {
        return new StorageNode(settings, Optional.of(copy), new ConfigState().snapshot());
    }

    /**
     * Starts a node, and runs a task when the node has read the tables but does not serve them yet.
     */
    static StorageNode startSlowly(StorageSettings settings, Runnable duringLoad)
            throws IOException {
        return new StorageNode(
                settings, Optional.empty(), new ConfigState().snapshot(), duringLoad);
    }

    /** Starts a node whose data folder has configurations. */
    static StorageNode startWith(StorageSettings settings, ConfigState.Snapshot former)
            throws IOException {
        return new StorageNode(settings, Optional.empty(), former);
    }

    /** Returns the settings for the database {@code nacos} of a server. */
    static StorageSettings settings(DatabaseServer server, String user) {
        return settings(user, server.url("nacos"));
    }

    static StorageSettings settings(String user, String... urls) {
        return new StorageSettings(
                Stream.of(urls)
                        .map(
                                url ->
                                        new StorageSettings.Database(
                                                url, user, DatabaseServer.PASSWORD))
                        .toList(),
                Map.of(),
                SOON,
                4096,
                64 << 20,
                StorageSettings.POLL,
                CATCH_UP_TIME,
                false);
    }

    ConfigStateMachine configs() {
        return configs;
    }

    Findings findings() {
        return findings;
    }

    DatabaseStore log() {
        return log;
    }

    static ConfigKey key(String dataId) {
        return new ConfigKey(Namespace.PUBLIC, "g", dataId);
    }

    static ConfigCommand.Publish publication(String dataId, String text) {
        return new ConfigCommand.Publish(
                key(dataId),
                ConfigContent.of(text, "yaml", ""),
                ConfigMetadata.NONE,
                Optional.empty(),
                Optional.empty(),
                new Author("ann", "10.0.0.1"),
                1);
    }

    /** Publishes only if the content still has this md5. */
    static ConfigCommand.Publish publicationIf(String dataId, String text, String md5) {
        ConfigCommand.Publish plain = publication(dataId, text);
        return new ConfigCommand.Publish(
                plain.key(),
                plain.content(),
                plain.metadata(),
                plain.gray(),
                Optional.of(new ConfigCommand.Expected(md5, true)),
                plain.author(),
                plain.atMillis());
    }

    CompletableFuture<ConfigOutcome> submit(ConfigCommand command) {
        return log.append(command).toCompletableFuture();
    }

    ConfigOutcome run(ConfigCommand command) throws Exception {
        return submit(command).get(SOON.toSeconds(), TimeUnit.SECONDS);
    }

    /** Publishes a content, and requires success. */
    void publish(String dataId, String text) throws Exception {
        assertThat(run(publication(dataId, text))).isInstanceOf(ConfigOutcome.Done.class);
    }

    /** Waits until the node refuses writes with a reason that contains this text. */
    void awaitRefusal(String text) {
        await().untilAsserted(
                        () ->
                                assertThat(log.refusal().map(Fault::message).orElse(""))
                                        .contains(text));
    }

    void awaitWritable() {
        await().untilAsserted(() -> assertThat(log.refusal()).isEmpty());
    }

    Optional<ConfigView> view(String dataId) {
        return configs.find(key(dataId)).map(view -> view.value());
    }

    /** Returns the content that plain readers get; empty if there is none. */
    String text(String dataId) {
        return view(dataId)
                .flatMap(view -> view.select(ConfigReader.at("10.0.0.9")))
                .map(version -> version.content().text())
                .orElse("");
    }

    void awaitText(String dataId, String text) {
        await(dataId).until(() -> text(dataId), seen -> seen.equals(text));
    }

    @Override
    public void close() {
        log.close();
        runtime.close();
    }

    private record ObservedReplica(ConfigReplica replica, Runnable beforeRestore)
            implements ConfigReplica {
        @Override
        public CompletionStage<ConfigState.Snapshot> snapshot() {
            return replica.snapshot();
        }

        @Override
        public CompletionStage<Boolean> has(Map<ConfigKey, String> md5s) {
            return replica.has(md5s);
        }

        @Override
        public long bytes() {
            return replica.bytes();
        }

        @Override
        public Decryption decryption() {
            return replica.decryption();
        }

        @Override
        public CompletionStage<Long> restore(ConfigState.Snapshot snapshot) {
            beforeRestore.run();
            return replica.restore(snapshot);
        }
    }
}
