package dev.pharos.server.storage.primary;

import dev.pharos.server.storage.LocalCopy;
import dev.pharos.server.storage.Primary;
import dev.pharos.server.storage.changelog.ChangeLog;
import dev.pharos.server.storage.changelog.DatabaseIdentity;
import dev.pharos.server.storage.changelog.PrimaryRows;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.WriteBatch;
import java.io.IOException;
import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the primary in its tables. Also keeps the newest known record on this node's disk, so
 * that the node refuses a former primary after a restart too. Thread-safe.
 */
final class PrimaryRecorder {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");

    private final LocalCopy file;
    private volatile Primary primary = Primary.NONE;

    PrimaryRecorder(LocalCopy file) {
        this.file = file;
        try {
            primary = file.loadPrimary();
        } catch (IOException e) {
            LOG.warn("cannot read which database server this node used last: {}", e.toString());
        }
    }

    /** Never blocks. */
    Primary known() {
        return primary;
    }

    synchronized void learn(Primary other) {
        set(primary.orNewer(other));
    }

    private synchronized void set(Primary next) {
        if (!next.equals(primary)) {
            primary = next;
            try {
                file.savePrimary(next);
            } catch (IOException e) {
                LOG.warn("cannot record which database server is the primary: {}", e.toString());
            }
        }
    }

    /**
     * Returns the record, after writing it if the tables lack it. Ends the transaction.
     *
     * @param beforeFailover runs while the change log is locked, and fails to stop the failover
     */
    Primary record(Session session, ServerState server, Session.Work beforeFailover)
            throws SQLException {
        if (PrimaryRows.read(session).databaseId() == DatabaseIdentity.NONE) {
            DatabaseIdentity.assign(session);
        }
        if (!isUpToDate(PrimaryRows.read(session), server)) {
            session.rollback();
            write(session, server, beforeFailover);
        }
        session.rollback();
        Primary recorded = PrimaryRows.read(session);
        session.rollback();
        set(recorded);
        return recorded;
    }

    private boolean isUpToDate(Primary recorded, ServerState server) {
        return recorded.names(server.name()) && recorded.term() >= primary.term();
    }

    private void write(Session session, ServerState server, Session.Work beforeFailover)
            throws SQLException {
        ChangeLog.lock(session);
        Primary recorded = PrimaryRows.read(session);
        if (isUpToDate(recorded, server)) {
            return; // Another node was faster.
        }
        Primary newest = primary.orNewer(recorded);
        boolean isNew = !newest.names(server.name());
        if (isNew && newest.term() > primary.term() && newest.continues(primary.databaseId())) {
            learn(newest); // Another node has recorded a different server since the survey.
            throw new ServerRefusedException(PeerAgreement.OTHER_FAILOVER);
        }
        if (isNew && newest.term() > 0) {
            beforeFailover.run();
        }
        WriteBatch batch = new WriteBatch(session.dialect());
        PrimaryRows.write(batch, server.asPrimary(newest.term() + (isNew ? 1 : 0)));
        batch.commit(session);
    }
}
