package dev.pharos.server.cluster.raft;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.raft.proposal.WriteAvailability;
import dev.pharos.server.cluster.raft.storage.DiskSpaceListener;
import dev.pharos.server.cluster.raft.storage.LogException;
import dev.pharos.server.metrics.LogMeter;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.PhrasedException;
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
 * Refuses durable writes while the disk is full, and accepts them again when there is space. The
 * node keeps running. The refusal begins shortly before the disk is completely full, so that writes
 * in flight still fit.
 */
public final class DiskSpaceGuard {
    private static final Logger LOG = LoggerFactory.getLogger(DiskSpaceGuard.class);

    /**
     * The space that is kept free for writes in flight, for votes, and for finishing a snapshot.
     */
    public static final long SPARE_BYTES = 8 << 20;

    private static final Duration RETRY = Duration.ofMillis(500);
    private static final long CHECK_MILLIS = 20;

    private final NodeRuntime runtime;
    private final WriteAvailability availability;
    private final WatchedFolder watchedFolder;
    private final Runnable onRefusal;
    private final AtomicLong nextCheck = new AtomicLong(Long.MIN_VALUE);
    private final AtomicBoolean low = new AtomicBoolean();
    private long fullSinceMillis; // Written only under the lock of availability.

    /**
     * A folder whose free space is watched.
     *
     * @param free supplies the free space, in bytes
     * @param stops counts how often the folder was full
     */
    record WatchedFolder(Path folder, LongSupplier free, LongAdder stops) {
        /**
         * Creates the instance for a folder. A folder that does not exist yet counts as having
         * space.
         */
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
     * Creates the instance, which accepts writes at first.
     *
     * @param onRefusal the callback that runs when writes are refused because the disk is full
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
     * Checks the free space before a write begins. The call is cheap and never blocks, because it
     * queries the disk at most every {@value #CHECK_MILLIS} ms.
     */
    void checkSpace() {
        long now = runtime.steadyMillis();
        long due = nextCheck.get();
        if (now < due || !nextCheck.compareAndSet(due, now + CHECK_MILLIS)) {
            return;
        }
        if (!watchedFolder.hasRoom() && low.compareAndSet(false, true)) {
            Phrase left =
                    new Phrase("{free} bytes are free, but at least {spare} must stay free")
                            .with("free", watchedFolder.free.getAsLong())
                            .with("spare", SPARE_BYTES);
            diskFull(new LogException.Full(watchedFolder.folder, new PhrasedException(left)));
            retry(watchedFolder::hasRoom, () -> low.set(false));
        }
    }

    /**
     * Returns a listener through which a component reports a full disk. Use it if the component
     * retries its failed write by itself. {@code onFull} receives the error message.
     */
    DiskSpaceListener listener(Consumer<Phrase> onFull) {
        return new DiskSpaceListener() {
            @Override
            public void diskFull(LogException.Full full) {
                DiskSpaceGuard.this.diskFull(full);
                onFull.accept(full.phrase());
            }

            @Override
            public void spaceAvailable() {
                DiskSpaceGuard.this.spaceAvailable();
            }
        };
    }

    /**
     * Returns a listener through which a component reports a full disk. Use it if this class should
     * retry the failed write. {@code retry} is called periodically, and must repeat the write and
     * return whether it succeeded.
     */
    DiskSpaceListener retryingListener(BooleanSupplier retry) {
        return full -> {
            diskFull(full);
            retry(retry, () -> {});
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
        Phrase cause = full.phrase();
        Fault fault =
                new Fault.Unavailable(
                        cause, new Phrase("free some disk space; no restart is needed"));
        availability.diskFull(
                fault,
                () -> {
                    watchedFolder.stops().increment();
                    fullSinceMillis = runtime.steadyMillis();
                    LOG.warn("durable writes are refused: {}", fault.message());
                });
        onRefusal.run();
    }

    private void spaceAvailable() {
        availability.spaceAvailable(
                () ->
                        // Log the recovery as a warning. It may be the only record of the problem,
                        // because the "disk full" warning may not have fit on the disk.
                        LOG.warn(
                                "durable writes are accepted again: {} was full for {} ms",
                                watchedFolder.folder(),
                                runtime.steadyMillis() - fullSinceMillis));
    }
}
