package dev.pharos.server.storage.commandlog;

import dev.pharos.core.config.ConfigState;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.store.ConfigReplica;
import dev.pharos.server.storage.changelog.ChangeLog;
import dev.pharos.server.storage.connection.Connector;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.mysql.MysqlSql;
import dev.pharos.server.storage.tables.TableComparison;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds changes that others have made in the tables: a Nacos on the same database, or an operator.
 * It then leaves out a revision, so all nodes read the tables again and notify their clients. The
 * rows of others are never written.
 *
 * <p>One node scans at a time; the others wait for its lock. Thread: one at a time; blocks.
 */
final class ExternalChangeScanner implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** Time after which a removal is confirmed: a dump empties tables for a moment. */
    private static final Duration CONFIRMATION = Duration.ofSeconds(5);

    /** Scans in a row that may disagree, as they do while somebody keeps deleting rows. */
    private static final int UNCONFIRMED_MAX = 3;

    /** Interval of scans that compare contents. */
    private static final Duration CONTENT_INTERVAL = Duration.ofMinutes(30);

    /** Size of all contents up to which each scan compares their lengths. Unit: bytes. */
    private static final long LENGTHS_MAX = 64 << 20;

    private static final String LOCK = "pharos scan";

    private final NodeRuntime runtime;
    private final Connector connector;
    private final DatabaseLog log;
    private final ConfigReplica replica;
    private final ChangeLog changes;
    private volatile Optional<Session> session = Optional.empty();
    private volatile boolean isSessionOutdated;

    /** Items that the last scan did not find in the tables. */
    private Set<TableComparison.Item> missing = Set.of();

    private int unconfirmedScans;
    private long contentNanos;
    private boolean hasComparedContent;
    private volatile boolean closed;

    ExternalChangeScanner(
            NodeRuntime runtime,
            Connector connector,
            DatabaseLog log,
            ConfigReplica replica,
            ChangeLog changes) {
        this.runtime = runtime;
        this.connector = connector;
        this.log = log;
        this.replica = replica;
        this.changes = changes;
    }

    /** Scans from now on. */
    synchronized void start() {
        runtime.after(
                missing.isEmpty() ? INTERVAL : CONFIRMATION,
                runtime.tasks(),
                () -> {
                    if (!closed) {
                        scan();
                        start();
                    }
                });
    }

    /** Makes the next scan open a new connection, as the log has done. Thread: any. */
    void reconnect() {
        isSessionOutdated = true;
    }

    /** Scans once, unless another node does the scans. */
    synchronized void scan() {
        try {
            if (lead()) {
                scan(session.orElseThrow());
            }
        } catch (SQLException | CompletionException e) { // the database is away: the log tells it
            LOG.debug("no scan for changes of others: {}", e.toString());
            giveUp();
        } catch (RuntimeException e) { // no content of the tables may end the node
            LOG.error("no scan for changes of others", e);
            giveUp();
        }
    }

    private void giveUp() {
        missing = Set.of();
        end();
    }

    /** Takes the lock that one node holds for as long as it is connected. */
    private boolean lead() throws SQLException {
        if (session.isPresent() && !isSessionOutdated) {
            return true;
        }
        end(); // a former master may lack changes
        isSessionOutdated = false;
        Session next = connector.open();
        session = Optional.of(next);
        next.update(MysqlSql.ALLOW_IDLING);
        boolean isFirst = next.tryLock(LOCK);
        if (!isFirst) {
            end();
        }
        return isFirst;
    }

    private void scan(Session now) throws SQLException {
        TableComparison.Depth depth = depth();
        long revision = changes.end(now).revision();
        TableComparison tables = new TableComparison(now, depth);
        log.barrier().toCompletableFuture().join();
        ConfigState.Snapshot state = replica.snapshot().toCompletableFuture().join();
        Optional<Set<Object>> changedSince = changedBetween(revision, state.counters().revision());
        if (changedSince.isEmpty()) {
            now.rollback();
            return;
        }
        TableComparison.Differences differences = tables.with(state, changedSince.get());
        now.rollback();
        boolean isConfirmed = differences.missing().equals(missing);
        missing = differences.missing();
        if (!isConfirmed && !missing.isEmpty() && ++unconfirmedScans <= UNCONFIRMED_MAX) {
            return;
        }
        unconfirmedScans = 0;
        if (differences.hasChanges() || !missing.isEmpty()) {
            LOG.info("others have changed the tables: all configurations are read again");
            changes.skip(now);
            missing = Set.of();
        }
        if (depth == TableComparison.Depth.CONTENT) {
            hasComparedContent = true;
            contentNanos = runtime.nanos();
        }
    }

    private TableComparison.Depth depth() {
        if (!hasComparedContent || runtime.nanos() - contentNanos >= CONTENT_INTERVAL.toNanos()) {
            return TableComparison.Depth.CONTENT;
        }
        return replica.bytes() <= LENGTHS_MAX
                ? TableComparison.Depth.LENGTH
                : TableComparison.Depth.MD5;
    }

    /**
     * Returns the subjects of the changes after one revision, up to another; empty if a revision
     * was left out, so that the tables were read again. The scan's own transaction cannot see them.
     */
    private Optional<Set<Object>> changedBetween(long first, long last) throws SQLException {
        Set<Object> targets = new HashSet<>();
        List<Long> revisions = new ArrayList<>();
        if (last > first) {
            try (Session later = connector.open()) {
                changes.after(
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
        session.ifPresent(Session::close);
        session = Optional.empty();
    }

    @Override
    public void close() {
        closed = true;
        end();
    }
}
