package dev.pharos.server.bootstrap.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.cluster.raft.RaftLog;
import dev.pharos.server.cluster.raft.RaftSettings;
import dev.pharos.server.cluster.raft.history.HistoryFiles;
import dev.pharos.server.cluster.raft.member.RaftMemberSettings;
import dev.pharos.server.cluster.raft.snapshot.NodeSnapshotSource;
import dev.pharos.server.cluster.raft.snapshot.SnapshotSource;
import dev.pharos.server.cluster.raft.storage.SegmentLogSettings;
import dev.pharos.server.cluster.raft.storage.SegmentLogStorage;
import dev.pharos.server.metrics.LogMeter;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.state.StateSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Recovery of the history after a crash at any step of a snapshot. The data folder is copied after
 * each step, and a node is started on each copy.
 */
final class HistoryCrashTest {
    private static final int KEYS = 3;
    private static final int PUBLISHED = 100;
    private static final int COPIES = 12;
    private static final int KEPT = 8;
    private static final SegmentLogSettings SEGMENTS = new SegmentLogSettings(1 << 12);

    private final List<Throwable> broken = new ArrayList<>();
    private final SystemRuntime runtime = new SystemRuntime((_, failure) -> broken.add(failure));
    private final String self = "self-" + System.identityHashCode(this);
    private final AtomicInteger acknowledged = new AtomicInteger();

    /** Number of registrations acknowledged before each copy was made. */
    private final Map<Path, Integer> copies = new ConcurrentHashMap<>();

    @TempDir Path folder;

    /** Configuration state with a log, without any client API. */
    private final class Inside implements AutoCloseable {
        private final Path data;
        private final ConfigStateMachine stateMachine;
        private final RaftLog log;

        Inside(Path data) throws IOException {
            this.data = data;
            RaftSettings settings = settings(data);
            HistoryFiles files = HistoryFiles.open(settings.member().history(), 1000);
            PushDispatcher dispatcher =
                    new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh());
            LogMeter meter = LogMeter.fresh();
            StateSettings standard = StateSettings.STANDARD;
            this.stateMachine = new ConfigStateMachine(runtime, standard, dispatcher, files);
            StateMachines state =
                    new StateMachines(
                            new NamingStateMachine(runtime, standard, dispatcher),
                            stateMachine,
                            List.of());
            this.log =
                    RaftLog.start(
                            runtime,
                            settings,
                            new RaftLog.Dependencies(
                                    state,
                                    Optional.of(
                                            new Copied(
                                                    new NodeSnapshotSource(
                                                            state, files, Subjects.STANDARD),
                                                    data)),
                                    (log, diskSpace) ->
                                            new SegmentLogStorage(log, SEGMENTS, meter, diskSpace),
                                    Optional.empty(),
                                    meter,
                                    Subjects.STANDARD));
        }

        void apply(ConfigCommand command) throws Exception {
            log.append(command).toCompletableFuture().get(1, TimeUnit.MINUTES);
        }

        /** Checks that each history row has its body and the newest rows are not lost. */
        void check(int known) {
            for (int key = 0; key < KEYS; key++) {
                List<HistoryRow> rows = stateMachine.history(key(key));
                int first = known - 1 - (known - 1 - key) % KEYS; // the keys take turns
                assertThat(rows.size()).as("%s of %s", key, data).isBetween(1, KEPT + KEYS);
                assertThat(rows.getFirst().changed().atMillis()).isGreaterThanOrEqualTo(first);
                for (HistoryRow row : rows) {
                    HistoryRow.RowWithBody past =
                            stateMachine.historyRow(row.number()).orElseThrow();
                    long expected = Math.max(key, row.changed().atMillis() - KEYS);
                    assertThat(past.body().content().text()).isEqualTo(text(expected));
                }
            }
        }

        @Override
        public void close() {
            log.close();
        }
    }

    /**
     * Copies a folder and skips files that are deleted meanwhile, because the running node no
     * longer needs them.
     */
    private static final class Copying extends SimpleFileVisitor<Path> {
        private final Path from;
        private final Path to;

        Copying(Path from, Path to) {
            this.from = from;
            this.to = to;
        }

        @Override
        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes)
                throws IOException {
            Files.createDirectories(to.resolve(from.relativize(folder)));
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                throws IOException {
            Path copy = to.resolve(from.relativize(file));
            try {
                if (!Files.exists(copy)) {
                    // The node keeps writing. A single pass could miss a record and include a later
                    // record. A crash cannot leave such a gap.
                    do {
                        Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
                    } while (Files.mismatch(file, copy) >= 0);
                }
            } catch (NoSuchFileException gone) {
                return visitFileFailed(file, gone);
            }
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
            return failure instanceof NoSuchFileException
                    ? FileVisitResult.CONTINUE
                    : super.visitFileFailed(file, failure);
        }
    }

    /** Copies the data folder between the steps of a snapshot. */
    private final class Copied implements SnapshotSource {
        private final SnapshotSource snapshots;
        private final Path data;

        Copied(SnapshotSource snapshots, Path data) {
            this.snapshots = snapshots;
            this.data = data;
        }

        @Override
        public long size(Path snapshot) throws IOException {
            return snapshots.size(snapshot);
        }

        @Override
        public CompletionStage<FrozenState> take() {
            copy(data, "before");
            return snapshots
                    .take()
                    .thenApply(
                            frozenState -> {
                                copy(data, "taken");
                                return into -> {
                                    copy(data, "to-write");
                                    List<String> names = frozenState.write(into);
                                    copy(data, "written");
                                    return names;
                                };
                            });
        }

        @Override
        public void restore(Path from) throws IOException {
            snapshots.restore(from);
        }
    }

    @AfterEach
    void close() {
        runtime.close();
    }

    @Test
    void crashAfterAnySnapshotStepLosesNoHistory() throws Exception {
        try (Inside node = new Inside(folder.resolve("node"))) {
            // Slow snapshots need more registrations until enough copies exist.
            for (int i = 0; i < PUBLISHED || copies.size() < COPIES; i++) {
                node.apply(publish(i));
                acknowledged.incrementAndGet();
                if (i % 5 == 4) {
                    node.apply(new ConfigCommand.PurgeHistory(0, KEPT, i));
                }
            }
            node.check(acknowledged.get());
        }
        for (Map.Entry<Path, Integer> copy : Map.copyOf(copies).entrySet()) {
            if (copy.getValue() >= KEYS) {
                try (Inside again = new Inside(copy.getKey())) {
                    again.check(copy.getValue());
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    private void copy(Path data, String step) {
        if (!data.endsWith("node")) {
            return;
        }
        int known = acknowledged.get();
        Path to = folder.resolve("copy-" + known + "-" + step);
        // Copied first, because the log grows meanwhile: all records that this file covers exist by
        // then.
        Path reach = Path.of("raft", "log", "reach");
        try {
            Files.createDirectories(to.resolve(reach).getParent());
            Files.copy(data.resolve(reach), to.resolve(reach));
            Files.walkFileTree(data, new Copying(data, to));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        copies.put(to, known);
    }

    private RaftSettings settings(Path data) {
        Duration timeout = Duration.ofMillis(500);
        return new RaftSettings(
                new RaftMemberSettings(self, List.of(self), data.resolve("raft"), timeout, timeout),
                new RaftSettings.QueueLimits(1024, 1 << 20),
                Duration.ofSeconds(20),
                new RaftSettings.SnapshotPolicy(Long.MAX_VALUE, 9, Duration.ofDays(1)));
    }

    private static ConfigCommand publish(int i) {
        return new ConfigCommand.Publish(
                key(i % KEYS),
                ConfigContent.of(text(i), "text", ""),
                ConfigMetadata.NONE,
                Optional.empty(),
                Optional.empty(),
                new Author("", "10.0.0.1"),
                i);
    }

    private static String text(long i) {
        return "v" + i + " " + "x".repeat(100);
    }

    private static ConfigKey key(int i) {
        return new ConfigKey(Namespace.PUBLIC, "g", "k" + i);
    }
}
