package dev.pharos.server.storage.commandlog;

import dev.pharos.core.config.ConfigState;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.store.ConfigReplica;
import dev.pharos.server.storage.DatabaseStore;
import dev.pharos.server.storage.changelog.ChangeLog;
import dev.pharos.server.storage.connection.NamedLock;
import dev.pharos.server.storage.connection.ReloadRefusedException;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.dialect.SessionOption;
import dev.pharos.server.storage.tables.Nacos33Tables;
import dev.pharos.server.storage.tables.TableComparison;
import dev.pharos.server.storage.tables.UnreadableRows;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects changes that a Nacos server or an operator has made directly in the tables.
 *
 * <p>To announce such a change, the scanner leaves a gap in the revision numbers of the change log.
 * Every node that sees a gap reloads the tables and notifies its clients. The scanner never
 * modifies the changed rows.
 *
 * <p>With MySQL, a database lock ensures that only one node scans. With PostgreSQL, every node
 * scans, because the lock ends with its transaction. Every node also scans if the server refuses
 * the lock. The methods block the caller.
 */
final class ExternalChangeScanner implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /**
     * When a scan finds that rows are missing, a second scan checks again after this delay. The
     * rows may be missing only for a moment, while a dump is being loaded.
     */
    private static final Duration CONFIRMATION = Duration.ofSeconds(5);

    /**
     * After this many scans with missing rows, the tables are reloaded in any case. Normally, a
     * reload waits until two scans in a row miss exactly the same rows. That would never happen
     * while somebody keeps deleting rows.
     */
    private static final int UNCONFIRMED_MAX = 3;

    private static final Duration REPEAT = Duration.ofMinutes(1);

    /** The interval between scans that compare the full contents. */
    private static final Duration CONTENT_INTERVAL = Duration.ofMinutes(30);

    /**
     * Scans compare the length of each content only if the total size of all configurations is at
     * most this many bytes.
     */
    private static final long LENGTHS_MAX = 64 << 20;

    /**
     * The extra time for a query that reads whole tables. Such a query can run for long before it
     * returns a row. The first query of a scan gets no extra time, so it detects a hanging server.
     */
    private static final Duration READING_TIME = Duration.ofMinutes(1);

    private final NamedLock lock = new NamedLock("pharos scan");

    private final DatabaseLog log;
    private final ConfigReplica replica;
    private final Findings findings;

    private volatile Optional<Session> session = Optional.empty();
    private volatile boolean isSessionOutdated;

    /**
     * The configurations, gray releases and namespaces that this node has in memory, but that the
     * last scan did not find in the tables.
     */
    private Set<TableComparison.Item> missing = Set.of();

    private List<Findings.Finding> ofNacos33 = List.of();
    private Optional<UnreadableRows> unreadableHistory = Optional.empty();
    private int unconfirmedScans;
    private long contentNanos;
    private boolean hasComparedContent;
    private boolean isFailing;

    /** The time at which {@link #scanNow} last compared the contents. */
    private OptionalLong askedNanos = OptionalLong.empty();

    private volatile boolean closed;

    ExternalChangeScanner(DatabaseLog log, DatabaseStore.Dependencies dependencies) {
        this.log = log;
        this.replica = dependencies.replica();
        this.findings = dependencies.findings();
    }

    /** Starts the periodic scans. */
    synchronized void start() {
        log.runtime.after(
                missing.isEmpty() ? INTERVAL : CONFIRMATION,
                log.runtime.tasks(),
                () -> {
                    if (!closed) {
                        scan();
                        start();
                    }
                });
    }

    /**
     * Makes the next scan open a new connection. {@link DatabaseWorker} calls this after it has
     * reconnected. Thread-safe.
     */
    void reconnect() {
        isSessionOutdated = true;
    }

    /** Scans once, unless another node holds the scan lock. */
    synchronized void scan() {
        try {
            if (lead()) {
                scan(session.orElseThrow());
                if (isFailing) {
                    LOG.info("the scan for external changes works again");
                }
                isFailing = false;
            }
        } catch (ReloadRefusedException _) {
            // This node waits for its members, or they use another store. DatabaseWorker logs that.
            giveUp();
        } catch (SQLException | CompletionException | FaultException e) {
            if (!isFailing && !closed) {
                LOG.warn(
                        "the scan for external changes has failed, so this node may miss changes"
                                + " by SQL: {}",
                        e.toString());
            }
            isFailing = true;
            giveUp();
        } catch (RuntimeException e) { // Bad data in the tables must not stop the node.
            LOG.error("the scan for external changes has failed", e);
            giveUp();
        }
    }

    private void giveUp() {
        missing = Set.of();
        end();
    }

    /**
     * Tries to take the database lock that allows a node to scan, and returns whether this node
     * holds the lock. The node then scans for as long as it stays connected.
     */
    private boolean lead() throws SQLException {
        if (session.isPresent() && !isSessionOutdated) {
            return true;
        }
        end(); // Closes the old connection. It may lead to a former master that lacks new changes.
        isSessionOutdated = false;
        Session next = log.writable.open();
        session = Optional.of(next);
        next.set(SessionOption.ALLOW_IDLING);
        boolean isFirst = lock.tryLock(next);
        next.rollback();
        if (!isFirst) {
            end();
        }
        return isFirst;
    }

    private void scan(Session now) throws SQLException {
        TableComparison.Depth depth = depth();
        long revision = ChangeLog.end(now).revision();
        TableComparison tables = read(now, depth);
        report(tables.unreadable());
        Optional<TableComparison.Differences> found = compare(now, revision, tables);
        if (found.isEmpty()) {
            return;
        }
        TableComparison.Differences differences = found.get();
        boolean isConfirmed = differences.missing().equals(missing);
        missing = differences.missing();
        if (!isConfirmed && !missing.isEmpty() && ++unconfirmedScans <= UNCONFIRMED_MAX) {
            return;
        }
        unconfirmedScans = 0;
        if (differences.hasChanges() || !missing.isEmpty()) {
            reload(now, revision);
            missing = Set.of();
        }
        if (depth == TableComparison.Depth.CONTENT) {
            hasComparedContent = true;
            contentNanos = log.runtime.nanos();
        }
        if (depth == TableComparison.Depth.CONTENT || !ofNacos33.isEmpty()) {
            reportOfNacos33(now);
        }
        checkHistory(now, depth);
    }

    /**
     * Scans at once, and returns when the history has the changes that the scan has found. Throws
     * an {@code Unavailable} fault if that is not possible.
     */
    synchronized void scanNow() {
        // A large rollback plans many times, so it reads all contents only once a minute.
        long nanos = log.runtime.nanos();
        boolean isRepeated = askedNanos.stream().anyMatch(last -> nanos - last < REPEAT.toNanos());
        try (Session now = log.writable.open()) {
            now.set(SessionOption.ALLOW_IDLING);
            long revision = ChangeLog.end(now).revision();
            var tables = read(now, isRepeated ? depth() : TableComparison.Depth.CONTENT);
            if (compare(now, revision, tables)
                    .filter(found -> found.hasChanges() || !found.missing().isEmpty())
                    .isPresent()) {
                reload(now, revision);
            }
        } catch (SQLException e) {
            throw log.writable.unavailable(
                    e, new Phrase("fix this error, then repeat the command"));
        }
        StageFailures.await(log.barrier());
        askedNanos = isRepeated ? askedNanos : OptionalLong.of(nanos);
    }

    private static TableComparison read(Session now, TableComparison.Depth depth)
            throws SQLException {
        return now.withExtraTime(READING_TIME, _ -> new TableComparison(now, depth));
    }

    /**
     * Returns the differences, or empty if the nodes have reloaded meanwhile. Ends the transaction.
     */
    private Optional<TableComparison.Differences> compare(
            Session now, long revision, TableComparison tables) throws SQLException {
        StageFailures.await(log.barrier());
        ConfigState.Snapshot state = replica.snapshot().toCompletableFuture().join();
        Optional<Set<Object>> changedSince = changedBetween(revision, state.counters().revision());
        Optional<TableComparison.Differences> differences =
                changedSince.isEmpty()
                        ? Optional.empty()
                        : Optional.of(tables.with(state, changedSince.get()));
        now.rollback();
        return differences;
    }

    private static void reload(Session now, long revision) throws SQLException {
        LOG.info("the tables were changed from outside Pharos, so all configurations are reloaded");
        ChangeLog.skipOnce(now, revision);
    }

    private void report(List<UnreadableRows> unreadable) {
        Set<String> clean = new HashSet<>(UnreadableRows.TABLES);
        for (UnreadableRows rows : unreadable) {
            clean.remove(rows.table());
            findings.report(
                    FindingKind.ROW_UNREADABLE
                            .at(rows.table())
                            .with("row", rows.first())
                            .with("count", rows.count()));
        }
        clean.forEach(table -> findings.withdraw(FindingKind.ROW_UNREADABLE, table));
    }

    /**
     * Reports unreadable former versions. Reads the whole history only in a full scan, and after a
     * repair.
     */
    private void checkHistory(Session now, TableComparison.Depth depth) throws SQLException {
        if (depth != TableComparison.Depth.CONTENT && unreadableHistory.isEmpty()) {
            return;
        }
        if (unreadableHistory.isEmpty() || unreadableHistory.get().isFirstRepaired(now)) {
            TableColumns columns = TableColumns.read(now);
            unreadableHistory =
                    now.withExtraTime(
                            READING_TIME,
                            _ -> UnreadableRows.in(UnreadableRows.HISTORY, now, columns));
        }
        now.rollback();
        unreadableHistory.ifPresentOrElse(
                rows ->
                        findings.report(
                                FindingKind.VERSION_UNREADABLE
                                        .at(rows.table())
                                        .with("row", rows.first())
                                        .with("count", rows.count())),
                () -> findings.withdraw(FindingKind.VERSION_UNREADABLE, UnreadableRows.HISTORY));
    }

    private void reportOfNacos33(Session now) throws SQLException {
        var tables = new Nacos33Tables(now, TableColumns.read(now));
        List<Findings.Finding> found = now.withExtraTime(READING_TIME, _ -> tables.findings());
        now.rollback();
        ofNacos33.stream()
                .filter(old -> !found.contains(old))
                .forEach(old -> findings.withdraw(old.kind(), old.place()));
        found.forEach(findings::report);
        ofNacos33 = found;
    }

    private TableComparison.Depth depth() {
        if (!hasComparedContent
                || log.runtime.nanos() - contentNanos >= CONTENT_INTERVAL.toNanos()) {
            return TableComparison.Depth.CONTENT;
        }
        return replica.bytes() <= LENGTHS_MAX
                ? TableComparison.Depth.LENGTH
                : TableComparison.Depth.MD5;
    }

    /**
     * Returns the configurations and namespaces that Pharos nodes have changed between the
     * revisions {@code first} (exclusive) and {@code last} (inclusive). Returns an empty Optional
     * if a revision in that range is missing, which makes all nodes reload the tables anyway.
     *
     * <p>Uses a new connection, because the scan's own transaction is older than these changes and
     * cannot see them.
     */
    private Optional<Set<Object>> changedBetween(long first, long last) throws SQLException {
        Set<Object> targets = new HashSet<>();
        List<Long> revisions = new ArrayList<>();
        if (last > first) {
            try (Session later = log.writable.open()) {
                log.changes.after(
                        later,
                        first,
                        change -> {
                            if (change.stamp().revision() <= last) {
                                revisions.add(change.stamp().revision());
                                targets.addAll(Submission.targets(change.command()));
                            }
                        });
            }
        }
        return revisions.size() == last - first ? Optional.of(targets) : Optional.empty();
    }

    private void end() {
        session.ifPresent(Session::abort);
        session = Optional.empty();
    }

    @Override
    public void close() {
        closed = true;
        end();
    }
}
