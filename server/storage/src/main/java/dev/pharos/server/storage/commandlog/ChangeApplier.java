package dev.pharos.server.storage.commandlog;

import dev.pharos.core.config.CommitStamp;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.log.CommitHandler;
import dev.pharos.server.spi.store.ClusterStore;
import dev.pharos.server.storage.DatabaseStore;
import dev.pharos.server.storage.LocalCopy;
import dev.pharos.server.storage.changelog.ChangeLog;
import dev.pharos.server.storage.changelog.DatabaseIdentity;
import dev.pharos.server.storage.connection.Connector;
import dev.pharos.server.storage.connection.ReloadRefusedException;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.dialect.SqlErrors;
import dev.pharos.server.storage.recovery.ContentPool;
import dev.pharos.server.storage.recovery.ObservedChanges;
import dev.pharos.server.storage.recovery.ReloadGuard;
import dev.pharos.server.storage.recovery.RowIdentity;
import dev.pharos.server.storage.tables.Nacos33Tables;
import dev.pharos.server.storage.tables.Tables;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the configurations in memory in sync with the database. It applies the changes of all nodes
 * in revision order. If the change log no longer has the changes that are needed, it reloads all
 * tables.
 *
 * <p>The methods must be called on the thread of {@link DatabaseWorker}, unless they are marked as
 * thread-safe.
 */
public final class ChangeApplier {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");

    /**
     * Sets how long the node waits after {@link ReloadGuard} has refused a reload of the tables.
     * For example, if the refused reload took 2 s, the next attempt starts after 8 s at the
     * earliest.
     */
    private static final int RELOAD_PAUSE_FACTOR = 4;

    private static final long BATCH_BYTES_MAX = 12 << 20;

    private final DatabaseStore.Dependencies dependencies;
    private final ChangeLog changes;
    private final LostChangesReport lostChanges;
    private final ReloadGuard guard;
    private final LoginGuard logins;
    private final NodeRuntime runtime;

    /** Fails if the connection leads to a server whose older data must not be loaded. */
    private final Connector.Admission beforeGoingBack;

    private final Semaphore room = new Semaphore(CommitHandler.APPLYING_MAX);
    private CompletableFuture<?> settled = CompletableFuture.completedFuture(null);
    private final AppliedChanges recent = new AppliedChanges();

    /** The changes that reloads have found, and that are not in the history yet. */
    private final Deque<ObservedChanges> observed = new ArrayDeque<>();

    /**
     * The local copy of the configurations, as read from this node's disk. The field is cleared
     * once the database has been loaded.
     */
    private volatile Optional<ConfigState.Snapshot> copy = Optional.empty();

    private volatile boolean servesCopy;
    private Optional<ReloadRefusedException> refusedReload = Optional.empty();
    private long nextReloadNanos;
    private volatile int loads;
    private volatile Runnable afterLoad = () -> {};
    private Optional<Tables> tables = Optional.empty();
    private volatile ChangeLog.Position applied = new ChangeLog.Position(-1, Optional.empty());

    /**
     * A committed change.
     *
     * @param reply the future that receives the outcome. Nobody waits for this future if the change
     *     came from another node.
     */
    record Committed(ChangeLog.Change change, CompletableFuture<ConfigOutcome> reply) {}

    ChangeApplier(
            NodeRuntime runtime,
            DatabaseStore.Dependencies dependencies,
            ChangeLog changes,
            ReloadGuard guard,
            LoginGuard logins,
            Connector.Admission beforeGoingBack) {
        this.beforeGoingBack = beforeGoingBack;
        this.runtime = runtime;
        this.dependencies = dependencies;
        this.changes = changes;
        this.guard = guard;
        this.logins = logins;
        this.lostChanges =
                new LostChangesReport(runtime, dependencies.findings(), dependencies.copy().node());
    }

    /**
     * Reads the local copy of the configurations from the disk. The database is later compared with
     * this copy. Call this before any other method.
     */
    void readCopy(LocalCopy file) {
        try {
            Optional<LocalCopy.Saved> saved = file.load();
            copy = saved.map(LocalCopy.Saved::state);
            saved.ifPresent(one -> guard.know(one.databaseId()));
        } catch (IOException e) {
            LOG.warn(
                    "cannot read this node's local copy of the configurations: {}", e.getMessage());
        }
    }

    /**
     * Starts to serve the local copy of the configurations, unless the database has already been
     * loaded. Thread-safe.
     */
    synchronized void serveCopy() {
        if (copy.isPresent()) {
            dependencies.replica().restore(copy.get()).toCompletableFuture().join();
            servesCopy = true;
            LOG.warn(
                    "{}",
                    Phrase.inContext(
                                    "warning",
                                    "{count} configurations are served from this node's local copy,"
                                            + " which may be out of date")
                            .with("count", copy.get().views().size()));
        }
    }

    /**
     * Catches up with the database on a new connection, or loads all tables if this is the first
     * connection.
     */
    void open(Session session, TableColumns columns) throws SQLException {
        if (isLoaded()) {
            tables = Optional.of(Tables.open(session, columns));
            follow(session);
        } else {
            load(session);
            session.rollback();
        }
        guard.release();
    }

    /** Returns the object that reads and writes the tables. Call this only after {@link #open}. */
    Tables tables() {
        return tables.orElseThrow();
    }

    /** Applies the changes of other nodes. */
    void follow(Session session) throws SQLException {
        ChangeLog.Observed now = ChangeLog.check(session, applied.revision());
        boolean isLevel = now.position().equals(applied) && guard.isKnown(now.databaseId());
        if (isLevel) {
            // Store the database id. The database may have received its id only after the last
            // check.
            guard.know(now.databaseId());
        } else if (now.databaseId() != guard.knownId() || isLost(session, now.position())) {
            if (now.position().revision() < applied.revision()) {
                // A pooler can move an open connection to a replica, whose data may be old.
                session.requireWritable();
            }
            load(session);
        } else {
            catchUp(session, now.position().revision());
        }
        session.rollback(); // Ends the transaction, so that the next query sees new data.
    }

    /**
     * Returns whether the database has lost the last change that this node applied. Returns false
     * if the change was only deleted by the regular purge of old changes.
     */
    private boolean isLost(Session session, ChangeLog.Position now) throws SQLException {
        if (now.revision() < applied.revision()) {
            return true;
        }
        if (applied.operation().isEmpty() || applied.operation().equals(now.operation())) {
            return false;
        }
        if (now.operation().isPresent()) {
            return true;
        }
        long oldest = ChangeLog.oldest(session);
        // The change log has no row for the last change that this node applied. If older rows still
        // exist, the row was lost, because a purge would have deleted the older rows first. An
        // empty change log proves nothing: somebody may be restoring a SQL dump.
        return oldest > 0 && oldest <= applied.revision();
    }

    /**
     * Applies all changes up to the given revision, which must be visible to the current
     * transaction.
     */
    void catchUp(Session session, long revision) throws SQLException {
        if (revision > applied.revision()) {
            Batch batch = new Batch();
            changes.after(session, applied.revision(), batch::add);
            batch.apply();
        }
        if (revision != applied.revision()) {
            load(session);
        }
    }

    /**
     * Collects changes of other nodes and applies them together, so that readers never see only
     * part of a change set.
     */
    private final class Batch {
        private final List<Committed> next = new ArrayList<>();
        private long bytes;

        void add(ChangeLog.Change change) {
            if (change.stamp().revision() == applied.revision() + next.size() + 1) {
                next.add(new Committed(change, new CompletableFuture<>()));
                bytes += change.command().bytes();
            }
            if (next.size() == CommitHandler.APPLYING_MAX || bytes > BATCH_BYTES_MAX) {
                apply();
            }
        }

        void apply() {
            ChangeApplier.this.apply(next);
            next.clear();
            bytes = 0;
        }
    }

    /**
     * Applies commands in as few batches as possible. Their revisions must directly follow the last
     * applied revision.
     */
    void apply(List<Committed> commands) {
        for (int from = 0; from < commands.size(); from += CommitHandler.APPLYING_MAX) {
            List<Committed> batch =
                    commands.subList(
                            from, Math.min(from + CommitHandler.APPLYING_MAX, commands.size()));
            room.acquireUninterruptibly(batch.size());
            dependencies.handler().batch(() -> batch.forEach(this::handOver));
        }
    }

    private void handOver(Committed one) {
        CompletableFuture<ConfigOutcome> latest =
                dependencies
                        .handler()
                        .committed(one.change().command(), one.change().stamp())
                        .toCompletableFuture();
        settled = settled.isDone() ? latest : CompletableFuture.allOf(settled, latest);
        if (!SubmissionQueue.isLocal(one.change().command())) {
            recent.add(one.change());
            applied =
                    new ChangeLog.Position(
                            one.change().stamp().revision(), Optional.of(one.change().operation()));
        }
        var _ =
                latest.whenComplete(
                        (outcome, failure) -> {
                            room.release();
                            if (failure == null) {
                                one.reply().complete(outcome);
                            } else {
                                one.reply().completeExceptionally(failure);
                            }
                        });
    }

    /** Applies a command that changes only what this node keeps in memory. */
    void applyLocally(Submission one) {
        CommitStamp stamp =
                new CommitStamp(
                        applied.revision(), 0, CommitStamp.NO_ROW, one.command().atMillis());
        ChangeLog.Change change = new ChangeLog.Change(one.operation(), one.command(), stamp);
        apply(List.of(new Committed(change, one.reply())));
    }

    /**
     * Returns a future that completes when the state machine has applied all commands that it has
     * received so far.
     */
    CompletableFuture<?> settled() {
        return settled;
    }

    /**
     * Replaces the configurations in memory with the contents of the tables. Fails if the {@link
     * ReloadGuard} refuses the reload.
     */
    private synchronized void load(Session session) throws SQLException {
        long sinceNanos = runtime.nanos();
        if (refusedReload.isPresent() && sinceNanos - nextReloadNanos < 0) {
            throw refusedReload.get();
        }
        try {
            replaceState(session);
            refusedReload = Optional.empty();
        } catch (ReloadRefusedException e) {
            refusedReload = Optional.of(e);
            nextReloadNanos =
                    runtime.nanos() + RELOAD_PAUSE_FACTOR * (runtime.nanos() - sinceNanos);
            throw e;
        }
    }

    private synchronized void replaceState(Session session) throws SQLException {
        ChangeLog.repair(session);
        ChangeLog.Position end = ChangeLog.end(session);
        DatabaseIdentity identity = DatabaseIdentity.read(session);
        TableColumns columns = TableColumns.read(session);
        logins.admit(session, columns);
        Tables now = Tables.open(session, columns);
        ConfigState.Snapshot served = served();
        ConfigState.Snapshot state;
        try {
            state = now.load(session, end.revision(), new ContentPool(served)::add);
        } catch (ContentPool.FullException e) {
            throw new ReloadRefusedException(
                    Phrase.messageOf(e),
                    new Phrase("start this node with a larger heap (JVM_XMX)"));
        }
        boolean isDecided = identity.succeeds(guard.knownId());
        Optional<AppliedChanges.Lost> lost =
                guard.isKnown(identity.id()) && !isDecided
                        ? lost(session, served, state)
                        : Optional.empty();
        boolean isOther = !guard.isKnown(identity.id());
        int dropped = guard.admit(served, state, identity, lost.isPresent());
        lost.ifPresent(one -> lostChanges.report(one, guard.foldersOfLoss(one.first())));
        long revision = served.counters().revision();
        // The versions of an older copy are outdated, so importing them would undo later changes.
        if (isDecided && dropped > 0 && revision >= identity.decidedAt()) {
            lostChanges.reportDropped(revision, dropped, guard.foldersOfLoss(revision));
        }
        if (isOther) {
            guard.forgetFolders();
        }
        // A node that has missed commands cannot tell their effects from changes by SQL.
        boolean hasMissedNothing = end.revision() <= revision + 1;
        if ((isLoaded() || copy.isPresent())
                && (hasMissedNothing || isDecided || lost.isPresent())) {
            ObservedChanges.between(
                            served, state, dependencies.replica().decryption(), lost.isPresent())
                    .ifPresent(observed::add);
        }
        dependencies.replica().restore(state).toCompletableFuture().join();
        LOG.info(
                "all configurations were read from the database: revision={} configurations={}",
                end.revision(),
                state.views().size());
        tables = Optional.of(now);
        applied = end;
        recent.clear();
        loads++;
        copy = Optional.empty();
        afterLoad.run();
    }

    /**
     * Catches up with a transaction that has locked some configurations. If their rows were changed
     * from outside Pharos, the history must get these changes before they are overwritten. The
     * method then ends the transaction, reloads the tables, and returns false.
     */
    boolean isLevelWith(Tables.Transaction to, Set<ConfigKey> keys) throws SQLException {
        catchUp(to.session(), to.head().revision());
        Map<ConfigKey, String> md5s = new HashMap<>();
        keys.forEach(
                key ->
                        md5s.put(
                                key,
                                to.formal(key)
                                        .map(one -> one.content().md5())
                                        .orElse(ConfigContent.NO_MD5)));
        if (observed.isEmpty() && dependencies.replica().has(md5s).toCompletableFuture().join()) {
            return true;
        }
        to.session().rollback();
        if (observed.isEmpty()) {
            ChangeLog.skipOnce(to.session(), to.head().revision());
            follow(to.session());
        }
        recordObserved(to.session());
        return false;
    }

    /**
     * Writes the changes that reloads have found into the history. Call this only on the primary.
     */
    void recordObserved(Session session) throws SQLException {
        while (!observed.isEmpty()) {
            try {
                observed.element().write(session, tables(), this::changeMillis);
            } catch (SQLException e) {
                if (SqlErrors.isOfConnection(e)) {
                    throw e;
                }
                session.rollback();
                if (SqlErrors.LOCK_TIMEOUT.match(e) || SqlErrors.READ_ONLY.match(e)) {
                    return; // The next cycle tries again.
                }
                // A row that the table rejects must not stop the node from following the database.
                LOG.error(
                        "changes from outside Pharos cannot be written into the history, so a"
                                + " rollback cannot undo them: {}",
                        SqlErrors.message(e));
            }
            observed.remove();
            follow(session);
        }
    }

    /**
     * Sets a task that runs after each load of all tables. The task must not block. Thread-safe.
     */
    void afterLoad(Runnable task) {
        afterLoad = task;
    }

    /**
     * Returns the changes that this node has served but that the database no longer has. Throws if
     * the node must not go back to an earlier revision.
     */
    private Optional<AppliedChanges.Lost> lost(
            Session session, ConfigState.Snapshot served, ConfigState.Snapshot loaded)
            throws SQLException {
        long revision = served.counters().revision();
        ChangeLog.Position now = ChangeLog.check(session, revision).position();
        Optional<AppliedChanges.Lost> lost =
                now.revision() < revision || isLost(session, now)
                        ? recent.lost(session, revision, now.revision())
                        : Optional.empty();
        if (lost.isPresent()) {
            beforeGoingBack.check(session);
            return lost;
        }
        if (copy.isEmpty()) {
            return Optional.empty();
        }
        // The copy on the disk has no operation ids, and other nodes may have reused its revision.
        Set<Long> permanent = new Nacos33Tables(session, TableColumns.read(session)).deletions();
        return RowIdentity.hasOnlyOlderRows(loaded, served, permanent)
                ? Optional.of(new AppliedChanges.Lost(revision, revision, List.of()))
                : Optional.empty();
    }

    /**
     * Returns the configurations that this node serves. Until the database is loaded, they come
     * from the copy on the node's disk. Thread-safe.
     */
    public ConfigState.Snapshot served() {
        return copy.orElseGet(() -> dependencies.replica().snapshot().toCompletableFuture().join());
    }

    /**
     * Returns whether this node has loaded the database, or has a non-empty copy of it on disk from
     * before a restart.
     */
    boolean hasFollowed() {
        return isLoaded()
                || copy.filter(one -> !one.views().isEmpty() || !one.namespaces().isEmpty())
                        .isPresent();
    }

    /** Returns the id of the database that the served configurations came from. Thread-safe. */
    synchronized long databaseId() {
        return guard.knownId();
    }

    /**
     * Returns whether the node has configurations to serve, from the database or from the copy on
     * its disk. Thread-safe.
     */
    boolean hasState() {
        return servesCopy || isLoaded();
    }

    /** Returns whether the database has been loaded at least once. Thread-safe. */
    boolean isLoaded() {
        return loads > 0;
    }

    /** Returns the position of the last applied change. Thread-safe, and never blocks. */
    ClusterStore.Position position() {
        ChangeLog.Position last = applied;
        return new ClusterStore.Position(guard.knownId(), last.revision(), last.operation());
    }

    /** Like {@link #position}, but describes the local copy until the database is loaded. */
    ClusterStore.Position servedPosition() {
        return copy.map(
                        one ->
                                new ClusterStore.Position(
                                        guard.knownId(),
                                        one.counters().revision(),
                                        Optional.empty()))
                .orElseGet(this::position);
    }

    /** Returns how many times all tables have been loaded. Thread-safe. */
    int loads() {
        return loads;
    }

    long changeMillis(long databaseMillis) {
        return dependencies.replica().changeMillis(databaseMillis);
    }
}
