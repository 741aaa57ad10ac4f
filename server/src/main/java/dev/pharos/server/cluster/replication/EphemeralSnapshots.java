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
 * Saves snapshots of the ephemeral instances to a file, at most one every {@link #PAUSE}. Between
 * them, this node's own writes are appended to a journal at once. Nothing is synced to disk. After
 * a restart, at most the latest writes of other nodes are missing, which those nodes still have.
 *
 * <p>Thread: the thread that makes a change only queues it; other threads write the files. Limit:
 * {@value #WAITING_MAX} writes queued for the journal; further ones are only in the next snapshot.
 */
public final class EphemeralSnapshots implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EphemeralSnapshots.class);
    private static final Duration PAUSE = Duration.ofMillis(200);

    /**
     * Pause after a snapshot, as a multiple of the time it took. This bounds the cost of large
     * snapshots.
     */
    private static final int PAUSE_FACTOR = 20;

    private static final int WAITING_MAX = 1 << 16;

    private final NodeRuntime runtime;
    private final EphemeralState state;
    private final EphemeralSnapshotFile file;
    private final EphemeralJournal journal;

    /** Writes the journal. It may wait for the disk, and no request waits for it. */
    private final Executor appender;

    private final Queue<List<Delta>> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waitingWrites = new AtomicInteger();
    private final AtomicBoolean appending = new AtomicBoolean();
    private final AtomicBoolean changed = new AtomicBoolean();

    /** Whether a snapshot is scheduled or being written. */
    private final AtomicBoolean scheduled = new AtomicBoolean();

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
     * Restores the state from the files, if they are readable, and keeps them up to date from now
     * on. Blocks.
     *
     * @throws IOException in one line, if the folder cannot be read
     */
    public static EphemeralSnapshots start(NodeRuntime runtime, Path file, EphemeralState state)
            throws IOException {
        EphemeralSnapshots snapshots = new EphemeralSnapshots(runtime, file, state);
        snapshots.restore();
        // The first call is slow, because it loads classes.
        snapshots.appender.execute(() -> snapshots.append(List.of()));
        state.onChange(snapshots::changed);
        return snapshots;
    }

    /** Writes the last changes, after any snapshot in progress is complete. Blocks. */
    @Override
    public void close() {
        closed = true;
        save();
        try {
            startNewJournal();
        } catch (IOException e) {
            LOG.warn("closing: {}", e.toString());
        }
    }

    private void restore() {
        Optional<EphemeralSnapshot> ephemeralSnapshot = read("from the snapshot", file::read);
        List<Delta> writes = read("from the journal", this::writes).orElse(List.of());
        if (!writes.isEmpty()) {
            ephemeralSnapshot =
                    Optional.of(
                            ephemeralSnapshot.orElse(EphemeralSnapshot.EMPTY).withWrites(writes));
        }
        if (ephemeralSnapshot.isPresent()) {
            state.restore(ephemeralSnapshot.get()).toCompletableFuture().join();
            LOG.info(
                    "restored, unconfirmed until clients register: {}",
                    size(ephemeralSnapshot.get()));
        }
    }

    private Optional<List<Delta>> writes() throws IOException {
        return Optional.of(journal.read());
    }

    /** Reads a file. */
    private interface Reading<T> {
        Optional<T> read() throws IOException;
    }

    private static <T> Optional<T> read(String name, Reading<T> file) {
        try {
            return file.read();
        } catch (IOException e) {
            LOG.warn("no instances restored {}: {}", name, e.getMessage());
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
        if (!writes.isEmpty() && waitingWrites.get() < WAITING_MAX) {
            waitingWrites.addAndGet(writes.size());
            waiting.add(writes);
        }
        if (!waiting.isEmpty() && appending.compareAndSet(false, true)) {
            appender.execute(this::append);
        }
        schedule();
    }

    /**
     * Appends everything that is queued. Writes queued meanwhile are appended too, or start a new
     * task.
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
        synchronized (journal) {
            try {
                journal.append(batch);
            } catch (IOException e) {
                LOG.debug(
                        "left to the next snapshot: {}",
                        e.toString()); // the snapshot logs what is wrong
            }
        }
    }

    private void schedule() {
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
                pause.compareTo(PAUSE) > 0 ? pause : PAUSE,
                runtime.tasks(),
                this::scheduleIfChanged);
    }

    private void scheduleIfChanged() {
        scheduled.set(false);
        if (changed.get() && !closed) {
            schedule();
        }
    }

    /**
     * Synchronized, because only {@link #close} may run at the same time as a scheduled snapshot.
     */
    private synchronized void save() {
        if (!changed.getAndSet(false)) {
            return;
        }
        try {
            // No new journal while snapshots fail, or journal files would pile up.
            long last = failing ? 0 : startNewJournal();
            file.write(state.ephemeralSnapshot().toCompletableFuture().join());
            forget(last);
            if (failing) {
                LOG.info("the snapshot of instances is written again");
            }
            failing = false;
        } catch (IOException | CompletionException e) {
            changed.set(true);
            if (!failing) {
                LOG.warn(
                        "instances would be missing after a restart, no snapshot written: {}",
                        messageOf(e));
            }
            failing = true;
        }
    }

    /** Starts a new journal file. The next snapshot includes everything in the files before it. */
    private long startNewJournal() throws IOException {
        synchronized (journal) {
            return journal.startNewFile();
        }
    }

    private void forget(long last) throws IOException {
        synchronized (journal) {
            journal.deleteUpTo(last);
        }
    }

    private static String messageOf(Exception e) {
        return String.valueOf(e instanceof CompletionException ? e.getCause() : e);
    }
}
