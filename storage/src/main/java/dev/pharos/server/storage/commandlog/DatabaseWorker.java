package dev.pharos.server.storage.commandlog;

import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.RepeatingTimer;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.FindingWatch;
import dev.pharos.server.storage.ChangeHints;
import dev.pharos.server.storage.DatabaseStore.Dependencies;
import dev.pharos.server.storage.StorageSettings;
import dev.pharos.server.storage.changelog.ChangeLog;
import dev.pharos.server.storage.changelog.DatabaseIdentity;
import dev.pharos.server.storage.changelog.OwnTables;
import dev.pharos.server.storage.connection.Connector;
import dev.pharos.server.storage.connection.ReloadRefusedException;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.dialect.SqlErrors;
import dev.pharos.server.storage.dialect.UnsupportedDatabaseException;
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
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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

    private static final Duration WATCH = Duration.ofMillis(100);

    /**
     * If the database stops answering after a change was sent, the caller waits at most this long.
     * The time is shorter than the 3 s timeout of Nacos clients.
     */
    private static final Duration SILENT_MAX = Duration.ofMillis(2500);

    /**
     * A database problem is reported to the operator only after this many checks in a row have seen
     * it.
     */
    private static final int LASTING_CHECKS = 2;

    /** The time between two reconnects while the account lacks a privilege. */
    private static final Duration GRANT_CHECK = Duration.ofSeconds(5);

    /**
     * A node lags if {@link #checkedNanos} is older than this. The value must exceed the poll
     * interval, and stay below the five seconds that docs/reliability.md guarantees.
     */
    private static final Duration LAG_MAX = Duration.ofSeconds(4);

    private static final Duration START_MAX = Duration.ofMinutes(2);
    private static final Duration CLOSE_MAX = Duration.ofSeconds(1);

    private final NodeRuntime runtime;
    private final Dependencies dependencies;

    /** Moves to the next database address after each failure. */
    private final Connector connector;

    /** The connector of the other threads, which follows each address that accepts a write. */
    private final Connector writable;

    private final DatabaseStatus status;
    private final FindingWatch findingWatch;
    private final SubmissionQueue queue;
    private final ReloadGuard guard;
    private final ClusterStoreCheck storeCheck;
    private final TableCheck tables;
    private final NewConnectionCheck newConnections;
    private final LivenessCheck liveness;
    private final ChangeApplier applier;
    private final GroupWriter writer;
    private final StorageSettings settings;
    private final RepeatingTimer watchTimer = new RepeatingTimer();
    private final Semaphore signal = new Semaphore(0);
    private final PendingBarriers barriers = new PendingBarriers();
    private final CompletableFuture<Void> opened = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile Optional<ChangeHints> hints = Optional.empty();
    private final AtomicLong hintsReceived = new AtomicLong();

    /** The number of change notifications from other nodes that this node has already handled. */
    private volatile long hintsFollowed;

    /** The last time at which this node had all changes, or found that the database is down. */
    private volatile long checkedNanos;

    private final List<IntConsumer> connectionListeners = new CopyOnWriteArrayList<>();

    /** Whether a write has succeeded on the current connection. */
    private boolean hasWritten;

    /**
     * Whether the database server accepted a write on the current connection, and has become
     * read-only since then. This happens in a failover.
     */
    private boolean isDemoted;

    /** The time at which the current connection was opened. */
    private long openedNanos;

    private volatile boolean closed;

    DatabaseWorker(
            NodeRuntime runtime,
            StorageSettings settings,
            Dependencies dependencies,
            Connector writable,
            ChangeLog changes,
            ReloadGuard guard,
            ChangeApplier applier) {
        this.runtime = runtime;
        this.dependencies = dependencies;
        this.writable = writable;
        this.guard = guard;
        this.applier = applier;
        this.connector = new Connector(settings.databases());
        this.status = new DatabaseStatus(runtime);
        this.queue = new SubmissionQueue(settings.waitingMax(), settings.waitingBytesMax());
        this.storeCheck = new ClusterStoreCheck(runtime, dependencies.cluster(), guard);
        this.tables = new TableCheck(applier, guard, settings.isOpenByDefault());
        this.newConnections =
                new NewConnectionCheck(runtime, connector, () -> status.refusal().isEmpty());
        this.liveness = new LivenessCheck(runtime.tasks(), connector, status);
        this.writer = new GroupWriter(applier, changes, status);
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
        watchTimer.startNow(runtime, WATCH, this::watch);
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

    DatabaseStatus status() {
        return status;
    }

    /** Adds a listener that gets the index of the address after each new connection. */
    void onConnect(IntConsumer listener) {
        connectionListeners.add(listener);
    }

    void exchange(ChangeHints with) {
        with.onReceive(
                () -> {
                    hintsReceived.incrementAndGet();
                    signal.release();
                });
        hints = Optional.of(with);
    }

    CompletableFuture<ConfigOutcome> submit(ConfigCommand command) {
        CompletableFuture<ConfigOutcome> reply = new CompletableFuture<>();
        Submission one = new Submission(command, UUID.randomUUID(), reply, runtime.nanos(), false);
        Optional<Fault> refusal = closed ? Optional.of(STOPPING) : status.refusal();
        if (refusal.isPresent()) {
            one.refuse(refusal.get());
        } else {
            queue.add(one);
            signal.release();
        }
        return reply;
    }

    CompletionStage<Void> barrier() {
        if (closed) {
            return CompletableFuture.failedStage(new FaultException(STOPPING));
        }
        CompletionStage<Void> reply = barriers.add();
        signal.release();
        return reply;
    }

    /** Writes the queued commands if that is quick, and refuses the rest. */
    void close() {
        closed = true;
        watchTimer.close();
        findingWatch.close();
        newConnections.close();
        signal.release();
        StageFailures.awaitQuietly(ended, CLOSE_MAX);
        refuse(STOPPING);
        writer.refuseUnsent(STOPPING);
        writer.giveUp(Duration.ZERO, runtime.nanos());
    }

    /** Refuses all queued commands, and fails all callers that wait in {@link #barrier}. */
    private void refuse(Fault why) {
        queue.refuse(why);
        barriers.fail(why);
    }

    /**
     * Fails the waiting callers if the database is unavailable or too slow. Runs on a timer,
     * because the writer thread may be blocked in a query.
     */
    private void watch() {
        liveness.startIfNeeded();
        status.refusal().ifPresent(this::refuse);
        queue.expire(settings.writeTimeout(), runtime.nanos());
        writer.giveUp(sentMax(), runtime.nanos());
    }

    /** Returns how long a caller may wait for the outcome of a change that was already sent. */
    private Duration sentMax() {
        if (status.hasFailed()) {
            return SILENT_MAX;
        }
        return status.silence().compareTo(SILENT_MAX) < 0 ? settings.writeTimeout() : Duration.ZERO;
    }

    private void run() {
        Map<String, Exception> reasons = new TreeMap<>(); // The last failure of each address.
        int failures = 0; // The number of failures in a row.
        int quickFailures = 0; // The number of attempts in a row that failed quickly.
        applier.readCopy(dependencies.copy());
        while (!closed && !dependencies.cluster().canDecide()) {
            pause(WATCH);
        }
        while (!closed) {
            long began = runtime.nanos();
            status.begins();
            try (Session session = connector.open(status::asks)) {
                open(session);
                reasons.clear();
                failures = 0;
                repeatInterrupted(session);
                while (!closed && !isDemoted && !newConnections.hasSwitched() && !awaitsGrant()) {
                    cycle(session);
                }
                if (!closed) {
                    // Reconnect to find the new master, or to get new privileges.
                    continue;
                }
                // The node is stopping. Write the commands that are still in the queue.
                write(session, queue.take());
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
            }
            connector.next();
            failures++;
            // If every address fails quickly, the database is usually down for all nodes, so this
            // node misses no changes. A timeout may instead be a fault of this node's network.
            quickFailures = isRecent(began, DatabaseStatus.SILENCE) ? quickFailures + 1 : 0;
            checkedNanos = quickFailures >= connector.size() ? began : checkedNanos;
            if (failures < connector.size() && !closed) {
                continue; // The next address may be the new master.
            }
            // Skip the error handling after a normal shutdown, in which no connection failed.
            if (!reasons.isEmpty()) {
                Fault fault = away(reasons);
                refuse(fault);
                // Every address has failed, and one has failed twice. Treat the database as down,
                // and refuse the commands that have not been sent yet.
                if (failures > connector.size()) {
                    writer.refuseUnsent(fault);
                }
            }
            status.rests();
            opened.complete(null);
            pause(closed ? Duration.ZERO : RETRY);
        }
        ended.complete(null);
    }

    private Fault away(Map<String, Exception> reasons) {
        List<Phrase> clauses = new ArrayList<>();
        reasons.forEach((place, failure) -> clauses.add(takesNoWrites(place, failure)));
        Phrase all = Phrase.clauses(clauses);
        for (Exception reason : reasons.values()) {
            if (reason instanceof ReloadRefusedException refused) {
                return status.holds(all, refused.remedy());
            }
        }
        return status.fails(SqlErrors.findingOf(SqlErrors.mostUseful(reasons.values())), all);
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
        hasWritten = false;
        isDemoted = false;
        openedNanos = runtime.nanos();
        newConnections.connected(session);
        TableColumns columns = TableColumns.read(session);
        if (columns.lack().isEmpty()) {
            storeCheck.require(session, columns, applier::served);
        }
        tables.require(session, columns, connector.place());
        OwnTables.create(session, columns);
        ChangeLog.endHangingWriter(session);
        session.commit();
        if ((connector.hasOthers() && applier.isCurrent()) || isBehind(session)) {
            // Makes sure that this server accepts writes before loading from it. A read-only
            // replica may lag behind, and its old data must not replace the configurations in
            // memory.
            ChangeLog.probe(session);
            session.rollback();
        }
        applier.open(session, columns);
        // Apply the changes that were made while the tables were loading, so that this node does
        // not answer "not found" for a new configuration.
        long began = runtime.nanos();
        applier.follow(session);
        checkedNanos = began;
        if (connector.hasOthers()) {
            ChangeLog.probe(session);
            session.rollback();
        }
        writer.open(session);
        // Reset the measured response times. Loading the tables can take long, and must not make
        // the database count as too slow for writes.
        status.begins();
        write(session, List.of());
        connectionListeners.forEach(listener -> listener.accept(connector.index()));
        opened.complete(null);
    }

    /**
     * Writes the commands again that the previous connection did not commit. They bypass the queue,
     * because {@link #watch} refuses all queued commands until it sees that the database is back.
     */
    private void repeatInterrupted(Session session) throws SQLException {
        status.refusal().ifPresent(writer::refuse);
        List<Submission> interrupted = writer.takeBack();
        if (!interrupted.isEmpty()) {
            write(session, interrupted);
        }
    }

    /** Returns whether the database is missing changes that this node already serves. */
    private boolean isBehind(Session session) throws SQLException {
        return ChangeLog.end(session).revision() < applier.served().counters().revision();
    }

    /**
     * Returns whether to reconnect because the account lacks a privilege. MySQL gives a new
     * privilege on a database only to new connections.
     */
    private boolean awaitsGrant() {
        return status.finding().filter(one -> one.kind() == FindingKind.DATABASE_DENIED).isPresent()
                && !isRecent(openedNanos, GRANT_CHECK);
    }

    private void cycle(Session session) throws SQLException {
        // Discards the wake-up signals for work that is already done. They would only cause
        // needless queries.
        signal.drainPermits();
        if (queue.isEmpty() && barriers.isEmpty() && !isHinted() && !closed) {
            pause(settings.poll());
        }
        long hinted = hintsReceived.get();
        long began = runtime.nanos();
        status.begins();
        storeCheck.repeatIfDue(session, applier.position());
        barriers.begin();
        List<Submission> group = queue.take();
        if (group.stream().allMatch(one -> SubmissionQueue.isLocal(one.command()))) {
            applier.follow(session);
        }
        write(session, group);
        if (isDemoted) {
            // This server is no longer the master. Callers of barrier() keep waiting until the node
            // has read the changes from the new master.
            return;
        }
        status.rests();
        hintsFollowed = hinted;
        checkedNanos = began;
        barriers.complete(applier.settled());
    }

    /**
     * Returns why this node may lack configurations that other nodes have written. A cluster member
     * that lags cannot rely on hints, because the same network fault may delay them.
     */
    Optional<Fault> incompleteReason() {
        boolean isClusterMember = hints.isPresent();
        if (isClusterMember && !isRecent(checkedNanos, LAG_MAX)) {
            return Optional.of(status.refusal().orElse(DatabaseStatus.LAGGING));
        }
        return applier.isCurrent() && !isHinted() ? Optional.empty() : status.refusal();
    }

    private boolean isRecent(long nanos, Duration limit) {
        return runtime.nanos() - nanos < limit.toNanos();
    }

    /** Returns whether another node has announced a change that this node has not read yet. */
    private boolean isHinted() {
        return hintsReceived.get() > hintsFollowed;
    }

    /**
     * Writes a group of commands. An empty group only tests whether the database accepts writes,
     * and the test is skipped after a recent write.
     */
    private void write(Session session, List<Submission> group) throws SQLException {
        try {
            if (!group.isEmpty()) {
                writer.write(session, group);
                hints.ifPresent(ChangeHints::send);
            } else if (status.isStale()) {
                ChangeLog.repeatWhileLocked(session, () -> ChangeLog.probe(session));
                session.rollback();
                if (guard.knownId() == DatabaseIdentity.NONE) {
                    DatabaseIdentity.assign(session);
                    applier.follow(session);
                }
                if (status.hasFailed()) {
                    // The probe inserts no row, so it succeeds without these privileges.
                    Sequences.requirePrivileges(session);
                }
            } else {
                return;
            }
            hasWritten = true;
            writable.follow(connector);
            status.works(connector.place());
        } catch (SQLException e) {
            if (SqlErrors.isOfConnection(e) || e instanceof ReloadRefusedException) {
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
            queue.refuse(fault);
        }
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
