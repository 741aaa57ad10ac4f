package dev.pharos.server.spi.store;

import dev.pharos.core.model.Fault;
import java.util.Optional;

/**
 * Lets an operator decide what happens when the database has lost configurations that the nodes
 * still serve. A call on one node resolves the problem for all nodes.
 *
 * <p>Methods throw a {@code FaultException} and change nothing if there is nothing to decide, or if
 * the database rejects the change. They are thread-safe, and block unless stated otherwise.
 */
public interface DatabaseControl {
    /**
     * Returns the reason why the database currently accepts no writes, or empty if it accepts them.
     * Never blocks.
     */
    Optional<Fault> refusal();

    /**
     * Returns access to the database table that records which namespaces are protected or check
     * syntax. Never blocks.
     */
    SafeguardStore safeguards();

    /**
     * Writes the configurations that this node serves into the database. Returns the number of
     * changes.
     */
    int writeBack();

    /**
     * Makes all nodes serve the configurations that are in the database. A node may have served
     * versions that the database does not have. It saves those versions in its {@code set-aside}
     * folder.
     */
    void acceptLoss();
}
