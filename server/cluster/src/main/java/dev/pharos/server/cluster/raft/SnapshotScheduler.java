package dev.pharos.server.cluster.raft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.raft.rpc.SnapshotTransfers;
import dev.pharos.server.cluster.raft.snapshot.DurableSnapshotWriter;
import dev.pharos.server.cluster.raft.snapshot.SnapshotSource;
import dev.pharos.server.files.FileUtils;
import dev.pharos.server.spi.NodeRuntime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a snapshot is due, and takes it. An immutable copy of the state is taken between two
 * log entries. That copy is written to disk while further entries are applied. A failed snapshot
 * does no harm, except that the Raft log is not shortened.
 */
final class SnapshotScheduler {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.raft");

    /**
     * The longest pause of automatic snapshots after a failure or a start. On a full disk, constant
     * retries would immediately use up the space that an operator frees.
     */
    private static final Duration PAUSE_MAX = Duration.ofSeconds(30);

    /**
     * A snapshot is due when the log reaches the last snapshot's size divided by this number. A
     * byte of the log takes about twice as long to load as a byte of the snapshot.
     */
    private static final int LOG_DIVISOR = 4;

    /** A small command takes almost as long to replay as a command of this size. */
    private static final long COMMAND_BYTES = 1 << 10;

    private static final int POSTPONED_LOG_FACTOR = 4;

    private static final Fault NONE =
            new Fault.Unavailable(
                    new Phrase("this node takes no snapshots of its Raft log"),
                    new Phrase("start the node with a data folder"));

    private final NodeRuntime runtime;
    private final Optional<SnapshotSource> snapshots;
    private final RaftSettings.SnapshotPolicy policy;
    private final Optional<SnapshotTransfers> transfers;
    private final AtomicLong newBytes = new AtomicLong();
    private final AtomicLong newCommands = new AtomicLong();
    private final AtomicLong newEntries = new AtomicLong();
    private final AtomicBoolean underWay = new AtomicBoolean();

    /** Whether automatic snapshots are paused after a failure or a start. */
    private final AtomicBoolean paused = new AtomicBoolean();

    private final AtomicReference<List<CompletableFuture<Void>>> requests =
            new AtomicReference<>(List.of());
    private volatile @Nullable Consumer<Closure> take;
    private volatile @Nullable PendingSnapshot pendingSnapshot;
    private volatile long lastIndex;

    /** The size of the state in the newest snapshot, or 0 if there is no snapshot. */
    private volatile long snapshotBytes;

    /** A snapshot that has been written, but that JRaft has not installed yet. */
    private record PendingSnapshot(long index, long bytes, long begunNanos) {}

    SnapshotScheduler(
            NodeRuntime runtime,
            Optional<SnapshotSource> snapshots,
            RaftSettings.SnapshotPolicy policy,
            Optional<SnapshotTransfers> transfers) {
        this.runtime = runtime;
        this.snapshots = snapshots;
        this.policy = policy;
        this.transfers = transfers;
    }

    /**
     * Starts to take snapshots, if the log has a {@link SnapshotSource}. {@code snapshot} is the
     * function that asks JRaft to take a snapshot.
     */
    void start(Consumer<Closure> snapshot) {
        if (snapshots.isEmpty()) {
            return;
        }
        if (isDue()) {
            // A snapshot would compete with the rest of the start, and with the returning clients.
            pause();
        }
        take = snapshot;
        runtime.after(policy.every(), runtime.tasks(), this::beginAtInterval);
    }

    void stop() {
        take = null;
        failAll(requests.getAndSet(List.of()), RaftLog.STOPPING);
    }

    /**
     * Requests a snapshot. The stage completes when there is a snapshot of the current state or of
     * a later state.
     */
    CompletionStage<Void> now() {
        CompletableFuture<Void> reply = new CompletableFuture<>();
        var _ = requests.updateAndGet(before -> with(before, reply));
        begin();
        if (take == null) {
            failAll(requests.getAndSet(List.of()), NONE);
        }
        return reply;
    }

    /**
     * Returns the index of the last entry that was passed to the state machine or loaded with a
     * snapshot.
     */
    long lastIndex() {
        return lastIndex;
    }

    /**
     * Counts an entry that was passed to the state machine, and starts a snapshot if one is due.
     */
    void countEntry(long index, long bytes, int commands) {
        lastIndex = index;
        newBytes.addAndGet(bytes);
        newCommands.addAndGet(commands);
        newEntries.incrementAndGet();
        beginIfDue();
    }

    /**
     * Takes an immutable copy of the state, and writes it to disk in the background. The apply
     * thread waits only until the copy is taken.
     *
     * @param applied a future that completes when all earlier commands are applied
     */
    void save(CompletableFuture<Void> applied, DurableSnapshotWriter writer, Closure done) {
        long bytes = newBytes.get();
        long commands = newCommands.get();
        long entries = newEntries.get();
        PendingSnapshot begun = new PendingSnapshot(lastIndex, 0, runtime.nanos());
        try {
            SnapshotSource.FrozenState frozenState =
                    applied.thenCompose(_ -> snapshots.orElseThrow().take()).join();
            runtime.tasks()
                    .execute(
                            () -> {
                                if (write(frozenState, writer, done, begun)) {
                                    newBytes.addAndGet(-bytes);
                                    newCommands.addAndGet(-commands);
                                    newEntries.addAndGet(-entries);
                                }
                            });
        } catch (RuntimeException failure) {
            fail(failure, done);
        }
    }

    void load(SnapshotReader reader) throws IOException {
        long begun = runtime.nanos();
        Path folder = Path.of(reader.getPath());
        snapshots.orElseThrow().restore(folder);
        snapshotBytes = snapshots.orElseThrow().size(folder);
        long index = reader.load().getLastIncludedIndex();
        lastIndex = index;
        logSnapshot("loaded", new PendingSnapshot(index, size(folder), begun));
    }

    /** Writes a log line about a snapshot, including the index of its last entry. */
    private void logSnapshot(String event, PendingSnapshot snapshot) {
        LOG.info(
                "snapshot {} index={} bytes={} millis={}",
                event,
                snapshot.index,
                snapshot.bytes,
                (runtime.nanos() - snapshot.begunNanos) / 1_000_000);
    }

    private static long size(Path folder) throws IOException {
        long bytes = 0;
        for (String name : FileUtils.names(folder)) {
            bytes += Files.size(folder.resolve(name));
        }
        return bytes;
    }

    private void beginAtInterval() {
        if (newEntries.get() > 0 && !isPostponed()) {
            begin();
        }
        if (take != null) {
            runtime.after(policy.every(), runtime.tasks(), this::beginAtInterval);
        }
    }

    private void beginIfDue() {
        if (!paused.get() && isDue() && !isPostponed()) {
            begin();
        }
    }

    /**
     * Returns whether the Raft log has grown enough since the last snapshot, either in entries or
     * in bytes.
     *
     * <p>The threshold in bytes grows with the last snapshot. For example, after a snapshot of 1
     * GB, the threshold is at least 256 MB. This avoids rewriting a large state after every few
     * changes.
     */
    private boolean isDue() {
        long bytes = Math.max(policy.bytes(), snapshotBytes / LOG_DIVISOR);
        return Math.max(newBytes.get(), newCommands.get() * COMMAND_BYTES) >= bytes
                || newEntries.get() >= policy.entries();
    }

    /**
     * Returns whether the next snapshot must wait for a follower. A snapshot deletes log entries,
     * so a slow follower would otherwise need one snapshot after another, and never catch up. The
     * size limit keeps a stuck follower from filling this node's disk.
     */
    private boolean isPostponed() {
        return transfers.filter(SnapshotTransfers::isLogNeeded).isPresent()
                && newBytes.get() / POSTPONED_LOG_FACTOR < Math.max(policy.bytes(), snapshotBytes);
    }

    private void begin() {
        Consumer<Closure> snapshot = take;
        if (snapshot != null && underWay.compareAndSet(false, true)) {
            List<CompletableFuture<Void>> waiting = requests.getAndSet(List.of());
            snapshot.accept(status -> ended(status, waiting));
        }
    }

    private void ended(Status status, List<CompletableFuture<Void>> waiting) {
        PendingSnapshot snapshot = pendingSnapshot;
        pendingSnapshot = null;
        if (!status.isOk()) {
            pause();
        }
        underWay.set(false);
        if (status.isOk()) {
            if (snapshot != null) {
                logSnapshot("taken", snapshot);
            }
            waiting.forEach(reply -> reply.complete(null));
        } else {
            Phrase cause =
                    new Phrase("the snapshot failed: {reason}")
                            .with("reason", String.valueOf(status.getErrorMsg()));
            failAll(
                    waiting,
                    new Fault.Unavailable(cause, new Phrase("see the log file, then try again")));
        }
        if (!requests.get().isEmpty()) {
            begin();
        }
    }

    private void pause() {
        if (paused.compareAndSet(false, true)) {
            Duration pause = policy.every().compareTo(PAUSE_MAX) < 0 ? policy.every() : PAUSE_MAX;
            runtime.after(
                    pause,
                    runtime.tasks(),
                    () -> {
                        paused.set(false);
                        beginIfDue();
                    });
        }
    }

    private static void failAll(List<CompletableFuture<Void>> replies, Fault fault) {
        replies.forEach(reply -> reply.completeExceptionally(new FaultException(fault)));
    }

    private static <T> List<T> with(List<T> some, T more) {
        return Stream.concat(some.stream(), Stream.of(more)).toList();
    }

    private boolean write(
            SnapshotSource.FrozenState frozenState,
            DurableSnapshotWriter writer,
            Closure done,
            PendingSnapshot begun) {
        try {
            Path folder = writer.begin();
            frozenState.write(folder).forEach(writer::addFile);
            writer.finish();
            snapshotBytes = snapshots.orElseThrow().size(folder);
            pendingSnapshot = new PendingSnapshot(begun.index, size(folder), begun.begunNanos);
        } catch (IOException | RuntimeException failure) {
            fail(failure, done);
            return false;
        }
        done.run(Status.OK());
        return true;
    }

    /**
     * Reports a failed snapshot to JRaft as cancelled. If it were reported as an I/O error, JRaft
     * would stop the member.
     */
    private static void fail(Exception failure, Closure done) {
        LOG.warn(
                "snapshot failed, so old entries were not removed from the Raft log: cause=\"{}\"",
                failure.toString());
        done.run(new Status(RaftError.ECANCELED, failure.toString()));
    }
}
