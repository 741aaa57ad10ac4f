package dev.pharos.server.storage;

import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.Fault;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.log.CatchUpStatus;
import dev.pharos.server.spi.log.CommitHandler;
import dev.pharos.server.spi.log.Freshness;
import dev.pharos.server.spi.store.ClusterStore;
import dev.pharos.server.spi.store.ConfigReplica;
import dev.pharos.server.spi.store.ContentStore;
import dev.pharos.server.spi.store.NacosAccounts;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;

/**
 * The database that stores configurations and namespaces, and decides the order of their changes.
 * Code outside of the storage packages sees the database only through this interface.
 *
 * <p>The methods fail in the same way as the methods of {@link
 * dev.pharos.server.spi.log.CommandLog}. While the database is unavailable, writes are refused at
 * their deadline, and the refusal contains the database's error message.
 */
public interface DatabaseStore extends CatchUpStatus, AutoCloseable {
    /**
     * The other components of the node that the database storage needs.
     *
     * @param handler applies the commands
     * @param replica the configurations in memory. The handler changes them, and a reload of all
     *     tables replaces them.
     * @param copy the copy of the configurations on this node's disk. Without this copy, a node has
     *     no configurations if it starts while the database is unreachable.
     * @param findings receives reports about database problems and lost changes
     * @param cluster decides whether the other members use the same database
     */
    record Dependencies(
            CommitHandler handler,
            ConfigReplica replica,
            CommandCodec codec,
            LocalCopy copy,
            Findings findings,
            ClusterStore cluster) {}

    /**
     * Waits until the configurations are loaded. If the database is unavailable, the node serves
     * the copy of the configurations from its own disk. Call this once, before any other method.
     *
     * @throws IOException with a one-line message that says what an operator must change
     */
    void awaitState() throws IOException;

    /**
     * Starts to notify the other nodes after each write to the database, and to receive their
     * notifications.
     */
    void exchange(DatabasePeers with);

    /**
     * Makes the reader of the configuration history reconnect whenever this node switches to
     * another database server. Also tells the reader about outages.
     */
    void keepInformed(DatabaseHistory history);

    /** Returns an object that reads and writes the user accounts in Nacos' tables. */
    NacosAccounts accounts(CommonAccounts common);

    /**
     * Returns access to the stored contents of configurations, so that they can be encrypted or
     * decrypted.
     */
    ContentStore contents();

    /** Returns the operations that bring lost configurations back into the database. */
    DatabaseRecovery recovery();

    /** Returns why writes are refused now; empty if they are accepted. */
    Optional<Fault> refusal();

    /** Commits a command, and completes when this node has applied it. */
    CompletionStage<ConfigOutcome> append(ConfigCommand command, Deadline deadline);

    /** Commits a command of an import or another task of an operator. */
    default CompletionStage<ConfigOutcome> append(ConfigCommand command) {
        return append(command, Deadline.OPERATOR);
    }

    /** Completes when this node has applied every change that any node has acknowledged. */
    CompletionStage<Void> barrier(Deadline deadline);

    default CompletionStage<Void> barrier() {
        return barrier(Deadline.OPERATOR);
    }

    /** Returns when this node last read all changes from the database. */
    Freshness freshness();

    /**
     * Imports the configurations of a data folder into the database, and then calls {@link
     * #keepCopy}. The import runs only once: it is skipped if the copy from {@link #keepCopy}
     * already exists.
     *
     * <p>Call this once, after {@link #awaitState}. Blocks the caller.
     *
     * @param bodies returns the content and metadata of a history row in the folder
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
