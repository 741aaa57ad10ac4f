package dev.pharos.server.storage.commandlog;

import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigCommand.PurgeHistory;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.log.Freshness;
import dev.pharos.server.spi.store.ClusterStore;
import dev.pharos.server.spi.store.ContentStore;
import dev.pharos.server.spi.store.NacosAccounts;
import dev.pharos.server.storage.CommonAccounts;
import dev.pharos.server.storage.ConflictPolicy;
import dev.pharos.server.storage.DatabaseHistory;
import dev.pharos.server.storage.DatabasePeers;
import dev.pharos.server.storage.DatabaseRecovery;
import dev.pharos.server.storage.DatabaseStore;
import dev.pharos.server.storage.StorageSettings;
import dev.pharos.server.storage.changelog.AccountLock;
import dev.pharos.server.storage.changelog.ChangeLog;
import dev.pharos.server.storage.changelog.SafeguardTable;
import dev.pharos.server.storage.connection.Connector;
import dev.pharos.server.storage.primary.ServerChoice;
import dev.pharos.server.storage.recovery.DataFolderImport;
import dev.pharos.server.storage.recovery.ReloadGuard;
import dev.pharos.server.storage.recovery.TableRecovery;
import dev.pharos.server.storage.tables.AccountTables;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;

/**
 * The command log for configurations and namespaces when they are stored in a database. The
 * database gives each command a revision number. {@link DatabaseWorker} writes this node's
 * commands, and applies the commands of all nodes in revision order.
 */
public final class DatabaseLog implements DatabaseStore {
    final NodeRuntime runtime;
    private final Dependencies dependencies;

    /**
     * The connector for all work outside of the worker. It connects only to the server that the
     * worker has chosen.
     */
    final Connector writable;

    final ChangeLog changes;
    private final ReloadGuard guard;
    private final LoginGuard logins;
    private final ChangeApplier applier;
    private final DatabaseRecovery recovery;
    private final DatabaseWorker worker;
    private final ExternalChangeScanner scanner;
    private final HistoryPurger purger;
    private final LocalCopyWriter copy;

    private DatabaseLog(NodeRuntime runtime, StorageSettings settings, Dependencies dependencies) {
        this.runtime = runtime;
        this.dependencies = dependencies;
        this.writable =
                new Connector(
                        settings.databases(),
                        dependencies.cluster(),
                        session -> choice().admit(session));
        this.changes = new ChangeLog(dependencies.codec());
        this.guard =
                new ReloadGuard(
                        dependencies.copy(), dependencies.findings(), dependencies.replica());
        this.logins = new LoginGuard(settings.isOpenByDefault(), dependencies.findings());
        this.applier =
                new ChangeApplier(
                        runtime,
                        dependencies,
                        changes,
                        guard,
                        logins,
                        session -> choice().requireChosen(session));
        this.worker =
                new DatabaseWorker(
                        runtime, settings, dependencies, writable, changes, guard, logins, applier);
        this.recovery =
                new TableRecovery(
                        worker.connector(),
                        choice(),
                        dependencies.cluster(),
                        applier::served,
                        dependencies.replica()::decryption,
                        guard,
                        this,
                        new SafeguardTable(writable, worker.status()::refusal));
        this.scanner = new ExternalChangeScanner(this, dependencies);
        this.purger = new HistoryPurger(writable);
        this.copy =
                new LocalCopyWriter(runtime, dependencies.copy(), dependencies.replica(), applier);
    }

    /**
     * Creates the log and starts to load the database in the background. {@link #awaitState} waits
     * for the result.
     */
    public static DatabaseLog open(
            NodeRuntime runtime, StorageSettings settings, Dependencies dependencies) {
        DatabaseLog log = new DatabaseLog(runtime, settings, dependencies);
        dependencies.cluster().watch(log::progress);
        log.worker.onConnect(_ -> log.scanner.reconnect());
        log.worker.start();
        return log;
    }

    @Override
    public void awaitState() throws IOException {
        worker.awaitFirstAttempt();
        logins.requireOpen();
        applier.serveCopy();
        scanner.start();
    }

    @Override
    public void keepInformed(DatabaseHistory history) {
        worker.onConnect(history::reconnect);
        history.setScan(scanner::scanNow);
        history.setOutages(() -> worker.status().finding().map(Finding::kind));
    }

    @Override
    public void exchange(DatabasePeers with) {
        worker.exchange(with);
    }

    @Override
    public CompletionStage<Void> barrier(Deadline deadline) {
        return worker.barrier(deadline);
    }

    @Override
    public Freshness freshness() {
        return worker.freshness();
    }

    @Override
    public NacosAccounts accounts(CommonAccounts common) {
        return new AccountTables(writable, new AccountLock(), common, guard::awaitsOperator);
    }

    @Override
    public ContentStore contents() {
        return new DatabaseContents(this, writable, changes, copy);
    }

    @Override
    public DatabaseRecovery recovery() {
        return recovery;
    }

    @Override
    public Optional<Fault> refusal() {
        return worker.status().publicationRefusal();
    }

    @Override
    public CompletionStage<ConfigOutcome> append(ConfigCommand command, Deadline deadline) {
        CompletableFuture<ConfigOutcome> reply = worker.submit(command, deadline);
        if (command instanceof PurgeHistory purge) {
            var _ = reply.thenAcceptAsync(_ -> purger.purge(purge), runtime.tasks());
        }
        return reply;
    }

    @Override
    public Optional<Fault> whyUnreadable() {
        return applier.hasState() && !logins.isClosed() ? Optional.empty() : refusal();
    }

    @Override
    public Optional<Fault> whyNotFoundIsUnsafe() {
        return worker.whyNotFoundIsUnsafe();
    }

    @Override
    public void takeOver(
            ConfigState.Snapshot former,
            LongFunction<Optional<HistoryRow.Body>> bodies,
            ConflictPolicy policy)
            throws IOException {
        boolean isEmpty = former.views().isEmpty() && former.namespaces().isEmpty();
        if (!dependencies.copy().exists() && !isEmpty) {
            // The import compares the data folder with the database, so the database must have been
            // loaded. Otherwise it would look empty.
            if (!applier.isLoaded()) {
                Phrase unread = new Phrase("the database has not been read yet");
                throw new PhrasedException(
                        new Phrase(
                                        "the data folder has {count} configurations that must be"
                                                + " copied into the database before the node can"
                                                + " start, but {reason}")
                                .with("count", former.views().size())
                                .with("reason", refusal().map(Fault::phrase).orElse(unread)));
            }
            new DataFolderImport(former, bodies, policy)
                    .copyTo(this, writable, dependencies.replica());
        }
        copy.start();
    }

    @Override
    public void keepCopy() {
        copy.start();
    }

    @Override
    public void close() {
        scanner.close();
        purger.close();
        worker.close();
        copy.close();
    }

    private ServerChoice choice() {
        return worker.choice();
    }

    private ClusterStore.Progress progress() {
        boolean isLoaded = applier.isLoaded() && copy.hasStarted();
        return new ClusterStore.Progress(
                applier.position(), isLoaded, applier.isLoaded() && !worker.status().hasFailed());
    }
}
