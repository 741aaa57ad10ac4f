package dev.pharos.server.storage;

import dev.pharos.core.access.AccessView;
import java.io.IOException;
import java.util.Optional;

/**
 * A local file with the user accounts as they were after the last sync between the database and the
 * cluster. The methods block, and only one thread may call them at a time.
 */
public interface CommonAccounts {
    /** Replaces the accounts in the file. */
    void save(AccessView accounts) throws IOException;

    /**
     * Returns the accounts that were saved last. Returns no accounts if the file does not exist.
     */
    AccessView load() throws IOException;

    /** The {@link Primary#term} at a sync, and the last audit entry that it has copied. */
    record Synced(long term, long entry) {
        public static final Synced UNKNOWN = new Synced(0, 0);
    }

    default Synced synced() throws IOException {
        return Synced.UNKNOWN;
    }

    default void saveSynced(Synced synced) throws IOException {}

    /**
     * Returns the accounts that a restore with {@code --keep-database} has dropped, and forgets
     * them.
     */
    default Optional<AccessView> takeDropped() throws IOException {
        return Optional.empty();
    }
}
