package dev.pharos.server.spi.store;

import dev.pharos.core.model.Fault;
import java.util.Optional;

/**
 * Decisions of an operator about a database that has lost configurations which the nodes still
 * serve. One call settles the matter for all nodes.
 *
 * <p>Fails: {@code FaultException} if there is nothing to decide, or the database refuses; nothing
 * has changed then. Thread: any; blocks.
 */
public interface DatabaseControl {
    /** Returns why the database takes no writes now, if so. Never blocks. */
    Optional<Fault> refusal();

    /** Returns the copy of the safeguards in this database. Never blocks. */
    SafeguardStore safeguards();

    /** Writes what this node serves into the database, and returns the number of changes. */
    int writeBack();

    /** Makes the nodes serve what the database has. Each sets aside what it drops. */
    void acceptLoss();
}
