package dev.pharos.server.storage.commandlog;

import dev.pharos.core.config.ConfigCommand.PurgeHistory;
import dev.pharos.server.storage.changelog.ChangeLog;
import dev.pharos.server.storage.connection.Connector;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.dialect.SqlErrors;
import dev.pharos.server.storage.tables.HistoryTable;
import dev.pharos.server.storage.tables.Nacos33Tables;
import java.sql.SQLException;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes old rows from the history table and from the change log. It works in small transactions,
 * so that it does not delay other writes. Thread-safe. Blocks the caller.
 */
final class HistoryPurger implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");

    private final Connector connector;
    private volatile boolean closed;

    HistoryPurger(Connector connector) {
        this.connector = connector;
    }

    void purge(PurgeHistory command) {
        try (Session session = connector.open()) {
            TableColumns columns = TableColumns.read(session);
            HistoryTable history = new HistoryTable(columns);
            Set<Long> kept = new Nacos33Tables(session, columns).deletions();
            repeat(session, _ -> history.purge(session, command.beforeMillis(), kept));
            repeat(session, ChangeLog::purge);
        } catch (SQLException e) {
            LOG.warn("could not delete old history from the database: {}", SqlErrors.message(e));
        }
    }

    /** Repeats a step until it returns false, which means that nothing is left to delete. */
    private void repeat(Session session, Session.Task<Boolean> step) throws SQLException {
        boolean hasMore = true;
        while (hasMore && !closed) {
            hasMore = step.run(session);
            session.commit();
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
