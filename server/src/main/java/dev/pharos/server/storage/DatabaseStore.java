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
 * <p>The methods fail in the same way as {@link dev.pharos.server.spi.log.CommandLog}. While the
 * database is unavailable, writes are refused with the reason that the database gives.
 */
public interface DatabaseStore extends CatchUpStatus, AutoCloseable {
    /**
     * The parts of the node that the store needs.
     *
     * @param handler applies the commands
     * @param replica the state that {@code handler} changes, which is replaced whenever all tables
     *     are reloaded
     * @param copy the copy on this node's disk; without it, a node that starts while the database
     *     is unreachable has no configurations
     * @param findings receives reports about database problems and lost changes
     * @param cluster decides whether the other members use the same database
     */
    record Dependencies(
            CommitHandler handler,
            ConfigReplica replica,
            CommandCodec codec,
            Optional<LocalCopy> copy,
            Findings findings,
            ClusterStore cluster) {}

    /**
     * Waits until the configurations are loaded. If the database is unavailable, the node serves
     * the copy on its disk. Call this once, before any other method.
     *
     * @throws IOException with a one-line message that says what an operator must change
     */
    void awaitState() throws IOException;

    /** Starts to send change hints to the other nodes, and to receive their hints. */
    void exchange(ChangeHints with);

    /** Makes the history reconnect whenever this store moves to another database server. */
    void reconnectOnServerChange(DatabaseHistory history);

    /** Returns access to the accounts in Nacos' tables. */
    NacosAccounts accounts(CommonAccounts common);

    /** Returns access to the copy of the safeguards that is kept in the database. */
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
     * #keepCopy}. If the node already has a local copy, it has done the transfer before, so the
     * transfer is skipped.
     *
     * <p>Call this once, after {@link #awaitState}. Blocks the caller.
     *
     * @param bodies returns the body of a history row in the folder
     * @throws IOException with a one-line message that says what an operator must do
     */
    void takeOver(
            ConfigState.Snapshot former,
            LongFunction<Optional<HistoryRow.Body>> bodies,
            ConflictPolicy policy)
            throws IOException;

    /**
     * Starts to keep a copy of the configurations on this node's disk. Call either this method or
     * {@link #takeOver}, and only once.
     */
    void keepCopy();

    /** Waits briefly for the commands in progress, and refuses all other commands. */
    @Override
    void close();
}
