package dev.pharos.server.storage.commandlog;

import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.RepeatingTimer;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.FindingWatch;
import dev.pharos.server.spi.log.Freshness;
import dev.pharos.server.spi.log.PendingBarriers;
import dev.pharos.server.spi.log.WaitRule;
import dev.pharos.server.spi.log.WaitTimer;
import dev.pharos.server.storage.DatabasePeers;
import dev.pharos.server.storage.DatabaseStore.Dependencies;
import dev.pharos.server.storage.StorageSettings;
import dev.pharos.server.storage.changelog.ChangeLog;
import dev.pharos.server.storage.changelog.OwnTables;
import dev.pharos.server.storage.connection.Connector;
import dev.pharos.server.storage.connection.ReloadRefusedException;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.dialect.SessionOption;
import dev.pharos.server.storage.dialect.SqlErrors;
import dev.pharos.server.storage.dialect.UnsupportedDatabaseException;
import dev.pharos.server.storage.primary.ServerChoice;
import dev.pharos.server.storage.primary.ServerRefusedException;
import dev.pharos.server.storage.recovery.ReloadGuard;
import dev.pharos.server.storage.tables.Sequences;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The thread that holds the node's main connection to the database. It writes the queued commands
 * in groups, applies the changes of all nodes, and reconnects after a failure. The methods that are
 * not private are thread-safe.
 */
final class DatabaseWorker {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");
    private static final Fault STOPPING =
            new Fault.Unavailable(
                    new Phrase("this node is stopping"), new Phrase("try another node"));

    /** The pause between two attempts to connect. */
    private static final Duration RETRY = Duration.ofMillis(500);

    /**
     * A database problem is reported to the operator only after this many checks in a row have seen
     * it.
     */
    private static final int LASTING_CHECKS = 2;

    /** The time between two reconnects while the account lacks a privilege. */
    private static final Duration GRANT_CHECK = Duration.ofSeconds(5);

    private static final Duration START_MAX = Duration.ofMinutes(2);
    private static final Duration CLOSE_MAX = Duration.ofSeconds(1);

    private final NodeRuntime runtime;
    private final Dependencies dependencies;

    /** Has the address that {@link #choice} has chosen. */
    private final Connector connector;

    private final ServerChoice choice;

    /** The connector of the other threads, which follows the chosen address. */
    private final Connector writable;

    private final DatabaseStatus status;
    private final FindingWatch findingWatch;
    private final SubmissionQueue queue;

    private final ClusterStoreCheck storeCheck;
    private final TableCheck tables;
    private final LoginGuard logins;
    private final NewConnectionCheck newConnections;
    private final DatabaseFreshness freshness;
    private final WaitRule rule;
    private final WaitTimer waitTimer;

    /** The number of commands whose callers have no answer yet. */
    private final AtomicInteger unanswered = new AtomicInteger();

    private final ChangeApplier applier;
    private final GroupWriter writer;
    private final StorageSettings settings;
    private final RepeatingTimer peerTimer = new RepeatingTimer();
    private final Semaphore signal = new Semaphore(0);
    private final PendingBarriers barriers = new PendingBarriers();
    private final CompletableFuture<Void> opened = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    private final List<IntConsumer> connectionListeners = new CopyOnWriteArrayList<>();

    /** Whether a write has succeeded on the current connection. */
    private boolean hasWritten;

    /** The number of loads at which the server was confirmed last. */
    private int confirmedLoads;

    /**
     * Whether the database server accepted a write on the current connection, and has become
     * read-only since then. This happens in a failover.
     */
    private boolean isDemoted;

    /** The time at which the current connection was opened. */
    private long openedNanos;

    private final CompletableFuture<Void> closing = new CompletableFuture<>();

    DatabaseWorker(
            NodeRuntime runtime,
            StorageSettings settings,
            Dependencies dependencies,
            Connector writable,
            ChangeLog changes,
            ReloadGuard guard,
            LoginGuard logins,
            ChangeApplier applier) {
        this.runtime = runtime;
        this.dependencies = dependencies;
        this.writable = writable;

        this.applier = applier;
        this.connector = new Connector(settings.databases());
        this.rule = new WaitRule(runtime, settings.writeTimeout());
        this.waitTimer = new WaitTimer(runtime, this::checkWaits);
        this.status = new DatabaseStatus(runtime, rule);
        this.queue = new SubmissionQueue(settings.waitingMax(), settings.waitingBytesMax());
        this.storeCheck = new ClusterStoreCheck(runtime, dependencies.cluster(), guard);
        this.tables = new TableCheck(applier, guard);
        this.logins = logins;
        this.choice =
                new ServerChoice(
                        runtime,
                        settings,
                        dependencies,
                        connector,
                        applier::servedPosition,
                        status::hasFailed);
        this.newConnections =
                new NewConnectionCheck(
                        runtime, connector, () -> status.refusal().isEmpty(), choice);
        this.freshness = new DatabaseFreshness(runtime, () -> applier.position().revision());
        this.writer =
                new GroupWriter(runtime, queue, applier, changes, status, this::readWhileLocked);
        this.settings = settings;
        this.findingWatch =
                FindingWatch.start(
                        runtime,
                        dependencies.findings(),
                        LASTING_CHECKS,
                        () -> status.finding().or(newConnections::finding).stream().toList());
    }

    /** Starts to load the database. */
    void start() {
        // Uses a platform thread. On a virtual thread, each of the many short waits for the
        // database would cost two more thread switches.
        runtime.loop("database").execute(this::run);
        peerTimer.start(
                runtime,
                RETRY,
                runtime.tasks(),
                freshness.ofDatabase()::isOverdue,
                freshness::askPeers);
        newConnections.start();
    }

    /** Waits for the first attempt to load the database. Fails if the database is unusable. */
    void awaitFirstAttempt() throws IOException {
        try {
            opened.get(START_MAX.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException _) { // The loading continues in the background.
        } catch (ExecutionException e) {
            throw new PhrasedException(Phrase.messageOf(StageFailures.cause(e)), e);
        }
    }

    ServerChoice choice() {
        return choice;
    }

    /** Returns the connector that points to the chosen address. Thread-safe. */
    Connector connector() {
        return connector;
    }

    DatabaseStatus status() {
        return status;
    }

    /** Adds a listener that gets the index of the address after each new connection. */
    void onConnect(IntConsumer listener) {
        connectionListeners.add(listener);
    }

    void exchange(DatabasePeers with) {
        freshness.join(with, signal::release, choice.join(with));
    }

    Freshness freshness() {
        return freshness.ofDatabase();
    }

    CompletableFuture<ConfigOutcome> submit(ConfigCommand command, Deadline deadline) {
        CompletableFuture<ConfigOutcome> reply = new CompletableFuture<>();
        Submission one = new Submission(command, reply, rule.begin(deadline));
        Optional<Fault> refusal =
                closing.isDone() ? Optional.of(STOPPING) : status.refusal(one.waiting());
        if (refusal.isPresent()) {
            one.refuse(refusal.get());
        } else {
            unanswered.incrementAndGet();
            var _ = reply.whenComplete((_, _) -> unanswered.decrementAndGet());
            queue.add(one);
            wake();
        }
        return reply;
    }

    CompletionStage<Void> barrier(Deadline deadline) {
        if (closing.isDone()) {
            return CompletableFuture.failedStage(new FaultException(STOPPING));
        }
        CompletionStage<Void> reply = barriers.add(rule.begin(deadline));
        wake();
        return reply;
    }

    private void wake() {
        waitTimer.schedule();
        signal.release();
    }

    /** Writes the queued commands if that is quick, and refuses the rest. */
    void close() {
        closing.complete(null);
        peerTimer.close();
        findingWatch.close();
        newConnections.close();
        signal.release();
        StageFailures.awaitQuietly(ended, CLOSE_MAX);
        expire(_ -> Optional.of(STOPPING));
    }

    /**
     * Fails the callers that cannot wait any longer. Runs on a timer, because the worker's thread
     * may be blocked in a query.
     */
    private void checkWaits() {
        expire(status::refusal);
        if (unanswered.get() > 0 || !barriers.isEmpty()) {
            waitTimer.schedule();
        }
    }

    private void expire(Function<WaitRule.Wait, Optional<Fault>> refusal) {
        queue.expire(refusal, status::refusalOfLockedRow);
        barriers.expire(refusal);
        writer.expire(refusal);
    }

    private void run() {
        Map<String, Exception> reasons = new TreeMap<>(); // The last failure of each address.

        applier.readCopy(dependencies.copy());
        while (!closing.isDone() && !dependencies.cluster().canDecide()) {
            pause(WaitRule.CHECK);
        }
        while (!closing.isDone()) {
            long pausedBefore = pausedNanos();
            hasWritten = false;
            status.asks();
            try (Session session = choice.connect(status, !applier.isLoaded(), reasons)) {
                writable.use(connector.index());
                open(session);
                reasons.clear();

                serve(session);
                if (!closing.isDone()) {
                    // Reconnect to find the new master, or to get new privileges.
                    continue;
                }
                // The node is stopping. Write the commands that are still in the queue.
                if (choice.mayWrite()) {
                    write(session, nextGroup());
                }
            } catch (UnsupportedDatabaseException e) {
                Phrase reason =
                        new Phrase("the database {place} cannot be used: {reason}")
                                .with("place", connector.place())
                                .with("reason", Phrase.messageOf(e));
                if (opened.completeExceptionally(new PhrasedException(reason))) {
                    break;
                }
                reasons.put(connector.place(), e);
            } catch (SQLException e) {
                if (needsReconnect(e) && isInconclusive(pausedBefore)) {
                    continue;
                }
                noteHalfMade(e);
                reasons.put(connector.place(), e);
            } catch (IOException e) {
                if (opened.completeExceptionally(e)) {
                    break;
                }
                reasons.put(connector.place(), e);
            } catch (RuntimeException e) { // Bad data in the tables must not stop the node.
                if (!(reasons.put(connector.place(), e) instanceof RuntimeException)) {
                    LOG.error(
                            "cannot use the tables of the database because of an unexpected error",
                            e);
                }
            } finally {
                newConnections.disconnected();
                choice.disconnected();
            }
            if (hasWritten && connector.hasOthers() && !closing.isDone()) {
                continue; // Another address may be the new master.
            }
            // Skip the error handling after a normal shutdown, in which no connection failed.
            if (!reasons.isEmpty()) {
                away(reasons);
            }
            status.rests();
            opened.complete(null);
            StageFailures.awaitQuietly(closing, RETRY);
        }
        ended.complete(null);
    }

    /**
     * Returns whether a broken connection says nothing about the database. The database ends the
     * session of a paused node, and a proxy may close any old connection. Only a new connection
     * that fails while this node is awake shows an outage.
     */
    private boolean isInconclusive(long pausedBefore) {
        return (hasWritten && isOlderThan(RETRY))
                || pausedNanos() - pausedBefore >= RETRY.toNanos();
    }

    private static boolean needsReconnect(SQLException e) {
        return SqlErrors.isOfConnection(e)
                || SqlErrors.INDEX_GONE.match(e)
                || e instanceof ServerRefusedException;
    }

    private long pausedNanos() {
        return runtime.nanos() - runtime.awakeNanos();
    }

    /** Returns whether the current connection is older than {@code age}. */
    private boolean isOlderThan(Duration age) {
        return runtime.nanos() - openedNanos >= age.toNanos();
    }

    private void away(Map<String, Exception> reasons) {
        List<Phrase> clauses = new ArrayList<>();
        reasons.forEach((place, failure) -> clauses.add(takesNoWrites(place, failure)));
        Phrase all = Phrase.clauses(clauses);
        for (Exception reason : reasons.values()) {
            if (reason instanceof ReloadRefusedException refused) {
                boolean isWait =
                        reasons.values().stream().allMatch(DatabaseWorker::isNormalAtStart);
                status.holds(all, refused.remedy(), isWait ? Level.INFO : Level.WARN);
                return;
            }
        }
        status.fails(SqlErrors.findingOf(SqlErrors.mostUseful(reasons.values())), all);
    }

    /** Returns whether the node only waits for other members, or has found a read-only replica. */
    private static boolean isNormalAtStart(Exception failure) {
        return failure instanceof ReloadRefusedException refused
                ? refused.isWait()
                : failure instanceof SQLException e && SqlErrors.READ_ONLY.match(e);
    }

    private static Phrase takesNoWrites(String place, Exception failure) {
        return new Phrase("{place} takes no writes: {message}")
                .with("place", place)
                .with("message", message(failure));
    }

    private static Phrase message(Exception failure) {
        return switch (failure) {
            case Phrase.Source known -> known.phrase();
            case SQLException e -> SqlErrors.phrase(e);
            case IOException e -> Phrase.messageOf(e);
            default -> new Phrase("its tables cannot be used: {failure}").with("failure", failure);
        };
    }

    private void open(Session session) throws SQLException, IOException {
        isDemoted = false;
        status.begins();
        openedNanos = runtime.nanos();
        newConnections.connected(session);
        TableColumns columns = TableColumns.read(session);
        logins.admit(session, columns);
        if (columns.lack().isEmpty()) {
            storeCheck.require(session, columns, applier::served);
        }
        tables.require(session, columns, connector.place());
        OwnTables.create(session, columns);
        ChangeLog.endHangingWriter(session);
        session.commit();

        applier.open(session, columns);
        // Apply the changes that were made while the tables were loading, so that this node does
        // not answer "not found" for a new configuration.
        DatabaseFreshness.Read read = freshness.beginRead();
        applier.follow(session);
        if (connector.hasOthers()) {
            ChangeLog.probe(session);
            session.rollback();
        }
        writer.open(session);
        queue.putBack(writer.takeBack());
        // Reset the measured response times. Loading the tables can take long, and must not make
        // the database count as too slow for writes.
        status.begins();
        write(session, List.of());
        endRead(read);
        connectionListeners.forEach(listener -> listener.accept(connector.index()));
        opened.complete(null);
    }

    /**
     * Returns whether to reconnect because the account lacks a privilege. MySQL gives a new
     * privilege on a database only to new connections.
     */
    private boolean awaitsGrant() {
        return status.finding().filter(one -> one.kind() == FindingKind.DATABASE_DENIED).isPresent()
                && isOlderThan(GRANT_CHECK);
    }

    /** Runs cycles until the node stops or must reconnect. */
    private void serve(Session session) throws SQLException {
        boolean isIdlingLimited = false;
        while (!closing.isDone() && !isDemoted && !newConnections.hasSwitched() && !awaitsGrant()) {
            cycle(session);
            // Limit the idle time only after the first cycle. That cycle repeats any interrupted
            // write, which may have been too slow for the limit.
            if (!isIdlingLimited && !status.hasFailed()) {
                session.set(SessionOption.BRIEF_IDLING);
                status.rests();
                isIdlingLimited = true;
            }
        }
    }

    private void cycle(Session session) throws SQLException {
        // Discards the wake-up signals for work that is already done. They would only cause
        // needless queries.
        signal.drainPermits();
        boolean isDue = queue.hasDue(runtime.nanos());
        if (isDue && !choice.mayPublish()) {
            choice.askPeers(); // The lease may have ended only because this node was paused.
        }
        status.setCutOff(choice.whyCutOff());
        boolean hasWrites = isDue && !status.hasFailed() && choice.mayPublish();
        if (!hasWrites && !barriers.hasNew() && !freshness.isHinted() && !closing.isDone()) {
            pause(settings.poll());
        }
        DatabaseFreshness.Read read = freshness.beginRead();
        status.begins();
        storeCheck.repeatIfDue(session, applier.position());
        Runnable wakeBarriers = barriers.begin();
        List<Submission> group = nextGroup();
        if (group.isEmpty()) {
            applier.follow(session);
        }
        write(session, group);
        if (isDemoted) {
            // This server is no longer the master. Callers of barrier() keep waiting until the node
            // has read the changes from the new master.
            return;
        }
        if (!status.hasFailed() && isConfirmed()) {
            applier.recordObserved(session);
        }
        status.rests();
        endRead(read);
        afterApplying(wakeBarriers);
    }

    /**
     * Takes the next commands. After a failure, they stay in the queue until a test write has
     * succeeded.
     */
    private List<Submission> nextGroup() {
        return status.hasFailed() || !isConfirmed() || !choice.mayPublish()
                ? List.of()
                : queue.take(runtime.nanos());
    }

    /** Returns whether the server was confirmed as the primary after the last reload. */
    private boolean isConfirmed() {
        return choice.mayWrite() && confirmedLoads == applier.loads();
    }

    /** Keeps this node current while its write waits for the lock of another session. */
    private void readWhileLocked(Session session) throws SQLException {
        status.waitsForLock();
        DatabaseFreshness.Read read = freshness.beginRead();
        Runnable wakeBarriers = barriers.begin();
        applier.follow(session);
        endRead(read);
        afterApplying(wakeBarriers);
    }

    private void endRead(DatabaseFreshness.Read read) {
        freshness.endRead(read, !status.hasFailed(), applier.settled());
    }

    private void afterApplying(Runnable task) {
        var _ = applier.settled().whenComplete((_, _) -> task.run());
    }

    /** Returns why this node may lack configurations that other nodes have written. */
    Optional<Fault> whyNotFoundIsUnsafe() {
        return applier.isLoaded() && freshness.isCurrent()
                ? Optional.empty()
                : Optional.of(status.outdated(applier.isLoaded() && freshness.isBehindPeers()));
    }

    /**
     * Writes a group of commands. An empty group only tests whether the database accepts writes,
     * and the test is skipped after a recent write on the same connection.
     */
    private void write(Session session, List<Submission> group) throws SQLException {
        try {
            if (!group.isEmpty()) {
                writer.write(session, group);
                freshness.announceWrite();
            } else if (!hasWritten || status.isStale() || !isConfirmed()) {
                ChangeLog.repeatWhileLocked(
                        session, () -> ChangeLog.probe(session), () -> readWhileLocked(session));
                session.rollback();
                if (!isConfirmed()) {
                    confirm(session);
                }
                if (status.hasFailed()) {
                    // The probe inserts no row, so it succeeds without these privileges.
                    Sequences.requirePrivileges(session);
                }
            } else {
                return;
            }
            hasWritten = true;

            status.works(connector.place());
        } catch (SQLException e) {
            if (needsReconnect(e) || e instanceof ReloadRefusedException) {
                throw e;
            }
            session.rollback();
            noteHalfMade(e);
            if (SqlErrors.READ_ONLY.match(e) && connector.hasOthers()) {
                queue.putBack(writer.takeBack());
                throw e;
            }
            if (SqlErrors.READ_ONLY.match(e) && hasWritten) {
                queue.putBack(writer.takeBack());
                isDemoted = true;
                return;
            }
            ChangeLog.endHangingWriter(session);
            applier.follow(session);
            Fault fault = status.fails(SqlErrors.findingOf(e), takesNoWrites(connector.place(), e));
            writer.refuse(fault);
        }
    }

    private void confirm(Session session) throws SQLException {
        choice.confirm(session);
        confirmedLoads = applier.loads();
        applier.follow(session); // Learns the id of a new database.
    }

    private void noteHalfMade(SQLException e) {
        if (SqlErrors.INCOMPLETE.match(e)) {
            status.sawHalfMadeTables();
        }
    }

    private void pause(Duration most) {
        try {
            if (signal.tryAcquire(most.toMillis(), TimeUnit.MILLISECONDS)) {
                signal.drainPermits();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
