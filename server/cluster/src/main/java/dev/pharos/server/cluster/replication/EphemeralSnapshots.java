package dev.pharos.server.cluster.replication;

import dev.pharos.core.replication.Delta;
import dev.pharos.core.replication.EphemeralSnapshot;
import dev.pharos.core.replication.ReplicatedEntry;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.naming.EphemeralState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves snapshots of the ephemeral instances to a file, with at least {@link #PAUSE} between two
 * snapshots. Between snapshots, the writes of all nodes are appended to a journal. Nothing is
 * synced to disk.
 *
 * <p>The thread that makes a change only queues it, and other threads write the files. If more than
 * {@value #WAITING_MAX} writes are queued, the extra writes skip the journal and are saved with the
 * next snapshot.
 */
public final class EphemeralSnapshots implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EphemeralSnapshots.class);
    private static final Duration PAUSE = Duration.ofSeconds(2);

    /**
     * The pause after a snapshot, as a multiple of the time that the snapshot took. This limits the
     * cost of large snapshots.
     */
    private static final int PAUSE_FACTOR = 20;

    /**
     * A write causes a snapshot only if the journal is this old, or has {@link #JOURNAL_WRITES_MAX}
     * writes.
     */
    private static final Duration JOURNAL_AGE_MAX = Duration.ofMinutes(1);

    private static final int JOURNAL_WRITES_MAX = 10_000;
    private static final int WAITING_MAX = 1 << 16;

    private final NodeRuntime runtime;
    private final EphemeralState state;
    private final EphemeralSnapshotFile file;
    private final EphemeralJournal journal;

    /**
     * The executor that writes the journal. It may block on the disk, because no request waits for
     * it.
     */
    private final Executor appender;

    private final Queue<List<Delta>> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waitingWrites = new AtomicInteger();
    private final AtomicBoolean appending = new AtomicBoolean();
    private final AtomicBoolean changed = new AtomicBoolean();

    /** Whether a snapshot is scheduled or being written. */
    private final AtomicBoolean scheduled = new AtomicBoolean();

    private final AtomicInteger journalWrites = new AtomicInteger();
    private volatile long journalEndMillis = Long.MIN_VALUE;
    private volatile boolean isSnapshotDue;
    private volatile boolean closed;
    private boolean failing;

    private EphemeralSnapshots(NodeRuntime runtime, Path file, EphemeralState state)
            throws IOException {
        this.runtime = runtime;
        this.state = state;
        this.file = new EphemeralSnapshotFile(file);
        this.journal = new EphemeralJournal(file);
        this.appender = runtime.loop("journal");
    }

    /**
     * Restores the state from the files if they are readable, and keeps the files up to date from
     * now on. Blocks.
     *
     * @throws IOException if the folder cannot be read, with a one-line reason
     */
    public static EphemeralSnapshots start(NodeRuntime runtime, Path file, EphemeralState state)
            throws IOException {
        EphemeralSnapshots snapshots = new EphemeralSnapshots(runtime, file, state);
        snapshots.restore();
        // Append an empty batch as a warm-up. The first call loads classes, which would delay the
        // first real write.
        snapshots.appender.execute(() -> snapshots.append(List.of()));
        state.onChange(snapshots::changed);
        return snapshots;
    }

    /**
     * Waits until any snapshot in progress is written, and then saves the latest changes. Blocks.
     */
    @Override
    public void close() {
        closed = true;
        save();
        try {
            journal.startNewFile();
        } catch (IOException e) {
            LOG.warn("could not close the journal of instances: {}", e.toString());
        }
    }

    private void restore() {
        Optional<EphemeralSnapshot> ephemeralSnapshot = read("from the snapshot", file::read);
        List<Delta> writes =
                read("from the journal", () -> Optional.of(journal.read())).orElse(List.of());
        if (!writes.isEmpty()) {
            ephemeralSnapshot =
                    Optional.of(
                            ephemeralSnapshot.orElse(EphemeralSnapshot.EMPTY).withWrites(writes));
        }
        if (ephemeralSnapshot.isPresent()) {
            state.restore(ephemeralSnapshot.get()).toCompletableFuture().join();
            LOG.info(
                    "ephemeral instances restored from disk; they will be removed if their clients"
                            + " do not reconnect in time: {}",
                    size(ephemeralSnapshot.get()));
        }
    }

    private interface Reading<T> {
        Optional<T> read() throws IOException;
    }

    private static <T> Optional<T> read(String name, Reading<T> file) {
        try {
            return file.read();
        } catch (IOException e) {
            LOG.warn("could not restore ephemeral instances {}: {}", name, e.getMessage());
            return Optional.empty();
        }
    }

    private static String size(EphemeralSnapshot ephemeralSnapshot) {
        List<ReplicatedEntry> entries = ephemeralSnapshot.state().entries();
        long instances =
                entries.stream()
                        .mapToLong(entry -> entry.value().registration().instances().size())
                        .sum();
        long services = entries.stream().map(entry -> entry.key().service()).distinct().count();
        return "services=" + services + " instances=" + instances;
    }

    private void changed(List<Delta> writes) {
        changed.set(true);
        if (closed) {
            return;
        }
        boolean isJournalBehind = waitingWrites.get() >= WAITING_MAX;
        if (!writes.isEmpty() && !isJournalBehind) {
            waitingWrites.addAndGet(writes.size());
            waiting.add(writes);
        }
        if (!waiting.isEmpty() && appending.compareAndSet(false, true)) {
            appender.execute(this::append);
        }
        if (writes.isEmpty()
                || isJournalBehind
                || journalWrites.addAndGet(writes.size()) >= JOURNAL_WRITES_MAX
                || runtime.steadyMillis() >= journalEndMillis) {
            schedule();
        }
    }

    /**
     * Appends all queued writes to the journal. A write that is queued during this call is not
     * missed: either this call or a new task appends it.
     */
    private void append() {
        do {
            List<Delta> batch = new ArrayList<>();
            for (List<Delta> next = waiting.poll(); next != null; next = waiting.poll()) {
                batch.addAll(next);
            }
            waitingWrites.addAndGet(-batch.size());
            if (!batch.isEmpty()) {
                append(batch);
            }
            appending.set(false);
        } while (!waiting.isEmpty() && appending.compareAndSet(false, true));
    }

    private void append(List<Delta> batch) {
        try {
            journal.append(batch);
        } catch (IOException e) {
            schedule();
            // Debug level is enough. If the next snapshot fails too, it logs a warning.
            LOG.debug(
                    "could not append changes of ephemeral instances to the journal file; the next"
                            + " snapshot will save them: {}",
                    e.toString());
        }
    }

    private void schedule() {
        isSnapshotDue = true;
        if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
            runtime.tasks().execute(this::write);
        }
    }

    private void write() {
        long begun = runtime.nanos();
        if (!closed) {
            save();
        }
        Duration pause = Duration.ofNanos(runtime.nanos() - begun).multipliedBy(PAUSE_FACTOR);
        runtime.after(
                pause.compareTo(PAUSE) > 0 ? pause : PAUSE, runtime.tasks(), this::scheduleIfDue);
    }

    private void scheduleIfDue() {
        scheduled.set(false);
        if (isSnapshotDue && !closed) {
            schedule();
        }
    }

    /**
     * Saves a snapshot if anything has changed. The method is synchronized because {@link #close}
     * may call it while a scheduled snapshot is running.
     */
    private synchronized void save() {
        isSnapshotDue = false;
        if (!changed.getAndSet(false)) {
            return;
        }
        journalWrites.set(0);
        journalEndMillis = runtime.steadyMillis() + JOURNAL_AGE_MAX.toMillis();
        try {
            // Do not start a new journal file if the last snapshot has failed. Only a successful
            // snapshot deletes journal files, so they would pile up.
            long last = failing ? 0 : journal.startNewFile();
            file.write(state.ephemeralSnapshot().toCompletableFuture().join());
            journal.deleteUpTo(last);
            if (failing) {
                LOG.info("the snapshot of instances can be written again");
                // The journal may have gaps, so another snapshot must replace it.
                changed.set(true);
                isSnapshotDue = true;
            }
            failing = false;
        } catch (IOException | CompletionException e) {
            changed.set(true);
            isSnapshotDue = true;
            if (!failing) {
                LOG.warn(
                        "cannot write the snapshot of instances, so instances may be missing after"
                                + " a restart: {}",
                        messageOf(e));
            }
            failing = true;
        }
    }

    private static String messageOf(Exception e) {
        return String.valueOf(e instanceof CompletionException ? e.getCause() : e);
    }
}
