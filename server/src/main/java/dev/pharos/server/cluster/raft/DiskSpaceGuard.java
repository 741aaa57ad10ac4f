package dev.pharos.server.cluster.raft;

import dev.pharos.core.model.Fault;
import dev.pharos.server.cluster.raft.proposal.WriteAvailability;
import dev.pharos.server.cluster.raft.storage.DiskSpaceListener;
import dev.pharos.server.cluster.raft.storage.LogException;
import dev.pharos.server.metrics.LogMeter;
import dev.pharos.server.spi.NodeRuntime;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses durable writes while the disk is full, and accepts them again when there is space; the
 * node keeps running. Writes are refused already when little space is left, so that those in flight
 * still fit.
 */
public final class DiskSpaceGuard {
    private static final Logger LOG = LoggerFactory.getLogger(DiskSpaceGuard.class);

    /** Space kept free for writes in flight, for votes, and for the end of a snapshot. */
    public static final long SPARE_BYTES = 8 << 20;

    private static final Duration RETRY = Duration.ofMillis(500);
    private static final long CHECK_MILLIS = 20;

    private final NodeRuntime runtime;
    private final WriteAvailability availability;
    private final WatchedFolder watchedFolder;
    private final Runnable onRefusal;
    private final AtomicLong nextCheck = new AtomicLong(Long.MIN_VALUE);
    private final AtomicBoolean low = new AtomicBoolean();
    private long fullSinceMillis; // written only under the lock of the availability

    /**
     * Folder whose free space is watched.
     *
     * @param free returns the free space in bytes
     * @param stops counts how often the folder was full
     */
    record WatchedFolder(Path folder, LongSupplier free, LongAdder stops) {
        /** Returns the watched folder. A folder that does not exist yet counts as having space. */
        static WatchedFolder of(Path folder, LogMeter meter) {
            return new WatchedFolder(
                    folder,
                    () ->
                            folder.toFile().exists()
                                    ? folder.toFile().getUsableSpace()
                                    : Long.MAX_VALUE,
                    meter.stops());
        }

        boolean hasRoom() {
            return free.getAsLong() >= SPARE_BYTES;
        }
    }

    /**
     * Creates a guard that accepts writes.
     *
     * @param onRefusal runs when writes are refused for lack of space
     */
    DiskSpaceGuard(
            NodeRuntime runtime,
            WriteAvailability availability,
            WatchedFolder watchedFolder,
            Runnable onRefusal) {
        this.runtime = runtime;
        this.availability = availability;
        this.watchedFolder = watchedFolder;
        this.onRefusal = onRefusal;
    }

    /**
     * Checks the free space before a write begins. Never blocks; cheap, as it looks at the disk
     * every {@value #CHECK_MILLIS} ms at most.
     */
    void checkSpace() {
        long now = runtime.steadyMillis();
        long due = nextCheck.get();
        if (now < due || !nextCheck.compareAndSet(due, now + CHECK_MILLIS)) {
            return;
        }
        if (!watchedFolder.hasRoom() && low.compareAndSet(false, true)) {
            String left =
                    watchedFolder.free.getAsLong() + " bytes are left, " + SPARE_BYTES + " kept";
            diskFull(new LogException.Full(watchedFolder.folder, new IOException(left)));
            retry(watchedFolder::hasRoom, () -> low.set(false));
        }
    }

    /**
     * Returns a listener for a writer that retries by itself; {@code onFull} receives the reason of
     * the wait.
     */
    DiskSpaceListener listener(Consumer<String> onFull) {
        return new DiskSpaceListener() {
            @Override
            public void diskFull(LogException.Full full) {
                DiskSpaceGuard.this.diskFull(full);
                onFull.accept(String.valueOf(full.getMessage()));
            }

            @Override
            public void spaceAvailable() {
                DiskSpaceGuard.this.spaceAvailable();
            }
        };
    }

    /**
     * Returns a listener for a writer that does not retry by itself: {@code retry} repeats the
     * write and returns whether it succeeded.
     */
    DiskSpaceListener retryingListener(BooleanSupplier retry) {
        return new DiskSpaceListener() {
            @Override
            public void diskFull(LogException.Full full) {
                DiskSpaceGuard.this.diskFull(full);
                retry(retry, () -> {});
            }

            @Override
            public void spaceAvailable() {} // called after the retry that succeeds
        };
    }

    private void retry(BooleanSupplier retry, Runnable done) {
        runtime.after(
                RETRY,
                runtime.tasks(),
                () -> {
                    if (retry.getAsBoolean()) {
                        done.run();
                        spaceAvailable();
                    } else if (!availability.isEnded()) {
                        retry(retry, done);
                    }
                });
    }

    private void diskFull(LogException.Full full) {
        String cause = String.valueOf(full.getMessage());
        Fault fault = new Fault.Unavailable(cause, "make room; no restart is needed");
        availability.diskFull(
                fault,
                () -> {
                    watchedFolder.stops().increment();
                    fullSinceMillis = runtime.steadyMillis();
                    LOG.warn("no durable write is taken: {}", fault.message());
                });
        onRefusal.run();
    }

    private void spaceAvailable() {
        availability.spaceAvailable(
                () ->
                        LOG.warn( // a warning: earlier lines may not have fitted on the disk
                                "durable writes are taken again: {} was full for {} ms",
                                watchedFolder.folder(),
                                runtime.steadyMillis() - fullSinceMillis));
    }
}
