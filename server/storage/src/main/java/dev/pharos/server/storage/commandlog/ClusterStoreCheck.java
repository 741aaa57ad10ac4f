package dev.pharos.server.storage.commandlog;

import dev.pharos.core.config.ConfigState;
import dev.pharos.core.model.Fault;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.store.ClusterStore;
import dev.pharos.server.storage.changelog.ChangeLog;
import dev.pharos.server.storage.changelog.DatabaseIdentity;
import dev.pharos.server.storage.changelog.OwnTables;
import dev.pharos.server.storage.connection.ReloadRefusedException;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.recovery.ReloadGuard;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Checks that this node is connected to the same database as the rest of the cluster. The check
 * only reads, so a node with a wrong URL writes nothing into the wrong database.
 *
 * <p>Must be called on the thread of {@link DatabaseWorker}.
 */
final class ClusterStoreCheck {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final NodeRuntime runtime;
    private final ClusterStore cluster;
    private final ReloadGuard guard;
    private long checkedNanos;

    ClusterStoreCheck(NodeRuntime runtime, ClusterStore cluster, ReloadGuard guard) {
        this.runtime = runtime;
        this.cluster = cluster;
        this.guard = guard;
    }

    /**
     * Checks a new connection, and fails if this node must not use the database.
     *
     * @param served supplies the configurations that this node serves. They are needed only for the
     *     report to the operator.
     */
    void require(Session session, TableColumns columns, Supplier<ConfigState.Snapshot> served)
            throws SQLException {
        boolean hasOurTables = OwnTables.exist(session, columns);
        ClusterStore.Database<SQLException> database =
                position -> hasOurTables && contains(session, position);
        compare(database);
        if (cluster.isReplacingDatabase()
                && !database.contains(ClusterStore.Position.start(guard.knownId()))) {
            throw guard.holdReplaced(served.get());
        }
    }

    /**
     * Repeats the check if a second has passed since the last check.
     *
     * @param applied the last change that this node has read from the database
     */
    void repeatIfDue(Session session, ClusterStore.Position applied) throws SQLException {
        if (runtime.nanos() - checkedNanos >= INTERVAL.toNanos()) {
            compare(position -> position.equals(applied) || contains(session, position));
        }
    }

    private void compare(ClusterStore.Database<SQLException> database) throws SQLException {
        checkedNanos = runtime.nanos();
        cluster.compare(database);
        Optional<Fault.Unavailable> refusal = cluster.refusal();
        if (refusal.isPresent()) {
            // This node uses a different database than the rest of the cluster. Withdraw any
            // "database has lost data" warning. It would advise the operator to write the
            // configurations into the wrong database.
            guard.release();
            throw new ReloadRefusedException(
                    refusal.get().cause(), refusal.get().remedy(), cluster.isWaiting());
        }
    }

    private boolean contains(Session session, ClusterStore.Position position) throws SQLException {
        // Ends the current transaction, so that the queries below see the newest data. The change
        // that they look for may have been committed after this transaction began.
        session.rollback();
        try {
            DatabaseIdentity identity = DatabaseIdentity.read(session);
            if (identity.id() != position.databaseId()) {
                return identity.succeeds(position.databaseId());
            }

            // A read-only server may be a lagging replica of the right database, so it is accepted
            // even if it lacks the change. This is safe, because this node cannot write to it.
            return ChangeLog.contains(session, position) || !session.isWritable();
        } finally {
            session.rollback();
        }
    }
}
