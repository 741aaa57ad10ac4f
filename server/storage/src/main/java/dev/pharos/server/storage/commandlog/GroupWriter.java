package dev.pharos.server.storage.commandlog;

import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigCommand.ChangeSet;
import dev.pharos.core.config.ConfigCommand.Publish;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.log.WaitRule;
import dev.pharos.server.storage.changelog.ChangeLog;
import dev.pharos.server.storage.changelog.WrittenChange;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.dialect.SqlErrors;
import dev.pharos.server.storage.tables.FormalTable;
import dev.pharos.server.storage.tables.Tables;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * Writes groups of commands, each group in one transaction.
 *
 * <p>The methods must be called on the thread of {@link DatabaseWorker}, unless they are marked as
 * thread-safe.
 */
final class GroupWriter {
    private static final int ATTEMPTS_MAX = 5;

    private static final Fault CONNECTION_LOST =
            new Fault.Unavailable(
                    new Phrase("the connection to the database broke twice before the commit"),
                    new Phrase("see the log of the database, and try again"));

    /** The shortest pause before a command tries a locked row again. */
    private static final Duration ROW_PAUSE = Duration.ofMillis(100);

    private final NodeRuntime runtime;
    private final SubmissionQueue queue;
    private final ChangeApplier applier;
    private final ChangeLog changes;
    private final DatabaseStatus status;
    private final LockWait whileLocked;

    /** The commands that were taken from the queue and whose outcome is not known yet. */
    private volatile List<Submission> taken = List.of();

    /** Whether any of the commands in {@link #taken} may have reached the database. */
    private boolean isSent;

    /** A row of the change log. It becomes valid when the transaction is committed. */
    private record Logged(UUID operation, ConfigCommand command, WrittenChange written) {}

    /**
     * The result of writing one submitted command.
     *
     * @param rows the rows for the change log, or an empty list if nothing was written
     * @param outcome the answer for the caller if nothing was written
     */
    private record Result(Submission submission, List<Logged> rows, ConfigOutcome outcome) {
        /**
         * Returns the committed change of a row. Only the last change carries the caller's reply
         * future, so the caller is answered after all changes are applied.
         */
        ChangeApplier.Committed committed(Logged row) {
            var change =
                    new ChangeLog.Change(row.operation(), row.command(), row.written().stamp());
            return new ChangeApplier.Committed(
                    change,
                    row.equals(rows.getLast()) ? submission.reply() : new CompletableFuture<>());
        }

        void answer() {
            submission.reply().complete(outcome);
        }
    }

    /** The work that runs between two attempts to get the lock of the change log. */
    interface LockWait {
        void run(Session session) throws SQLException;
    }

    GroupWriter(
            NodeRuntime runtime,
            SubmissionQueue queue,
            ChangeApplier applier,
            ChangeLog changes,
            DatabaseStatus status,
            LockWait whileLocked) {
        this.runtime = runtime;
        this.queue = queue;
        this.whileLocked = whileLocked;
        this.applier = applier;
        this.changes = changes;
        this.status = status;
    }

    /**
     * Finds out which commands were committed before the database connection broke. Call this after
     * a reconnect.
     *
     * <p>The old transaction may still be running in the database. This method waits until it has
     * ended, by locking the change log.
     *
     * <p>The commands that were not committed stay pending. {@link #takeBack} returns them.
     */
    void open(Session session) throws SQLException {
        List<Submission> lost = new ArrayList<>();
        if (!taken.isEmpty()) {
            applier.catchUp(session, ChangeLog.lock(session).revision());
            for (Submission one : taken) {
                Optional<Long> revision = ChangeLog.find(session, one.operation());
                if (revision.isPresent()) {
                    one.reply().complete(new ConfigOutcome.Done(revision.get()));
                } else if (one.hasFailed()) {
                    // This is the second time that the connection broke while this command was
                    // being written. Do not retry, because the command itself may be the cause.
                    one.refuse(CONNECTION_LOST);
                } else {
                    lost.add(one.failed());
                }
            }
            session.rollback();
            take(lost);
        }
    }

    /**
     * Fails the callers for which {@code refusal} returns a fault. If their commands were already
     * sent to the database, the error is {@code OutcomeUnknown}. Thread-safe.
     */
    synchronized void expire(Function<WaitRule.Wait, Optional<Fault>> refusal) {
        for (Submission one : taken) {
            refusal.apply(one.waiting())
                    .map(fault -> isSent ? status.unknownOutcome(one.waiting()) : fault)
                    .ifPresent(one::refuse);
        }
    }

    /**
     * Removes and returns the unanswered commands after a rollback, so that they can be written
     * again.
     */
    synchronized List<Submission> takeBack() {
        List<Submission> all = taken.stream().filter(one -> !one.reply().isDone()).toList();
        taken = List.of();
        return all;
    }

    /** Refuses the commands of a transaction that was rolled back. */
    void refuse(Fault fault) {
        taken.forEach(one -> one.refuse(fault));
        taken = List.of();
    }

    private synchronized void take(List<Submission> group) {
        taken = group;
        isSent = false;
    }

    /**
     * Returns false if a command of the group has already been answered with an error. Otherwise
     * records that the group is being sent to the database, and returns true.
     */
    private synchronized boolean mayBeSent(List<Submission> group) {
        boolean areAwaited = group.stream().noneMatch(one -> one.reply().isDone());
        isSent |= areAwaited;
        return areAwaited;
    }

    /**
     * Writes commands and applies them. Fails if the database refuses all writes or if the
     * connection is lost. After such a failure, the commands stay pending until {@link #open} or
     * {@link #refuse} is called.
     */
    void write(Session session, List<Submission> group) throws SQLException {
        take(group);
        List<Submission> stored =
                group.stream().filter(one -> !SubmissionQueue.isLocal(one.command())).toList();
        if (stored.isEmpty()) {
            // Every write also serves as a barrier.
            applier.follow(session);
        }
        writeAll(session, stored);
        group.stream()
                .filter(one -> SubmissionQueue.isLocal(one.command()))
                .forEach(applier::applyLocally);
        taken = List.of();
    }

    /**
     * Writes a group of commands. If the database rejects a row, the group is split in half
     * repeatedly, until only the command with that row fails.
     */
    private void writeAll(Session session, List<Submission> group) throws SQLException {
        if (group.isEmpty()) {
            return;
        }
        for (int attempt = 1; ; attempt++) {
            try {
                AtomicBoolean hasMetLock = new AtomicBoolean(group.getFirst().isAlone());
                ChangeLog.repeatWhileLocked(
                        session,
                        () -> {
                            if (hasMetLock.getAndSet(true)) {
                                transactUnlessRowIsLocked(session, group);
                            } else {
                                transact(session, group);
                            }
                        },
                        () -> whileLocked.run(session));
                return;
            } catch (SQLException e) {
                if (SqlErrors.DUPLICATE.match(e) && attempt == 1) {
                    session.rollback();
                    applier.tables().recheckSequences();
                    continue;
                }
                boolean isOfRow = SqlErrors.isOfRow(e);
                if (!isOfRow && (!SqlErrors.CONFLICT.match(e) || attempt == ATTEMPTS_MAX)) {
                    throw e;
                }
                session.rollback();
                if (isOfRow && group.size() == 1) {
                    Fault fault = ofRow(group.getFirst(), e);
                    group.getFirst().reply().complete(new ConfigOutcome.Refused(fault));
                    return;
                }
                if (isOfRow) {
                    int half = group.size() / 2;
                    writeAll(session, group.subList(0, half));
                    writeAll(session, group.subList(half, group.size()));
                    return;
                }
            }
        }
    }

    /**
     * Takes the locks that all commands need before the locks of single rows, to tell the two kinds
     * apart. A locked row sends the commands back to the queue. They are then written one by one,
     * so that only the command with that row waits.
     */
    private void transactUnlessRowIsLocked(Session session, List<Submission> group)
            throws SQLException {
        Tables.awaitSharedLocks(session);
        status.rests();
        long sinceNanos = runtime.nanos();
        try {
            transact(session, group);
        } catch (SQLException e) {
            if (!SqlErrors.LOCK_TIMEOUT.match(e)) {
                throw e;
            }
            session.rollback();
            status.begins();
            // Pauses for at least as long as the attempt has blocked the other writers.
            long nextNanos = runtime.nanos() + (runtime.nanos() - sinceNanos) + ROW_PAUSE.toNanos();
            putBack(group, group.size() == 1 ? OptionalLong.of(nextNanos) : OptionalLong.empty());
            applier.follow(session); // Every write also serves as a barrier.
        }
    }

    private synchronized void putBack(List<Submission> group, OptionalLong retryNanos) {
        taken = taken.stream().filter(one -> !group.contains(one)).toList();
        queue.putBack(group.stream().map(one -> one.alone(retryNanos)).toList());
    }

    private static Fault ofRow(Submission one, SQLException e) {
        return new Fault.FailedPrecondition(
                Phrase.inContext("stored change", "change"),
                one.command() instanceof ChangeSet set
                        ? new Phrase("of {keys}").with("keys", ConfigKey.briefPhrase(set.keys()))
                        : one.targets().stream().findFirst().map(Object::toString).orElse(""),
                new Phrase("the database refuses it: {message}")
                        .with("message", SqlErrors.phrase(e)));
    }

    private void transact(Session session, List<Submission> group) throws SQLException {
        Set<ConfigKey> keys = new HashSet<>();
        for (Submission one : group) {
            for (Object target : one.targets()) {
                if (target instanceof ConfigKey key) {
                    keys.add(key);
                }
            }
        }
        Tables.Transaction transaction = begin(session, keys);
        if (!applier.isLevelWith(transaction, keys)) {
            transaction = begin(session, keys);
            applier.catchUp(session, transaction.head().revision());
        }
        ChangeLog.Head head = transaction.head();
        // This node has the lock now.
        status.rests();
        long revision = head.revision();
        List<Result> results = new ArrayList<>();
        for (Submission one : group) {
            Result result = write(transaction, one, revision + 1);
            revision += result.rows().size();
            results.add(result);
        }
        if (!mayBeSent(group)) {
            session.rollback();
            writeAll(session, group.stream().filter(one -> !one.reply().isDone()).toList());
            return;
        }
        if (revision > head.revision()) {
            ChangeLog.advance(transaction.batch(), revision);
            transaction.batch().commit(session);
        } else {
            session.rollback();
        }
        applier.apply(
                results.stream().flatMap(one -> one.rows().stream().map(one::committed)).toList());
        // Answer the commands that wrote nothing, such as refused commands. First wait until this
        // node has applied all changes so far. A caller that gets a conflict error can then read
        // the conflicting change from this node.
        List<Result> unwritten = results.stream().filter(one -> one.rows().isEmpty()).toList();
        var _ = applier.settled().whenComplete((_, _) -> unwritten.forEach(Result::answer));
    }

    private Tables.Transaction begin(Session session, Set<ConfigKey> keys) throws SQLException {
        Tables.Transaction transaction = applier.tables().beginImpatiently(session, keys);
        if (!keys.isEmpty() && transaction.rows().isEmpty()) {
            applier.catchUp(session, transaction.head().revision());
            requireFilled(session);
        }
        return transaction;
    }

    /**
     * Fails if the table {@code config_info} is empty while this node still has configurations in
     * memory. Somebody is probably restoring a SQL dump, and inserting a row now would make that
     * restore fail.
     */
    private void requireFilled(Session session) throws SQLException {
        if (Tables.isEmpty(session, FormalTable.NAME)
                && applier.served().views().stream().anyMatch(view -> view.formal().isPresent())) {
            throw SqlErrors.incomplete(new Phrase("its table config_info has been emptied"));
        }
    }

    /**
     * Adds the SQL statements for one submitted command to the transaction. If the command is a
     * change set, each of its steps gets its own row in the change log.
     */
    private Result write(Tables.Transaction to, Submission one, long revision) throws SQLException {
        List<? extends ConfigCommand> commands = List.of(one.command());
        if (one.command() instanceof ChangeSet set) {
            Optional<Fault> refusal = applier.tables().admit(to, set);
            if (refusal.isPresent()) {
                return new Result(one, List.of(), new ConfigOutcome.Refused(refusal.get()));
            }
            commands = set.steps();
        }
        long nowMillis = applier.changeMillis(to.head().nowMillis());
        List<Logged> rows = new ArrayList<>();
        ConfigOutcome outcome = new ConfigOutcome.Done(revision - 1);
        for (ConfigCommand command : commands) {
            WrittenChange written =
                    applier.tables().write(to, command.at(nowMillis), revision + rows.size());
            outcome = written.outcome();
            if (!written.isRefused()) {
                UUID operation = rows.isEmpty() ? one.operation() : UUID.randomUUID();
                Logged row = new Logged(operation, committedForm(command), written);
                changes.append(to.batch(), operation, row.command(), written);
                rows.add(row);
            }
        }
        return new Result(one, rows, outcome);
    }

    /**
     * Converts a command to the form that is stored in the change log.
     *
     * <p>A publish command loses its expected md5, which has already been checked.
     */
    private static ConfigCommand committedForm(ConfigCommand command) {
        return switch (command) {
            case Publish publish when publish.expected().isPresent() ->
                    publish.with(publish.content(), Optional.empty());
            case ConfigCommand.RemoveGray remove -> remove.with(Optional.empty());
            default -> command;
        };
    }
}
