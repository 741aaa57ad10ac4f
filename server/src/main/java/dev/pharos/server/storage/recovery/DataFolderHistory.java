package dev.pharos.server.storage.recovery;

import dev.pharos.core.config.HistoryRow;
import dev.pharos.server.storage.changelog.ChangeLog;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.connection.WriteBatch;
import dev.pharos.server.storage.tables.HistoryTable;
import dev.pharos.server.storage.tables.PublicTenant;
import dev.pharos.server.storage.tables.Tables;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Copies the configuration history from a data folder into a database that has no history yet.
 *
 * @param rows the history rows, in any order
 * @param bodies returns the content and metadata of a row, if they can still be read
 */
record DataFolderHistory(List<HistoryRow> rows, LongFunction<Optional<HistoryRow.Body>> bodies) {
    private static final int SENT_AT_ONCE = 100;

    /**
     * Copies the history rows in one transaction. It also skips one revision number in the change
     * log, which makes all nodes reload the tables.
     */
    void copyTo(Session session, ChangeLog changes) throws SQLException {
        long revision = changes.lock(session).revision();
        if (rows.isEmpty() || !Tables.isEmpty(session, "his_config_info")) {
            session.rollback();
            return;
        }
        write(session);
        WriteBatch end = new WriteBatch();
        changes.rememberCopiedHistory(end);
        changes.advance(end, revision + 1);
        end.commit(session);
    }

    /** Writes the rows without committing the transaction. */
    void write(Session session) throws SQLException {
        HistoryTable table = new HistoryTable(TableColumns.read(session));
        // Write the public namespace as an empty tenant_id, as Nacos 2 does. The history table is
        // empty, so Nacos 3 has not used this database.
        PublicTenant tenants = new PublicTenant(false);
        for (int from = 0; from < rows.size(); from += SENT_AT_ONCE) {
            WriteBatch batch = new WriteBatch();
            int to = Math.min(from + SENT_AT_ONCE, rows.size());
            for (HistoryRow row : rows.subList(from, to)) {
                String tenant = tenants.written(row.key().namespace()).getFirst();
                bodies.apply(row.number())
                        .map(body -> new HistoryRow.RowWithBody(row, body))
                        .ifPresent(whole -> table.copy(batch, whole, tenant));
            }
            batch.send(session);
        }
    }
}
