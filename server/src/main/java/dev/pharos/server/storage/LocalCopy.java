package dev.pharos.server.storage;

import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.ConfigView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Copy of the configurations on the disk of this node, which it serves while the database is away
 * or has lost them. Thread: one at a time; blocks.
 */
public interface LocalCopy {
    /**
     * Configurations with their origin.
     *
     * @param databaseId identifies the database; 0 if it had no id
     */
    record Saved(ConfigState.Snapshot state, long databaseId) {}

    /** Replaces the copy. */
    void save(Saved copy) throws IOException;

    boolean exists();

    /** Returns the last saved copy; empty if there is none. */
    Optional<Saved> load() throws IOException;

    /** Keeps versions that the database no longer has, and returns where. Durable on return. */
    Path setAside(List<ConfigView> views) throws IOException;

    /** Forgets which accounts were equal in the database, so that none counts as removed there. */
    void forgetCommonAccounts() throws IOException;

    /** Returns the options that direct a {@code pharos} command to this node, after a blank. */
    String commandOptions();
}
