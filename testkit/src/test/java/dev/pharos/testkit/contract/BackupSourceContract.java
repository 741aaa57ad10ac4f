package dev.pharos.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigReader;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.cluster.raft.RaftLog;
import dev.pharos.server.cluster.raft.history.HistoryFiles;
import dev.pharos.server.cluster.raft.snapshot.BackupFile;
import dev.pharos.server.cluster.raft.snapshot.NodeSnapshotSource;
import dev.pharos.server.fixtures.StageAwait;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.spi.log.BackupSource.Backup;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateFixture;
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.state.StateSettings;
import dev.pharos.server.state.SubjectMachine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Contract test of {@code spi.BackupSource}, as the replicated log implements it. */
final class BackupSourceContract {
    private static final int SOME = 40;

    private final SystemRuntime runtime =
            new SystemRuntime((_, failure) -> failure.printStackTrace());
    private final Path folder;
    private final StateWithHistory node;
    private final RaftLog log;

    /** The state machines, and the files of their history. */
    private record StateWithHistory(StateMachines stateMachines, HistoryFiles historyFiles) {
        static StateWithHistory in(SystemRuntime runtime, Path folder) throws IOException {
            PushDispatcher dispatcher =
                    new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh());
            StateSettings standard = StateSettings.STANDARD;
            HistoryFiles historyFiles = HistoryFiles.open(folder.resolve("history"), 1 << 14);
            ConfigStateMachine configs =
                    new ConfigStateMachine(runtime, standard, dispatcher, historyFiles);
            return new StateWithHistory(
                    new StateMachines(
                            new NamingStateMachine(runtime, standard, dispatcher),
                            configs,
                            SubjectMachine.of(runtime, standard, Subjects.STANDARD.all())),
                    historyFiles);
        }

        /** Returns the number published under a key; 0 when there is none. */
        int number(String key) {
            return stateMachines
                    .configs()
                    .find(key(key))
                    .flatMap(view -> view.value().select(ConfigReader.at("10.0.0.1")))
                    .map(selectedVersion -> Integer.parseInt(selectedVersion.content().text()))
                    .orElse(0);
        }

        NodeSnapshotSource files() {
            return new NodeSnapshotSource(stateMachines, historyFiles, Subjects.STANDARD);
        }
    }

    BackupSourceContract(@TempDir Path folder) throws IOException {
        this.folder = folder;
        this.node = StateWithHistory.in(runtime, folder.resolve("raft"));
        this.log =
                RaftLogs.alone(
                        runtime,
                        folder.resolve("raft"),
                        node.stateMachines(),
                        Optional.of(node.files()));
    }

    @AfterEach
    void close() {
        log.close();
        runtime.close();
    }

    @Test
    void containsAllAnsweredCommandsWithTheirHistory() throws Exception {
        for (int number = 1; number <= SOME; number++) {
            publish("a", number);
        }
        try (Backup backup = StageAwait.answer(log.take())) {
            publish("a", SOME + 1);
            StateWithHistory copy = restored(backup, "copy");
            assertThat(copy.number("a")).isEqualTo(SOME);
            ConfigStateMachine configs = copy.stateMachines().configs();
            List<String> historyFiles = new ArrayList<>();
            for (var row : configs.history(key("a"))) {
                historyFiles.add(
                        configs.historyRow(row.number()).orElseThrow().body().content().text());
            }
            assertThat(historyFiles).hasSize(SOME).startsWith(Integer.toString(SOME - 1));
        }
    }

    @Test
    void isConsistentDuringWrites() throws Exception {
        AtomicBoolean done = new AtomicBoolean();
        CompletableFuture<Void> writer =
                CompletableFuture.runAsync(() -> publishInTurn(done), runtime.tasks());
        try {
            for (int round = 0; round < 5; round++) {
                int before = node.number("b");
                try (Backup backup = StageAwait.answer(log.take())) {
                    StateWithHistory copy = restored(backup, "copy-" + round);
                    assertThat(copy.number("b")).isGreaterThanOrEqualTo(before);
                    assertThat(copy.number("a") - copy.number("b")).isBetween(0, 1);
                }
            }
        } finally {
            done.set(true);
        }
        StageAwait.answer(writer);
    }

    @Test
    void writesTheSameBytesEachTime() throws Exception {
        publish("a", 1);
        try (Backup backup = StageAwait.answer(log.take())) {
            byte[] first = bytes(backup);
            for (int number = 2; number <= SOME; number++) {
                publish("a", number);
            }
            try (Backup later = StageAwait.answer(log.take())) {
                assertThat(bytes(backup)).isEqualTo(first);
                assertThat(restored(later, "later").number("a")).isEqualTo(SOME);
            }
            assertThat(bytes(backup)).isEqualTo(first);
        }
    }

    @Test
    void takesSeveralBackupsAtOnce() throws Exception {
        publish("a", 1);
        List<CompletionStage<Backup>> asked = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            asked.add(log.take());
        }
        for (CompletionStage<Backup> each : asked) {
            try (Backup backup = StageAwait.answer(each)) {
                assertThat(bytes(backup)).isNotEmpty();
            }
        }
    }

    @Test
    void failsAfterTheLogHasClosed() {
        log.close();
        StageAwait.fails(log.take(), Fault.Unavailable.class);
    }

    private void publishInTurn(AtomicBoolean done) {
        for (int number = 1; !done.get(); number++) {
            for (String key : List.of("a", "b")) {
                log.append(publication(key, number)).toCompletableFuture().join();
            }
        }
    }

    /** Returns the state of a node that starts from a backup. */
    private StateWithHistory restored(Backup backup, String name) throws Exception {
        Path to = folder.resolve(name);
        Path file = folder.resolve(name + ".backup");
        Path files = Files.createDirectories(to.resolve("files"));
        Files.write(file, bytes(backup));
        BackupFile.Contents contents = BackupFile.unpack(file, files);
        assertThat(contents.files()).contains("state");
        StateWithHistory copy = StateWithHistory.in(runtime, to);
        copy.files().restore(files);
        return copy;
    }

    private static byte[] bytes(Backup backup) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        backup.writeTo(out);
        return out.toByteArray();
    }

    private void publish(String key, int number) throws Exception {
        StageAwait.answer(log.append(publication(key, number)));
    }

    private static ConfigCommand publication(String key, int number) {
        return StateFixture.publication(key(key), number);
    }

    private static ConfigKey key(String name) {
        return new ConfigKey(Namespace.PUBLIC, "g", name);
    }
}
