package dev.pharos.server.storage.recovery;

import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.store.ConfigReplica;
import dev.pharos.server.storage.ConflictPolicy;
import dev.pharos.server.storage.DatabaseStore;
import dev.pharos.server.storage.changelog.ChangeLog;
import dev.pharos.server.storage.connection.Connector;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.WriteBatch;
import dev.pharos.server.storage.dialect.SqlErrors;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Copies the configurations of a data folder into the database when a node first starts with a
 * database. Not thread-safe. Blocks the caller.
 *
 * @param bodies returns the content and metadata of a history row in the folder
 */
public record DataFolderImport(
        ConfigState.Snapshot former,
        LongFunction<Optional<HistoryRow.Body>> bodies,
        ConflictPolicy policy) {
    /**
     * Copies the data that is missing in the database.
     *
     * @param replica the state that was loaded from the database
     * @throws IOException with a one-line message that says what an operator must do
     */
    public void copyTo(DatabaseStore log, Connector connector, ConfigReplica replica)
            throws IOException {
        try {
            List<ConfigCommand> commands;
            boolean isFirst;
            try (Session session = connector.open()) {
                isFirst = !ChangeLog.hasTakenOver(session);
                ConfigState.Snapshot present = replica.snapshot().toCompletableFuture().join();
                commands =
                        new DataFolderConfigs(
                                        former, present, isFirst, ChangeLog.copiedHistory(session))
                                .commands(policy);
                session.rollback();
                DataFolderConfigs.requireStorable(session.dialect(), commands);
                if (isFirst) {
                    new DataFolderHistory(former.history(), bodies).copyTo(session);
                }
            }
            for (List<ConfigCommand> group : WriteBatch.parts(commands)) {
                DataFolderConfigs.appendGroup(log, group);
            }
            // Opens a new session. A session that was opened before the import could be idle for so
            // long that the database closes it.
            try (Session session = connector.open()) {
                if (isFirst && !commands.isEmpty()) {
                    new CopiedConfigs(former, commands).restoreTimes(session);
                }
                ChangeLog.rememberTakeOver(session);
            }
        } catch (SQLException e) {
            throw new PhrasedException(
                    new Phrase(
                                    "the data folder has {count} configurations that must be copied"
                                            + " into the database before the node can start, but"
                                            + " {place} cannot be used: {reason}")
                            .with("count", former.views().size())
                            .with("place", connector.place())
                            .with("reason", SqlErrors.phrase(e)),
                    e);
        }
    }
}
