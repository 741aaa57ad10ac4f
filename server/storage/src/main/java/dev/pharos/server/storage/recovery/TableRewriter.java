package dev.pharos.server.storage.recovery;

import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.HistoryGap;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.spi.store.Decryption;
import dev.pharos.server.storage.Primary;
import dev.pharos.server.storage.changelog.ChangeLog;
import dev.pharos.server.storage.changelog.DatabaseIdentity;
import dev.pharos.server.storage.changelog.PrimaryRows;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.connection.WriteBatch;
import dev.pharos.server.storage.tables.FormalTable;
import dev.pharos.server.storage.tables.Tables;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;

/**
 * Writes a whole snapshot of configurations and namespaces into the tables. It uses one
 * transaction, which locks the change log. Overwritten configurations go into the history, as with
 * any publication.
 *
 * <p>Not thread-safe. The methods block the caller.
 */
final class TableRewriter {

    private final Session session;
    private final Tables tables;
    private final ChangeLog.Head head;

    /** Begins the transaction. */
    TableRewriter(Session session) throws SQLException {
        this.session = session;
        this.head = ChangeLog.lock(session);
        this.tables = Tables.open(session, TableColumns.read(session));
    }

    /**
     * Compares a snapshot of the configurations with the tables.
     *
     * @param isExact whether the tables must become an exact copy, see {@link StateDifference}
     */
    StateDifference compare(ConfigState.Snapshot wanted, boolean isExact, Decryption decryption)
            throws SQLException {
        try {
            ConfigState.Snapshot present =
                    tables.load(session, head.revision(), new ContentPool(wanted)::add);
            return new StateDifference(present, wanted, isExact, decryption);
        } catch (ContentPool.FullException e) {
            throw new SQLException(e.getMessage(), e);
        }
    }

    /**
     * Changes the tables so that they match {@code difference.wanted()}, and returns the number of
     * changes. If the tables have no configurations and no history, the original timestamps and the
     * history are copied too.
     *
     * @param bodies returns the content and metadata of a history row, or empty if they cannot be
     *     read
     */
    int write(StateDifference difference, LongFunction<Optional<HistoryRow.Body>> bodies)
            throws SQLException {
        FormalTable.removeOrphanedTags(session);
        List<ConfigCommand> ofNamespaces = difference.ofNamespaces();
        for (ConfigCommand command : ofNamespaces) {
            // One command at a time, because two commands may change the same namespace.
            apply(List.of(command));
        }
        List<ConfigCommand> ofConfigs = difference.ofConfigs();
        if (difference.present().views().isEmpty()
                && Tables.isEmpty(session, "config_info")
                && Tables.isEmpty(session, "his_config_info")) {
            for (List<ConfigView> views : WriteBatch.parts(difference.wanted().views())) {
                Tables.Transaction part = tables.begin(session, Set.of());
                for (ConfigView view : views) {
                    tables.insert(part, view);
                }
                part.batch().send(session);
            }
            new DataFolderHistory(difference.wanted().history(), bodies).write(session);
        } else {
            for (List<ConfigCommand> commands : WriteBatch.parts(ofConfigs)) {
                apply(commands);
            }
        }
        return ofNamespaces.size() + ofConfigs.size();
    }

    private void apply(List<ConfigCommand> commands) throws SQLException {
        Set<ConfigKey> keys = new HashSet<>();
        for (ConfigCommand command : commands) {
            if (command instanceof ConfigCommand.Step step) {
                keys.add(step.key());
            }
        }
        Tables.Transaction part = tables.begin(session, keys);
        for (ConfigCommand command : commands) {
            if (tables.write(part, command.at(head.nowMillis()), head.revision() + 1).outcome()
                    instanceof ConfigOutcome.Refused refused) {
                throw new SQLException(
                        refused.fault().message(), new FaultException(refused.fault()));
            }
        }
        part.batch().send(session);
    }

    boolean recordsGrays() {
        return tables.recordsGrays();
    }

    /** Records that the history lacks the changes between its newest row and now. */
    void recordGap(List<HistoryRow> known) throws SQLException {
        tables.record(session, List.of(HistoryGap.after(known.stream(), head.nowMillis()).row()));
    }

    /** Commits only history rows, and makes all nodes reload the tables. */
    void commitHistory() throws SQLException {
        WriteBatch batch = new WriteBatch(session.dialect());
        ChangeLog.advance(batch, head.revision() + 1);
        batch.commit(session);
    }

    /** Commits only the record of the new primary. */
    void commitFailover(Optional<Primary> primary) throws SQLException {
        WriteBatch batch = new WriteBatch(session.dialect());
        primary.ifPresent(one -> PrimaryRows.write(batch, one));
        ChangeLog.advance(batch, head.revision() + 1);
        batch.commit(session);
    }

    /**
     * Commits, and makes all nodes reload the tables.
     *
     * @param knownId the id of the database that the nodes have used so far. The rewritten database
     *     is marked as its replacement, so that the nodes accept it even if data is missing.
     * @param servedRevision the revision of this node's copy, or 0 if the decision ignores it
     */
    void commit(long knownId, long servedRevision, Optional<Primary> primary) throws SQLException {
        WriteBatch batch = new WriteBatch(session.dialect());
        primary.ifPresent(one -> PrimaryRows.write(batch, one));
        DatabaseIdentity.read(session).succeed(batch, knownId, servedRevision);
        ChangeLog.advance(batch, head.revision() + 1);
        batch.commit(session);
    }
}
