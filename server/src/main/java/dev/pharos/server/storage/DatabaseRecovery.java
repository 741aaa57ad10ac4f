package dev.pharos.server.storage;

import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.server.spi.store.DatabaseControl;
import java.io.IOException;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Brings configurations back into a database, from the memory of this node or from a backup.
 * Thread: any; blocks.
 */
public interface DatabaseRecovery extends DatabaseControl {
    /**
     * Writes the configurations of a backup into the database.
     *
     * @param bodies returns the body of a history row in the backup
     * @param remedy the advice for the operator if {@link RestorePolicy#STOP} refuses the restore
     * @throws IOException with one line that says what an operator must do
     */
    void restore(
            ConfigState.Snapshot backup,
            LongFunction<Optional<HistoryRow.Body>> bodies,
            RestorePolicy policy,
            String remedy)
            throws IOException;

    /**
     * Records in the database that a restore must not change it. Returns false if the database is
     * unavailable.
     */
    boolean keep();
}
