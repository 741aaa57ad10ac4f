package dev.pharos.server.backup;

import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.ReviewState;
import dev.pharos.core.review.ReviewView;
import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.cluster.raft.history.HistoryFiles;
import dev.pharos.server.cluster.raft.snapshot.BackupFile;
import dev.pharos.server.cluster.raft.snapshot.NodeSnapshotSource;
import dev.pharos.server.files.FileUtils;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.log.BackupSource;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.log.Snapshottable.StateSnapshot;
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.storage.DatabaseHistory;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Takes backups of a node whose configurations are in a database. These backups have the usual
 * format, so they can be restored into a node with any storage.
 */
public record DatabaseBackup(
        NodeRuntime runtime,
        CommandLog log,
        StateMachines state,
        DatabaseHistory historyStore,
        Subjects subjects)
        implements BackupSource {
    private static final long HISTORY_FILE_BYTES = 16 << 20;
    private static final int ATTEMPTS_MAX = 200;
    private static final Duration ATTEMPT_PAUSE = Duration.ofMillis(50);

    @Override
    public CompletionStage<Backup> take() {
        return CompletableFuture.supplyAsync(() -> write(settledSnapshot()), runtime.tasks());
    }

    /**
     * Takes a snapshot at a moment when no change request is being published. During a publication,
     * the database may already have the changes while the Raft log has not recorded the result. A
     * snapshot from that moment could be inconsistent.
     */
    private StateSnapshot settledSnapshot() {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            ReviewView before = state.of(ReviewState.SUBJECT).view();
            StateSnapshot snapshot =
                    StageFailures.await(
                            log.barrier(Deadline.OPERATOR).thenCompose(_ -> state.snapshot()));
            if (before.publication().isEmpty()
                    && before.counters().publication()
                            == snapshot.of(ReviewState.SUBJECT).counters().publication()) {
                return snapshot;
            }
            LockSupport.parkNanos(ATTEMPT_PAUSE.toNanos());
        }
        throw FaultException.unavailable(
                new Phrase("no backup was taken, because change requests are being published"),
                new Phrase("try again"));
    }

    private Backup write(StateSnapshot snapshot) {
        try {
            Path folder = Files.createTempDirectory("pharos-backup");
            Closeable temporary = () -> FileUtils.delete(folder);
            try {
                return write(snapshot, folder, temporary);
            } catch (IOException | RuntimeException e) {
                temporary.close();
                throw e;
            }
        } catch (IOException e) {
            throw FaultException.unavailable(
                    new Phrase("no backup was taken: {reason}").with("reason", Phrase.messageOf(e)),
                    new Phrase("see the log file"));
        }
    }

    private Backup write(StateSnapshot snapshot, Path folder, Closeable temporary)
            throws IOException {
        Path files = Files.createDirectory(folder.resolve("files"));
        Path bodies = Files.createDirectory(folder.resolve("history"));
        try (HistoryFiles history = HistoryFiles.open(bodies, HISTORY_FILE_BYTES)) {
            StateSnapshot whole =
                    new StateSnapshot(
                            withHistory(snapshot.configs(), history),
                            snapshot.services(),
                            snapshot.views(),
                            snapshot.level());
            List<String> names =
                    new NodeSnapshotSource(state, history, subjects).write(files, whole);
            long revision = snapshot.configs().counters().revision();
            return new BackupFile(files, names, revision, runtime.millis(), temporary);
        }
    }

    /**
     * Copies the history of configurations from the database into files, and renumbers the rows
     * without gaps. The row ids in a database have many gaps, and the history format of a data
     * folder would need a new file after each gap.
     */
    private ConfigState.Snapshot withHistory(ConfigState.Snapshot configs, HistoryFiles history) {
        Map<Long, HistoryRow> rows = new HashMap<>();
        configs.history().forEach(row -> rows.put(row.number(), row));
        Map<Long, HistoryRow> copied = new HashMap<>();
        long first = rows.keySet().stream().mapToLong(Long::longValue).min().orElse(0);
        historyStore.forEach(
                first,
                (number, body) -> {
                    HistoryRow row = rows.get(number);
                    if (row != null) {
                        HistoryRow next = numbered(row, copied.size() + 1L, body);
                        var added = List.of(new HistoryRow.RowWithBody(next, body));
                        history.save(new ConfigState.HistoryChange(added, List.of()));
                        copied.put(number, next);
                    }
                });
        return new ConfigState.Snapshot(
                new ConfigState.Snapshot.Counters(
                        configs.counters().revision(), lastId(configs), copied.size()),
                configs.views(),
                configs.history().stream()
                        .filter(row -> copied.containsKey(row.number()))
                        .map(row -> copied.getOrDefault(row.number(), row))
                        .toList(),
                configs.namespaces(),
                configs.capacities());
    }

    private static HistoryRow numbered(HistoryRow row, long number, HistoryRow.Body body) {
        return new HistoryRow(
                number,
                row.key(),
                row.operation(),
                body.content().md5(),
                row.type(),
                body.size(),
                row.metadata(),
                row.gray(),
                row.published(),
                row.changed());
    }

    /**
     * Returns the largest id of any configuration or gray release. A restored node assigns only
     * larger ids.
     */
    private static long lastId(ConfigState.Snapshot configs) {
        return configs.views().stream().flatMap(DatabaseBackup::ids).reduce(0L, Math::max);
    }

    private static Stream<Long> ids(ConfigView view) {
        return Stream.concat(
                view.formal().stream().map(one -> one.id()),
                view.grays().stream().map(GrayRelease::id));
    }
}
