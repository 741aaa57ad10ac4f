package dev.pharos.server.storage.recovery;

import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.store.ClusterStore;
import dev.pharos.server.spi.store.Decryption;
import dev.pharos.server.spi.store.SafeguardStore;
import dev.pharos.server.storage.DatabaseRecovery;
import dev.pharos.server.storage.DatabaseStore;
import dev.pharos.server.storage.RestorePolicy;
import dev.pharos.server.storage.changelog.ChangeLog;
import dev.pharos.server.storage.changelog.DatabaseIdentity;
import dev.pharos.server.storage.changelog.OwnTables;
import dev.pharos.server.storage.connection.Connector;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.dialect.SessionOption;
import dev.pharos.server.storage.dialect.SqlErrors;
import dev.pharos.server.storage.primary.ServerChoice;
import dev.pharos.server.storage.primary.ServerChoice.Decision;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes configurations back into a database, from this node's memory or from a backup. Each method
 * writes either everything or nothing. Thread-safe. The methods block the caller.
 */
public record TableRecovery(
        Connector connector,
        ServerChoice choice,
        ClusterStore cluster,
        Supplier<ConfigState.Snapshot> served,
        Supplier<Decryption> decryption,
        ReloadGuard guard,
        DatabaseStore log,
        SafeguardStore safeguards)
        implements DatabaseRecovery {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");
    private static final Duration FOLLOWED_WITHIN = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofMillis(50);
    private static final WrittenBack NOTHING = new WrittenBack(0, List.of());

    /** Makes changes within a transaction. */
    private interface Rewrite {
        WrittenBack write(TableRewriter rewriter) throws SQLException;
    }

    @Override
    public Optional<Fault> refusal() {
        return log.refusal();
    }

    @Override
    public WrittenBack writeBack() {
        WrittenBack result = decide(this::writeServed);
        LOG.warn(
                "an operator has written this node's copy of the configurations into the database:"
                        + " changes={}",
                result.changes());
        for (Phrase one : result.unexplained()) {
            LOG.warn("only the database had {}; check whether a user had removed it", one);
        }
        return result;
    }

    private WrittenBack writeServed(TableRewriter rewriter) throws SQLException {
        StateDifference difference = rewriter.compare(served.get(), false, decryption.get());
        int count = rewriter.write(difference, _ -> Optional.empty());
        // Records the gap here. A reload would miss it, because new rows can look like lost rows.
        if (!difference.wanted().history().isEmpty() && !difference.hasLastChange()) {
            rewriter.recordGap(difference.commonRows());
        }
        return new WrittenBack(count, difference.unexplained(rewriter.recordsGrays()));
    }

    @Override
    public void acceptLoss() {
        decide(_ -> NOTHING);
        LOG.warn("an operator has accepted the loss of configurations in the database");
    }

    private synchronized WrittenBack decide(Rewrite rewrite) {
        if (!guard.awaitsOperator() && !choice.awaitsOperator()) {
            Phrase inSync =
                    new Phrase(
                            "this node is in sync with the database, so there is nothing to"
                                    + " decide");
            Phrase tooEarly =
                    new Phrase(
                            "nothing was written, because no decision is needed yet. "
                                    + "`pharos doctor` tells you when to run this command");
            Phrase reason =
                    log.refusal()
                            .map(fault -> Phrase.clauses(List.of(fault.phrase(), tooEarly)))
                            .orElse(inSync);
            throw FaultException.failedPrecondition(
                    new Phrase("database"), new Phrase("recovery"), reason);
        }
        try (Decision decision = openWritable()) {
            Session session = decision.session();
            TableColumns columns = TableColumns.read(session);
            columns.requireComplete();
            OwnTables.create(session, columns);
            ChangeLog.repair(session);
            session.commit();
            TableRewriter rewriter = new TableRewriter(session);
            if (!guard.awaitsOperator() && decision.hasAllChanges()) {
                // Nothing is lost, so the database keeps its id and its own changes.
                rewriter.commitFailover(decision.primary());
                awaitFollowed();
                return NOTHING;
            }
            WrittenBack result = rewrite.write(rewriter);
            rewriter.commit(
                    guard.knownId(), served.get().counters().revision(), decision.primary());
            awaitFollowed();
            return result;
        } catch (SQLException e) {
            throw connector.unavailable(
                    e,
                    new Phrase(
                            "this node still serves its local copy; fix the error, and repeat the"
                                    + " command"));
        } catch (IOException e) {
            throw FaultException.unavailable(
                    Phrase.messageOf(e), new Phrase("fix this error, then repeat the command"));
        }
    }

    @Override
    public synchronized void restore(
            ConfigState.Snapshot backup,
            LongFunction<Optional<HistoryRow.Body>> bodies,
            RestorePolicy policy,
            Phrase remedy)
            throws IOException {
        try (Decision decision = openWritable()) {
            Session session = decision.session();
            ChangeLog.rememberTakeOver(session);
            TableRewriter rewriter = new TableRewriter(session);
            StateDifference difference = rewriter.compare(backup, true, decryption.get());
            boolean isEmpty =
                    difference.present().views().isEmpty()
                            && difference.present().namespaces().isEmpty();
            int differing = difference.ofConfigs().size() + difference.ofNamespaces().size();
            List<HistoryRow> known = (isEmpty ? backup : difference.present()).history();
            if (differing == 0 && !isEmpty) {
                // The database may come from a dump that is as old as the backup.
                if (decision.primary().isEmpty()) {
                    rewriter.recordGap(known);
                    rewriter.commitHistory();
                }
                return;
            }
            if (policy == RestorePolicy.STOP && !isEmpty) {
                throw new PhrasedException(
                        new Phrase(
                                        "the data folder was restored from a backup, and the"
                                                + " database {place} differs from the backup in"
                                                + " {count} configurations or namespaces (expected:"
                                                + " {remedy})")
                                .with("place", connector.place())
                                .with("count", differing)
                                .with("remedy", remedy));
            }
            int count = rewriter.write(difference, bodies);
            rewriter.recordGap(known);
            rewriter.commit(DatabaseIdentity.read(session).id(), 0, decision.primary());
            LOG.warn(
                    "the backup was restored into the database; the versions that it overwrote are"
                            + " in the configuration history: changes={}",
                    count);
            awaitFollowed();
        } catch (SQLException e) {
            throw new PhrasedException(
                    new Phrase(
                                    "the restored backup must be written into the database before"
                                            + " the node can start, but {place} reports an error:"
                                            + " {reason}")
                            .with("place", connector.place())
                            .with("reason", SqlErrors.phrase(e)),
                    e);
        }
    }

    @Override
    public synchronized boolean keep() {
        try (Decision decision = openWritable()) {
            if (decision.primary().isPresent()) {
                return false; // Keeping the data is no reason to fail over.
            }
            // Mark the import from data folders as done. Otherwise a node that joins later would
            // import the backup's configurations into the database.
            ChangeLog.rememberTakeOver(decision.session());
            return true;
        } catch (SQLException _) {
            // DatabaseWorker already reports why the database is unavailable.
            return false;
        }
    }

    private Decision openWritable() throws SQLException {
        // While the first choice of a server is held, no member can report its database.
        if (!cluster.isWaiting() || !choice.awaitsOperator()) {
            Connector.requireClusterStore(cluster);
        }
        Decision decision = choice.openForOperator();
        decision.session().closeOnFailure(TableRecovery::prepare);
        return decision;
    }

    private static Session prepare(Session session) throws SQLException {
        session.requireWritable();
        // The session is idle while this node compares all configurations. Keep the database from
        // closing it during that time.
        session.set(SessionOption.ALLOW_IDLING);
        return session;
    }

    /**
     * Waits until this node serves the committed changes, so that the caller can read them
     * immediately.
     */
    private void awaitFollowed() {
        for (long waited = 0; waited < FOLLOWED_WITHIN.toNanos(); waited += POLL.toNanos()) {
            if (log.refusal().isEmpty()
                    && log.barrier()
                            .handle((_, failure) -> failure == null)
                            .toCompletableFuture()
                            .join()) {
                return;
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }
}
