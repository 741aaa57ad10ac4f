package dev.pharos.server.storage;

import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.store.DatabaseControl;
import java.io.IOException;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Writes configurations back into a database, from this node's memory or from a backup.
 * Thread-safe. The methods block the caller.
 */
public interface DatabaseRecovery extends DatabaseControl {
    /**
     * Writes the configurations of a backup into the database.
     *
     * @param bodies returns the content and metadata of a history row in the backup
     * @param remedy the advice for the operator if {@link RestorePolicy#STOP} refuses the restore
     * @throws IOException with a one-line message that says what an operator must do
     */
    void restore(
            ConfigState.Snapshot backup,
            LongFunction<Optional<HistoryRow.Body>> bodies,
            RestorePolicy policy,
            Phrase remedy)
            throws IOException;

    /**
     * Records in the database that it keeps its own configurations after a restore. No node then
     * copies the backup's configurations into the database. Returns false if the database is
     * unavailable.
     */
    boolean keep();
}
