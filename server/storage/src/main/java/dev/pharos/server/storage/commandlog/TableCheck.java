package dev.pharos.server.storage.commandlog;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.finding.FindingException;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.storage.changelog.OwnTables;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.recovery.ReloadGuard;
import dev.pharos.server.storage.tables.Nacos33Tables;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Checks that the required tables exist.
 *
 * <p>When a node uses a database for the first time, it creates Pharos' own tables. It refuses to
 * start if Nacos' tables are missing, or if {@link Nacos33Tables} finds an obstacle.
 *
 * <p>At later starts, the node creates no tables and waits for the missing ones. Somebody may be
 * loading a dump, and creating a table would make that load fail.
 */
record TableCheck(ChangeApplier applier, ReloadGuard guard) {
    void require(Session session, TableColumns columns, String place)
            throws SQLException, IOException {
        Optional<Phrase> lack = columns.lack();
        if (!applier.hasFollowed()) {
            if (lack.isPresent()) {
                throw new PhrasedException(
                        new Phrase("the database {place} {lack}")
                                .with("place", place)
                                .with("lack", lack.get()));
            }
            List<Finding> obstacles = new Nacos33Tables(session, columns).obstacles();
            if (!obstacles.isEmpty()) {
                throw FindingException.atFirstStart(obstacles.getFirst());
            }
            return;
        }
        columns.requireComplete();
        if (!OwnTables.exist(session, columns)) {
            throw guard.holdReplaced(applier.served());
        }
    }
}
