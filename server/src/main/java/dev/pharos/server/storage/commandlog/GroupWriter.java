package dev.pharos.server.storage.commandlog;

import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigCommand.ChangeSet;
import dev.pharos.core.config.ConfigCommand.Publish;
import dev.pharos.core.config.ConfigCommand.PurgeHistory;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.server.storage.changelog.ChangeLog;
import dev.pharos.server.storage.changelog.WrittenChange;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.mysql.MysqlErrors;
import dev.pharos.server.storage.tables.FormalTable;
import dev.pharos.server.storage.tables.Tables;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Writes groups of commands, each group in one transaction.
 *
 * <p>Thread: the log's, except where noted.
 */
final class GroupWriter {
    private static final int ATTEMPTS_MAX = 5;

    private static final Fault CONNECTION_LOST =
            new Fault.Unavailable(
                    "the connection to the database broke twice before the commit",
                    "see the log of the database, and try again");

    private final ChangeApplier applier;
    private final ChangeLog changes;
    private final DatabaseStatus status;

    /** Commands taken from the queue whose outcome is not known yet. */
    private volatile List<Submission> taken = List.of();

    /** Whether some of them may have reached the database. */
    private boolean isSent;

    /** Row of the change log, valid once the transaction is committed. */
    private record Logged(UUID operation, ConfigCommand command, WrittenChange written) {}

    /** Result of a submission: its rows of the change log, or none and the outcome. */
    private record Result(Submission submission, List<Logged> rows, ConfigOutcome outcome) {}

    GroupWriter(ChangeApplier applier, ChangeLog changes, DatabaseStatus status) {
        this.applier = applier;
        this.changes = changes;
        this.status = status;
    }

    /**
     * Continues on a new connection. Commands that were sent on the broken one are looked up: the
     * lock waits until its transaction has ended. Returns the commands that were not committed.
     */
    List<Submission> open(Session session) throws SQLException {
        List<Submission> lost = new ArrayList<>();
        if (!taken.isEmpty()) {
            applier.catchUp(session, changes.lock(session).revision());
            for (Submission one : taken) {
                Optional<Long> revision = changes.find(session, one.operation());
                if (revision.isPresent()) {
                    one.reply().complete(new ConfigOutcome.Done(revision.get()));
                } else if (one.hasFailed()) { // it may be what breaks the connections
                    one.refuse(CONNECTION_LOST);
                } else {
                    lost.add(one.failed());
                }
            }
            session.rollback();
            taken = List.of();
        }
        return lost;
    }

    /**
     * Answers callers that have waited this long: the outcome is unknown, or nothing was done.
     * Thread: any.
     */
    synchronized void giveUp(Duration waited, long nowNanos) {
        for (Submission one : taken) {
            long nanos = nowNanos - one.sinceNanos();
            if (nanos >= waited.toNanos()) {
                one.refuse(
                        isSent
                                ? new Fault.OutcomeUnknown(Duration.ofNanos(nanos))
                                : DatabaseStatus.silent(Duration.ofNanos(nanos)));
            }
        }
    }

    /** Returns the commands of a transaction that was rolled back, to write them elsewhere. */
    List<Submission> takeBack() {
        List<Submission> all = taken.stream().filter(one -> !one.reply().isDone()).toList();
        taken = List.of();
        return all;
    }

    /** Refuses the commands of a transaction that was rolled back. */
    void refuse(Fault fault) {
        taken.forEach(one -> one.refuse(fault));
        taken = List.of();
    }

    /** Refuses commands that have not been sent. */
    synchronized void refuseUnsent(Fault fault) {
        if (!isSent) {
            refuse(fault);
        }
    }

    private synchronized void take(List<Submission> group) {
        taken = group;
        isSent = false;
    }

    /** Marks commands as sent, unless one of their callers was refused meanwhile. */
    private synchronized boolean mayBeSent(List<Submission> group) {
        boolean areAwaited = group.stream().noneMatch(one -> one.reply().isDone());
        isSent |= areAwaited;
        return areAwaited;
    }

    /**
     * Writes commands and applies them. Fails: if the database refuses all writes, or the
     * connection is lost; then their outcome is open until {@link #open} or {@link #refuse}.
     */
    void write(Session session, List<Submission> group) throws SQLException {
        take(group);
        writeAll(
                session,
                group.stream().filter(one -> !SubmissionQueue.isLocal(one.command())).toList());
        group.stream()
                .filter(one -> SubmissionQueue.isLocal(one.command()))
                .forEach(applier::applyLocally);
        taken = List.of();
    }

    /** Writes a group. If a row is refused, each half is written alone, until only that fails. */
    private void writeAll(Session session, List<Submission> group) throws SQLException {
        if (group.isEmpty()) {
            return;
        }
        for (int attempt = 1; ; attempt++) {
            try {
                transact(session, group);
                return;
            } catch (SQLException e) {
                boolean isOfRow = MysqlErrors.isOfRow(e);
                if (!isOfRow && (!MysqlErrors.isConflict(e) || attempt == ATTEMPTS_MAX)) {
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

    private static Fault ofRow(Submission one, SQLException e) {
        return new Fault.FailedPrecondition(
                "change",
                one.command() instanceof ChangeSet set
                        ? "of " + ConfigKey.brief(set.keys())
                        : one.targets().stream().findFirst().map(Object::toString).orElse(""),
                "the database refuses it: " + MysqlErrors.message(e));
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
        Tables.Transaction transaction = applier.tables().begin(session, changes, keys);
        ChangeLog.Head head = transaction.head();
        applier.catchUp(session, head.revision());
        if (!keys.isEmpty() && transaction.rows().isEmpty()) {
            requireFilled(session);
        }
        status.rests(); // the time that this node takes now is no silence of the database
        long revision = head.revision();
        List<Result> results = new ArrayList<>();
        for (Submission one : group) {
            Result result = write(transaction, one, revision + 1);
            revision += result.rows().size();
            results.add(result);
        }
        status.asks();
        if (!mayBeSent(group)) {
            session.rollback();
            writeAll(session, group.stream().filter(one -> !one.reply().isDone()).toList());
            return;
        }
        if (revision > head.revision()) {
            changes.advance(transaction.batch(), revision);
            transaction.batch().commit(session);
        } else {
            session.rollback();
        }
        applier.apply(results.stream().flatMap(GroupWriter::committed).toList());
        // A caller that is refused then finds at this node what he was refused for.
        var _ =
                applier.settled()
                        .whenComplete(
                                (_, _) ->
                                        results.stream()
                                                .filter(result -> result.rows().isEmpty())
                                                .forEach(GroupWriter::answer));
    }

    /** A row that is added between the creation of a table and its filling makes a dump fail. */
    private void requireFilled(Session session) throws SQLException {
        if (Tables.isEmpty(session, FormalTable.NAME)
                && applier.served().views().stream().anyMatch(view -> view.formal().isPresent())) {
            throw MysqlErrors.incomplete("its table config_info has been emptied");
        }
    }

    /** The caller is answered with the last row, when all are applied. */
    private static Stream<ChangeApplier.Committed> committed(Result result) {
        Logged last = result.rows().isEmpty() ? null : result.rows().getLast();
        return result.rows().stream()
                .map(
                        row ->
                                new ChangeApplier.Committed(
                                        new ChangeLog.Change(
                                                row.operation(),
                                                row.command(),
                                                row.written().stamp()),
                                        row.equals(last)
                                                ? result.submission().reply()
                                                : new CompletableFuture<>()));
    }

    private static void answer(Result result) {
        result.submission().reply().complete(result.outcome());
    }

    /**
     * The change log gets the steps of a change set as commands of their own, each with its ids.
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
        long nowMillis = to.head().nowMillis();
        List<Logged> rows = new ArrayList<>();
        ConfigOutcome outcome = new ConfigOutcome.Done(revision - 1);
        for (ConfigCommand command : commands) {
            WrittenChange written =
                    applier.tables().write(to, command.at(nowMillis), revision + rows.size());
            outcome = written.outcome();
            if (!written.isRefused()) {
                UUID operation = rows.isEmpty() ? one.operation() : UUID.randomUUID();
                Logged row = new Logged(operation, committedForm(command, nowMillis), written);
                changes.append(to.batch(), operation, row.command(), written);
                rows.add(row);
            }
        }
        return new Result(one, rows, outcome);
    }

    /**
     * Returns the command as all nodes apply it. The database has checked an expected md5, and the
     * age of history is counted by its clock.
     */
    private static ConfigCommand committedForm(ConfigCommand command, long nowMillis) {
        return switch (command) {
            case PurgeHistory(long before, int keepMax, long at) ->
                    new PurgeHistory(nowMillis - (at - before), keepMax, at);
            case Publish publish when publish.expected().isPresent() ->
                    new Publish(
                            publish.key(),
                            publish.content(),
                            publish.metadata(),
                            publish.gray(),
                            Optional.empty(),
                            publish.author(),
                            publish.atMillis());
            default -> command;
        };
    }
}
