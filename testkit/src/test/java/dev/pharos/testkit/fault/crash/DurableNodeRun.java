package dev.pharos.testkit.fault.crash;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.cluster.raft.RaftLog;
import dev.pharos.server.cluster.raft.RaftSettings;
import dev.pharos.server.cluster.raft.history.HistoryFiles;
import dev.pharos.server.cluster.raft.member.RaftMemberSettings;
import dev.pharos.server.cluster.raft.snapshot.NodeSnapshotSource;
import dev.pharos.server.cluster.raft.storage.SegmentLogSettings;
import dev.pharos.server.cluster.raft.storage.SegmentLogStorage;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.metrics.LogMeter;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.spi.log.BackupSource.Backup;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.state.StateSettings;
import dev.pharos.server.state.SubjectMachine;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * The durable part of a node, from its start to its stop. Its files are small, so that it needs
 * many.
 */
final class DurableNodeRun implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMillis(500);
    private static final String FILLING = " ".repeat(300);

    private final SystemRuntime runtime =
            new SystemRuntime((_, failure) -> failure.printStackTrace());
    private final DataFolder folder;
    private final HistoryFiles past;
    private final StateMachines state;
    private final RaftLog log;

    /** Fails: with one line that says what is wrong with the folder. */
    DurableNodeRun(Path path) throws IOException {
        this.folder = DataFolder.open(path);
        try {
            RaftSettings settings = settings(folder.log(), folder.nodeId(runtime.random()));
            this.past = HistoryFiles.open(settings.member().history(), 1 << 10);
            this.state = state();
            this.log =
                    RaftLog.start(
                            runtime,
                            settings,
                            new RaftLog.Dependencies(
                                    state,
                                    Optional.of(
                                            new NodeSnapshotSource(state, past, Subjects.STANDARD)),
                                    (files, diskSpace) ->
                                            new SegmentLogStorage(
                                                    files,
                                                    new SegmentLogSettings(2 << 10),
                                                    LogMeter.fresh(),
                                                    diskSpace),
                                    Optional.empty(),
                                    LogMeter.fresh(),
                                    Subjects.STANDARD));
        } catch (IOException e) {
            folder.close();
            runtime.close();
            throw e;
        }
    }

    private static RaftSettings settings(Path log, String id) {
        return new RaftSettings(
                new RaftMemberSettings(id, List.of(id), log, TIMEOUT, TIMEOUT),
                new RaftSettings.QueueLimits(1024, 1 << 20),
                Duration.ofMinutes(3),
                new RaftSettings.SnapshotPolicy(
                        Long.MAX_VALUE, Long.MAX_VALUE, Duration.ofDays(1)));
    }

    private StateMachines state() {
        StateSettings settings =
                new StateSettings(
                        512,
                        Duration.ofDays(1),
                        Duration.ofDays(1),
                        true,
                        Duration.ofDays(1),
                        Duration.ofMinutes(5));
        PushDispatcher dispatcher =
                new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh());
        return new StateMachines(
                new NamingStateMachine(runtime, settings, dispatcher),
                new ConfigStateMachine(runtime, settings, dispatcher, past),
                SubjectMachine.of(runtime, settings, Subjects.STANDARD.all()));
    }

    void publish(int key, int value) throws Exception {
        ConfigOutcome outcome =
                answer(
                        log.append(
                                new ConfigCommand.Publish(
                                        key(key),
                                        ConfigContent.of(value + FILLING, "text", ""),
                                        ConfigMetadata.NONE,
                                        Optional.empty(),
                                        Optional.empty(),
                                        new Author("", "10.0.0.1"),
                                        value)));
        if (!(outcome instanceof ConfigOutcome.Done)) {
            throw new IllegalStateException(outcome.toString());
        }
    }

    private static ConfigKey key(int key) {
        return new ConfigKey(Namespace.PUBLIC, "g", "d" + key);
    }

    /** Takes a snapshot, and writes a backup file outside of the folder. */
    void backUp(Path file) throws Exception {
        try (Backup backup = answer(log.take());
                OutputStream out = Files.newOutputStream(file)) {
            backup.writeTo(out);
        }
    }

    /** Returns the current value of each key. */
    Map<Integer, Integer> values() {
        Map<Integer, Integer> values = new TreeMap<>();
        state.configs()
                .configs()
                .forEach(
                        encodedValue -> {
                            ConfigView view = encodedValue.value();
                            int key = Integer.parseInt(view.key().dataId().substring(1));
                            values.put(key, value(view.formal().orElseThrow()));
                        });
        return values;
    }

    private static int value(Configuration configuration) {
        return Integer.parseInt(configuration.content().text().strip());
    }

    /** Returns the number of changes whose previous content is known. */
    int changes() {
        int count = 0;
        for (int key : values().keySet()) {
            for (HistoryRow row : state.configs().history(key(key))) {
                var _ = state.configs().historyRow(row.number()).orElseThrow();
                count++;
            }
        }
        return count;
    }

    private static <T> T answer(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(1, TimeUnit.MINUTES);
    }

    @Override
    public void close() throws IOException {
        log.close();
        past.close();
        runtime.close();
        folder.close();
    }
}
