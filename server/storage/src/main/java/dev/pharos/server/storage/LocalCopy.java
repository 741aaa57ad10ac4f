package dev.pharos.server.storage;

import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.model.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A copy of the configurations on this node's disk. The node serves it while the database is
 * unreachable or has lost the configurations.
 *
 * <p>The methods block, and only one thread may call them at a time.
 */
public interface LocalCopy {
    /**
     * The saved configurations, and the database that they came from.
     *
     * @param databaseId the id of the database, or 0 if it had no id
     */
    record Saved(ConfigState.Snapshot state, long databaseId) {}

    /** Replaces the saved configurations on the disk. */
    void save(Saved copy) throws IOException;

    boolean exists();

    /** Records on the disk which server is the primary. */
    void savePrimary(Primary primary) throws IOException;

    /** Returns the primary that was saved last, or {@link Primary#NONE}. */
    Primary loadPrimary() throws IOException;

    /** Returns the configurations that were saved last, or empty if none were saved. */
    Optional<Saved> load() throws IOException;

    /**
     * Saves versions of configurations that the database has lost, and returns the path where they
     * are stored. They are safely on disk when this method returns.
     */
    Path setAside(List<ConfigView> views) throws IOException;

    /**
     * Deletes the file that lists the user accounts which were last seen in the database. The node
     * uses this list to detect accounts that somebody has deleted from the database. Without the
     * list, the node keeps all its accounts.
     */
    void forgetCommonAccounts() throws IOException;

    /**
     * Returns the options that direct a {@code pharos} command to this node. Each option has a
     * leading space.
     */
    String commandOptions();

    /** Names the node that has these files, for an operator who asks any node of the cluster. */
    Phrase node();
}
