package dev.pharos.testkit.subject;

import static dev.pharos.server.fixtures.StageAwait.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.access.AccessState;
import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.AuditEntry;
import dev.pharos.core.command.FeatureLevel;
import dev.pharos.server.bootstrap.settings.ComponentSettings;
import dev.pharos.server.bootstrap.storage.DataFolderStorage;
import dev.pharos.server.bootstrap.storage.DatabaseStorage;
import dev.pharos.server.bootstrap.storage.DurableLog;
import dev.pharos.server.bootstrap.storage.DurableStorage;
import dev.pharos.server.cluster.codec.StateSnapshotCodec;
import dev.pharos.server.cluster.codec.SubjectCodec;
import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.cluster.raft.InitialState;
import dev.pharos.server.cluster.raft.RaftSettings;
import dev.pharos.server.cluster.raft.history.HistoryFiles;
import dev.pharos.server.cluster.raft.snapshot.BackupFile;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.metrics.LogMeter;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.CommandWriter;
import dev.pharos.server.service.DecisionLog;
import dev.pharos.server.service.MissingRights;
import dev.pharos.server.service.account.AuditRecorder;
import dev.pharos.server.settings.LoadedSettings;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.settings.StoreChoice;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.log.BackupSource.Backup;
import dev.pharos.server.spi.log.MemberLevels.Member;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.LevelGate;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.state.StateSettings;
import dev.pharos.server.state.SubjectMachine;
import dev.pharos.server.storage.ConflictPolicy;
import dev.pharos.server.storage.StorageSettings;
import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.database.NacosDatabase;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A subject that only this test knows gets all that the durable state offers, with either store.
 */
final class NewSubjectTest {
    private static final Subjects SUBJECTS =
            new Subjects(
                    Stream.concat(
                                    Subjects.STANDARD.codecs().stream(),
                                    Stream.of(CounterCodec.create(250)))
                            .toList());
    private static final ComponentSettings SETTINGS = ComponentSettings.standard();
    private static final Caller OPERATOR = new Caller("127.0.0.1", "", "", Caller.OPERATOR);
    private static final Member UPGRADED =
            new Member("a:8848", OptionalInt.of(Counters.LEVEL.number()));
    private static final Member OLDER =
            new Member("b:8848", OptionalInt.of(FeatureLevel.CURRENT.number()));
    private static final Member SILENT = new Member("c:8848", OptionalInt.empty());

    private final String id = UUID.randomUUID().toString();
    private volatile List<Member> members = List.of();

    @Test
    void livesInTheDataFolder(@TempDir Path folder) throws Exception {
        assertLives(folder, Optional.empty());
    }

    @Test
    void livesBesideADatabase(@TempDir Path folder) throws Exception {
        try (MariaDb server = MariaDb.start(folder.resolve("database"))) {
            NacosDatabase.create(server);
            assertLives(folder, Optional.of(server));
        }
    }

    @Test
    void cannotTakeTheNumberOfAnotherSubject() {
        for (int taken : List.of(1, 13, 33, 65)) {
            List<SubjectCodec<?, ?>> codecs =
                    List.of(Subjects.STANDARD.codecs().getFirst(), CounterCodec.create(taken));
            assertThatThrownBy(() -> new Subjects(codecs))
                    .hasMessage("two codecs use the same type or kind number: " + taken);
        }
    }

    private void assertLives(Path folder, Optional<MariaDb> database) throws Exception {
        Path own = folder.resolve("node");
        try (Node node = new Node(own, database)) {
            assertWaitsForAllMembers(node);
            assertFollowsItsDeclaration(node);
            answer(node.log.member().raft().takeSnapshot());
        }
        // From here on a member is away, and only the snapshot knows that the level is in use.
        members = List.of(UPGRADED, SILENT);
        try (Node node = new Node(own, database)) {
            assertThat(node.counters()).isEqualTo(Map.of("a", 2L));
            assertThat(answer(node.add(OPERATOR, "b", 5)).value()).isEqualTo(5);
        }
        Path file = folder.resolve("backup");
        try (Node node = new Node(own, database)) {
            assertThat(node.counters()).isEqualTo(Map.of("a", 2L, "b", 5L));
            try (Backup backup = answer(node.log.backups().take());
                    OutputStream out = Files.newOutputStream(file)) {
                backup.writeTo(out);
            }
        }
        Path restored = folder.resolve("restored");
        InitialState.write(
                restored.resolve("raft"), id, files -> BackupFile.unpack(file, files).files());
        try (Node node = new Node(restored, Optional.empty())) {
            assertThat(node.counters()).isEqualTo(Map.of("a", 2L, "b", 5L));
            assertThat(answer(node.add(OPERATOR, "a", 1)).value()).isEqualTo(3);
        }
    }

    private void assertWaitsForAllMembers(Node node) throws Exception {
        members = List.of(UPGRADED, OLDER, SILENT);
        assertThatThrownBy(() -> answer(node.add(OPERATOR, "a", 1)))
                .hasMessageEndingWith(
                        "the cluster cannot use counters yet: the node b:8848 runs an earlier"
                                + " release, the node c:8848 has not yet reported which release it"
                                + " runs; upgrade and start all nodes of the cluster");
        assertThat(node.counters()).isEmpty();
        // An earlier release can still read the snapshots: this codec lacks the counters.
        answer(node.log.member().raft().takeSnapshot());
        StateSnapshotCodec.SnapshotBuilder earlier = new StateSnapshotCodec.SnapshotBuilder();
        StateSnapshotCodec.write(
                answer(node.state.snapshot()),
                SUBJECTS,
                part -> earlier.add(ByteBuffer.wrap(part)));
        assertThat(earlier.snapshot().level()).isEqualTo(FeatureLevel.BASE.number());
        members = List.of(UPGRADED);
    }

    private static void assertFollowsItsDeclaration(Node node) throws Exception {
        assertThatThrownBy(() -> node.add(new Caller("127.0.0.1", "", "", "ann"), "a", 1))
                .hasMessage("no permission to administer counters");
        assertThat(answer(node.add(OPERATOR, "a", 2)).value()).isEqualTo(2);
        assertThatThrownBy(() -> answer(node.add(OPERATOR, "a", -3)))
                .hasMessageEndingWith("counter a: it is too low");
        assertThat(node.state.of(AccessState.SUBJECT).view().audit().values())
                .extracting(AuditEntry::change)
                .containsExactly("add counter=a amount=2");
    }

    /** The durable parts of a node, assembled as {@code NodeAssembly} does. */
    private final class Node implements AutoCloseable {
        private final SystemRuntime runtime =
                new SystemRuntime((_, failure) -> failure.printStackTrace());
        private final DurableStorage storage;
        private final StateMachines state;
        private final DurableLog log;
        private final CommandWriter writer;

        Node(Path folder, Optional<MariaDb> database) throws IOException {
            RaftSettings raft = SETTINGS.raft(Files.createDirectories(folder).resolve("raft"), id);
            DurableStorage disk =
                    new DataFolderStorage(
                            raft,
                            HistoryFiles.open(raft.member().history(), 1 << 20),
                            Optional.empty(),
                            SUBJECTS);
            storage = database.isEmpty() ? disk : withDatabase(disk, folder, database.get());
            PushDispatcher pushes =
                    new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh());
            state =
                    new StateMachines(
                            new NamingStateMachine(runtime, StateSettings.STANDARD, pushes),
                            new ConfigStateMachine(
                                    runtime,
                                    StateSettings.STANDARD,
                                    pushes,
                                    storage.historyStore()),
                            SubjectMachine.of(
                                    runtime, StateSettings.STANDARD, storage.subjects().all()));
            LevelGate gate = new LevelGate(() -> members, state);
            log = storage.start(runtime, state, LogMeter.fresh()).wrapped(gate::guard);
            Supplier<AccessView> accounts = state.of(AccessState.SUBJECT)::view;
            var audit = new AuditRecorder(runtime, log.services());
            writer =
                    new CommandWriter(
                            log.commands(),
                            new AccessControl(accounts, audit, MissingRights.NONE, _ -> {}),
                            new DecisionLog("config"));
        }

        CompletionStage<Counters.Sum> add(Caller caller, String name, long amount) {
            return writer.append(caller, new Counters.Add(name, amount));
        }

        Map<String, Long> counters() {
            return state.of(Counters.SUBJECT).view();
        }

        @Override
        public void close() {
            log.commands().close();
            storage.historyStore().close();
            runtime.close();
        }
    }

    private static DurableStorage withDatabase(DurableStorage disk, Path folder, MariaDb server) {
        var database =
                new StorageSettings.Database(server.url("nacos"), MariaDb.USER, MariaDb.PASSWORD);
        var loaded =
                new LoadedSettings(
                        Settings.standard(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        new StoreChoice.DataFolder(false));
        return new DatabaseStorage.Options(
                        loaded,
                        folder,
                        ConflictPolicy.STOP,
                        new FindingRegistry(),
                        Optional.empty())
                .open(
                        disk,
                        new StorageSettings(
                                List.of(database),
                                Map.of(),
                                Duration.ofMinutes(1),
                                1024,
                                1 << 20,
                                StorageSettings.POLL,
                                StorageSettings.CATCH_UP_TIME,
                                false));
    }
}
