package dev.pharos.server.storage;

import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.Fault;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.log.CatchUpStatus;
import dev.pharos.server.spi.log.CommitHandler;
import dev.pharos.server.spi.store.ClusterStore;
import dev.pharos.server.spi.store.ConfigReplica;
import dev.pharos.server.spi.store.ContentStore;
import dev.pharos.server.spi.store.NacosAccounts;
import dev.pharos.server.spi.store.SafeguardStore;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;

/**
 * The database that stores configurations and namespaces, and decides the order of their changes.
 * Code outside of the storage packages sees the database only through this interface.
 *
 * <p>Fails: as {@link dev.pharos.server.spi.log.CommandLog}. While the database is unavailable,
 * writes are refused with the reason that the database gives.
 */
public interface DatabaseStore extends CatchUpStatus, AutoCloseable {
    /**
     * Parts of the node that the log works with.
     *
     * @param handler applies the commands
     * @param replica state that {@code handler} changes, replaced when the tables are read
     * @param copy copy on the disk; absent: the node has no configurations while the database is
     *     away at its start
     * @param findings receives trouble with the database, and changes that it has lost
     * @param cluster decides whether the database is the cluster's store
     */
    record Dependencies(
            CommitHandler handler,
            ConfigReplica replica,
            CommandCodec codec,
            Optional<LocalCopy> copy,
            Findings findings,
            ClusterStore cluster) {}

    /**
     * Waits until the configurations are read. If the database is unavailable, the node serves its
     * copy on the disk. Order: once, before other calls.
     *
     * @throws IOException with one line that says what an operator must change
     */
    void awaitState() throws IOException;

    /** Starts to tell the other nodes about changes, and to listen to their hints. */
    void exchange(ChangeHints with);

    /** Makes the history reconnect whenever this store moves to another database server. */
    void reconnectOnServerChange(DatabaseHistory history);

    /** Returns the accounts in the tables of Nacos. */
    NacosAccounts accounts(CommonAccounts common);

    /** Returns the copy of the safeguards in the database. */
    SafeguardStore safeguards();

    /** Returns the stored contents, so that they can be encrypted or decrypted. */
    ContentStore contents();

    /** Returns the operations that bring lost configurations back into the database. */
    DatabaseRecovery recovery();

    /** Returns why writes are refused now; empty if they are accepted. */
    Optional<Fault> refusal();

    /** Commits a command, and completes when this node has applied it. */
    CompletionStage<ConfigOutcome> append(ConfigCommand command);

    /** Completes when this node has applied every change that any node has acknowledged. */
    CompletionStage<Void> barrier();

    /**
     * Copies the configurations of a data folder into the database, and then calls {@link
     * #keepCopy}. A node that already has a copy has done this before, and skips it. Blocks. Order:
     * once, after {@link #awaitState}.
     *
     * @param bodies returns the body of a history row in the folder
     * @throws IOException with one line that says what an operator must do
     */
    void takeOver(
            ConfigState.Snapshot former,
            LongFunction<Optional<HistoryRow.Body>> bodies,
            ConflictPolicy policy)
            throws IOException;

    /**
     * Starts to keep a copy of the configurations on this node's disk. Order: once, instead of
     * {@link #takeOver}.
     */
    void keepCopy();

    /** Waits briefly for commands in progress, and refuses all others. */
    @Override
    void close();
}
