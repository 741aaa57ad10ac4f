package dev.pharos.server.storage.commandlog;

import dev.pharos.core.config.ConfigState;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.RepeatingTimer;
import dev.pharos.server.spi.store.ConfigReplica;
import dev.pharos.server.storage.LocalCopy;
import dev.pharos.server.storage.changelog.DatabaseIdentity;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a copy of the configurations on this node's disk, so that the node can start while the
 * database is unreachable. Thread-safe. The methods block the caller.
 */
final class LocalCopyWriter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final NodeRuntime runtime;
    private final LocalCopy file;
    private final ConfigReplica replica;
    private final ChangeApplier applier;
    private volatile boolean hasStarted;
    private final RepeatingTimer timer = new RepeatingTimer();
    private Version saved = new Version(DatabaseIdentity.NONE, 0, -1);

    private record Version(long databaseId, int loads, long revision) {}

    LocalCopyWriter(
            NodeRuntime runtime, LocalCopy file, ConfigReplica replica, ChangeApplier applier) {
        this.runtime = runtime;
        this.file = file;
        this.replica = replica;
        this.applier = applier;
    }

    boolean hasStarted() {
        return hasStarted;
    }

    /**
     * Saves the configurations to the disk now, and then periodically whenever they have changed.
     *
     * <p>They are also saved right after a reload of the tables. With an older copy, a restarted
     * node would find the same lost configurations again, and would wait for an operator.
     */
    void start() {
        applier.afterLoad(() -> runtime.tasks().execute(this::saveUnlessClosed));
        hasStarted = true;
        timer.startNow(runtime, INTERVAL, this::save);
    }

    /**
     * Saves the configurations to the disk if they have changed. Returns whether the file is up to
     * date afterwards.
     */
    synchronized boolean save() {
        if (!hasStarted || !applier.isLoaded()) {
            return false;
        }
        try {
            int loads = applier.loads();
            // Read the database id before the configurations. The node may switch to a new database
            // at any moment, and old configurations must never be saved with the id of the new
            // database.
            long databaseId = applier.databaseId();
            ConfigState.Snapshot state = replica.snapshot().toCompletableFuture().join();
            Version version = new Version(databaseId, loads, state.counters().revision());
            if (!version.equals(saved)) {
                file.save(new LocalCopy.Saved(state, databaseId));
                saved = version;
            }
            return true;
        } catch (CompletionException | IOException e) {
            LOG.warn("the configurations cannot be copied to this node's disk: {}", e.toString());
            return false;
        }
    }

    private synchronized void saveUnlessClosed() {
        if (!timer.isClosed()) {
            save();
        }
    }

    /** Stops the timer and saves the configurations one last time. */
    @Override
    public void close() {
        timer.close();
        save();
    }
}
