package dev.pharos.server.storage.recovery;

import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.storage.changelog.ChangeLog;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.connection.WriteBatch;
import dev.pharos.server.storage.tables.HistoryTable;
import dev.pharos.server.storage.tables.PublicTenant;
import dev.pharos.server.storage.tables.Sequences;
import dev.pharos.server.storage.tables.Tables;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the configuration history from a data folder into a database that has no history yet.
 *
 * @param rows the history rows, in any order
 * @param bodies returns the content and metadata of a row, if they can still be read
 */
record DataFolderHistory(List<HistoryRow> rows, LongFunction<Optional<HistoryRow.Body>> bodies) {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");

    /**
     * Copies the history rows in one transaction. It also skips one revision number in the change
     * log, which makes all nodes reload the tables.
     */
    void copyTo(Session session) throws SQLException {
        long revision = ChangeLog.lock(session).revision();
        if (rows.isEmpty() || !Tables.isEmpty(session, "his_config_info")) {
            session.rollback();
            return;
        }
        write(session);
        WriteBatch end = new WriteBatch(session.dialect());
        ChangeLog.rememberCopiedHistory(end);
        ChangeLog.advance(end, revision + 1);
        end.commit(session);
    }

    /**
     * Writes the rows with their original numbers, and then advances the sequences of all tables.
     * Does not commit.
     */
    void write(Session session) throws SQLException {
        HistoryTable table = new HistoryTable(TableColumns.read(session));
        // Write the public namespace as an empty tenant_id, as Nacos 2 does. The history table is
        // empty, so Nacos 3 has not used this database.
        PublicTenant tenants = new PublicTenant(false);
        for (List<HistoryRow> part : WriteBatch.parts(rows)) {
            WriteBatch batch = new WriteBatch(session.dialect());
            for (HistoryRow row : part) {
                String tenant = tenants.written(row.key().namespace()).getFirst();
                bodies.apply(row.number())
                        .map(body -> new HistoryRow.RowWithBody(row, body))
                        .filter(whole -> isStorable(session, whole))
                        .ifPresent(whole -> table.copy(batch, whole, tenant));
            }
            batch.send(session);
        }
        Sequences.advance(session);
    }

    /**
     * Returns whether the database can store the texts of a former version, and otherwise logs a
     * warning. Such a version is skipped, because an operator cannot correct the history.
     */
    private static boolean isStorable(Session session, HistoryRow.RowWithBody version) {
        Optional<Phrase> refusal =
                Stream.of(
                                version.body().content().text(),
                                version.body().content().encryptedKey(),
                                version.row().metadata().app().orElse(""),
                                version.row().changed().author().user())
                        .flatMap(text -> session.dialect().refusal(text).stream())
                        .findFirst();
        if (refusal.isPresent()) {
            LOG.warn(
                    "history entry {} of {} was not copied into the database, because {}",
                    version.row().number(),
                    version.row().key(),
                    refusal.get());
        }
        return refusal.isEmpty();
    }
}
