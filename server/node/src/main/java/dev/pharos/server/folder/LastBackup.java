package dev.pharos.server.folder;

import dev.pharos.server.files.AtomicFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * The time at which a backup of this node was last stored. A file in the data folder keeps the time
 * across restarts. The class is thread-safe.
 */
public final class LastBackup {
    private static final String NAME = "last-backup";

    private final Optional<Path> folder;
    private volatile long millis;

    /** Reads the time. A node without a data folder keeps the time only in memory. */
    public LastBackup(Optional<Path> folder) {
        this.folder = folder;
        this.millis = folder.flatMap(LastBackup::read).orElse(0L);
    }

    /**
     * An unreadable file counts as "no backup", because it must not keep the node from starting.
     */
    private static Optional<Long> read(Path folder) {
        try {
            return DataFolder.read(folder, NAME).map(Long::valueOf);
        } catch (IOException | NumberFormatException _) {
            return Optional.empty();
        }
    }

    /** Returns the time in milliseconds since 1970, or 0 if no backup is known. Never blocks. */
    public long millis() {
        return millis;
    }

    /** Records a backup. Blocks the caller. */
    public synchronized void record(long nowMillis) {
        millis = nowMillis;
        try {
            if (folder.isPresent()) {
                AtomicFile.write(folder.get(), NAME, Long.toString(nowMillis));
            }
        } catch (IOException e) {
            LoggerFactory.getLogger(LastBackup.class)
                    .warn("cannot store the time of the last backup: {}", e.toString());
        }
    }
}
