package dev.pharos.server.spi.store;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import java.util.List;
import java.util.Optional;

/**
 * Lets an operator decide what happens when the database has lost configurations that the nodes
 * still serve. A call on one node resolves the problem for all nodes.
 *
 * <p>{@link #writeBack} and {@link #acceptLoss} throw a {@code FaultException} if no configurations
 * were lost, or if the database rejects the change. Nothing is changed in that case. All methods
 * are thread-safe, and block unless stated otherwise.
 */
public interface DatabaseControl {
    /**
     * Returns the reason why the database currently accepts no writes, or empty if it accepts them.
     * Never blocks.
     */
    Optional<Fault> refusal();

    /**
     * Returns the store for two settings of each namespace: write protection and the syntax check.
     * They are kept in a database table. Never blocks.
     */
    SafeguardStore safeguards();

    /**
     * The result of {@link #writeBack}.
     *
     * @param unexplained the items that existed only in the database, and were kept. No history
     *     shows whether they are new, or whether the database has lost their removal.
     */
    record WrittenBack(int changes, List<Phrase> unexplained) {}

    /** Writes the configurations that this node serves into the database. */
    WrittenBack writeBack();

    /**
     * Makes all nodes serve the configurations that are in the database. Each node saves the
     * versions that the database has lost in a local folder named {@code set-aside}.
     */
    void acceptLoss();
}
