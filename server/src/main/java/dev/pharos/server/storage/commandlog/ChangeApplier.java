package dev.pharos.server.storage.commandlog;

import dev.pharos.core.config.CommitStamp;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.config.ConfigState;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.log.CommitHandler;
import dev.pharos.server.spi.store.ClusterStore;
import dev.pharos.server.storage.DatabaseStore;
import dev.pharos.server.storage.LocalCopy;
import dev.pharos.server.storage.changelog.ChangeLog;
import dev.pharos.server.storage.changelog.DatabaseIdentity;
import dev.pharos.server.storage.connection.ReloadRefusedException;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.recovery.ContentPool;
import dev.pharos.server.storage.recovery.ReloadGuard;
import dev.pharos.server.storage.tables.Tables;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the state in memory equal to the database: it applies the changes of all nodes in the order
 * of their revisions, and reads all tables where the change log does not reach back far enough.
 *
 * <p>Thread: the log's, except where noted.
 */
public final class ChangeApplier {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");

    /** After a refused reload, the next one waits this many times as long as the reading took. */
    private static final int RELOAD_PAUSE_FACTOR = 4;

    private static final long BATCH_BYTES_MAX = 12 << 20;

    private final DatabaseStore.Dependencies dependencies;
    private final ChangeLog changes;
    private final LostChangesReport lostChanges;
    private final ReloadGuard guard;
    private final NodeRuntime runtime;
    private final Semaphore room = new Semaphore(CommitHandler.APPLYING_MAX);
    private CompletableFuture<?> settled = CompletableFuture.completedFuture(null);
    private final AppliedChanges recent = new AppliedChanges();

    /** Copy from the disk, until the database was read. */
    private volatile Optional<ConfigState.Snapshot> copy = Optional.empty();

    private volatile boolean servesCopy;
    private Optional<ReloadRefusedException> refusedReload = Optional.empty();
    private long nextReloadNanos;
    private volatile int loads;
    private Optional<Tables> tables = Optional.empty();
    private volatile ChangeLog.Position applied = new ChangeLog.Position(-1, Optional.empty());

    /**
     * A committed change.
     *
     * @param reply of the caller at this node; completed by others if nobody waits
     */
    record Committed(ChangeLog.Change change, CompletableFuture<ConfigOutcome> reply) {}

    ChangeApplier(
            NodeRuntime runtime,
            DatabaseStore.Dependencies dependencies,
            ChangeLog changes,
            ReloadGuard guard) {
        this.runtime = runtime;
        this.dependencies = dependencies;
        this.changes = changes;
        this.guard = guard;
        this.lostChanges = new LostChangesReport(runtime, dependencies.findings());
    }

    /** Reads the copy on the disk, against which the database is compared. Order: first. */
    void readCopy(LocalCopy file) {
        try {
            Optional<LocalCopy.Saved> saved = file.load();
            copy = saved.map(LocalCopy.Saved::state);
            saved.ifPresent(one -> guard.know(one.databaseId()));
        } catch (IOException e) {
            LOG.warn("the copy of the configurations cannot be read: {}", e.getMessage());
        }
    }

    /** Serves the copy, unless the database was read meanwhile. Thread: any. */
    synchronized void serveCopy() {
        if (copy.isPresent()) {
            dependencies.replica().restore(copy.get()).toCompletableFuture().join();
            servesCopy = true;
            LOG.warn(
                    "{} configurations are served from this node's copy, which may be old",
                    copy.get().views().size());
        }
    }

    /** Continues on a new connection. */
    void open(Session session, TableColumns columns) throws SQLException {
        if (isCurrent()) {
            tables = Optional.of(Tables.open(session, columns));
            follow(session);
        } else {
            load(session);
            session.rollback();
        }
        guard.release();
    }

    /** Returns the tables as they were seen last. Order: after {@link #open}. */
    Tables tables() {
        return tables.orElseThrow();
    }

    /** Applies the changes of other nodes. */
    void follow(Session session) throws SQLException {
        ChangeLog.Observed now = changes.check(session, applied.revision());
        boolean isLevel = now.position().equals(applied) && guard.isKnown(now.databaseId());
        if (isLevel) {
            guard.know(now.databaseId()); // the database may just have got its id
        } else if (now.databaseId() != guard.knownId() || isLost(session, now.position())) {
            load(session);
        } else {
            catchUp(session, now.position().revision());
        }
        session.rollback(); // ends the snapshot of the transaction
    }

    /**
     * Returns whether the change that was applied last is no longer there, other than by the
     * regular deletion of old ones.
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
        long oldest = changes.oldest(session);
        return oldest > 0 && oldest <= applied.revision(); // a dump empties the log for a moment
    }

    /** Applies all changes up to a revision that the transaction can see. */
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

    /** Changes of other nodes that are applied together, so that readers see a change set whole. */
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

    /** Applies commands with the next revisions, in as few batches as possible. */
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
        apply(
                List.of(
                        new Committed(
                                new ChangeLog.Change(one.operation(), one.command(), stamp),
                                one.reply())));
    }

    /** Completes when all commands passed on so far are applied. */
    CompletableFuture<?> settled() {
        return settled;
    }

    /** Replaces the state by that of the tables. Fails: also if the guard refuses them. */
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
        changes.repair(session);
        ChangeLog.Position end = changes.end(session);
        DatabaseIdentity identity = DatabaseIdentity.read(session);
        Tables now = Tables.open(session, TableColumns.read(session));
        ConfigState.Snapshot served = served();
        ConfigState.Snapshot state;
        try {
            state = now.load(session, end.revision(), new ContentPool(served)::add);
        } catch (ContentPool.FullException e) {
            throw new ReloadRefusedException(
                    String.valueOf(e.getMessage()), "start this node with a larger heap (JVM_XMX)");
        }
        boolean isDecided = identity.succeeds(guard.knownId());
        Optional<AppliedChanges.Lost> lost =
                guard.isKnown(identity.id()) && !isDecided
                        ? lost(session, served)
                        : Optional.empty();
        int dropped = guard.admit(served, state, identity, lost.isPresent());
        lost.ifPresent(lostChanges::report);
        if (isDecided && dropped > 0) {
            lostChanges.reportDropped(served.counters().revision(), dropped);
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
    }

    /** Returns the changes that this node has served, and that the database no longer has. */
    private Optional<AppliedChanges.Lost> lost(Session session, ConfigState.Snapshot served)
            throws SQLException {
        long revision = served.counters().revision();
        ChangeLog.Position now = changes.check(session, revision).position();
        return now.revision() < revision || isLost(session, now)
                ? recent.lost(session, changes, revision, now.revision())
                : Optional.empty();
    }

    /**
     * Returns the state that this node serves, or would serve without the database. Thread: any.
     */
    public ConfigState.Snapshot served() {
        return copy.orElseGet(() -> dependencies.replica().snapshot().toCompletableFuture().join());
    }

    /**
     * Returns whether this node has served the configurations of a database, now or before its
     * start.
     */
    boolean hasFollowed() {
        return isCurrent()
                || copy.filter(one -> !one.views().isEmpty() || !one.namespaces().isEmpty())
                        .isPresent();
    }

    /** Returns the id of the database that the state is from. Thread: any. */
    synchronized long databaseId() {
        return guard.knownId();
    }

    /** Returns whether the state is that of the database or of a copy. Thread: any. */
    boolean hasState() {
        return servesCopy || isCurrent();
    }

    /** Returns whether the database was read. Thread: any. */
    boolean isCurrent() {
        return loads > 0;
    }

    /** Returns the change that was applied last. Thread: any; never blocks. */
    ClusterStore.Position position() {
        ChangeLog.Position last = applied;
        return new ClusterStore.Position(guard.knownId(), last.revision(), last.operation());
    }

    /** Returns how often all tables were read. Thread: any. */
    int loads() {
        return loads;
    }
}
