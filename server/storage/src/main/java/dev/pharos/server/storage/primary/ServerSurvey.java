package dev.pharos.server.storage.primary;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.store.ClusterStore.Position;
import dev.pharos.server.storage.PeerAnswers;
import dev.pharos.server.storage.Primary;
import dev.pharos.server.storage.ServerUse;
import dev.pharos.server.storage.changelog.ChangeLog;
import dev.pharos.server.storage.changelog.DatabaseIdentity;
import dev.pharos.server.storage.changelog.OwnTables;
import dev.pharos.server.storage.changelog.PrimaryRows;
import dev.pharos.server.storage.connection.Connector;
import dev.pharos.server.storage.connection.Server;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.dialect.SqlErrors;
import dev.pharos.server.storage.primary.ServerState.Data;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Collects the facts for the {@link FailoverRule}. It writes to no server.
 *
 * @param served the last change that this node serves
 */
record ServerSurvey(Position served, PeerAnswers peers) {

    /** Examines all addresses, and adds the reasons against them to {@code failures}. */
    FailoverRule run(
            Connector connector,
            Session.Progress progress,
            Primary known,
            Map<Integer, SQLException> failures) {
        List<ServerState> servers = new ArrayList<>();
        for (int address = 0; address < connector.size(); address++) {
            try (Session session = connector.open(address, progress)) {
                servers.add(examine(address, session));
                if (servers.getLast().role() == Role.READ_ONLY) {
                    failures.put(address, SqlErrors.readOnly(session.dialect()));
                }
            } catch (SQLException e) {
                failures.put(address, e);
            }
        }
        return new FailoverRule(
                connector.size(), servers, served.databaseId(), newest(known, servers));
    }

    private ServerState examine(int address, Session session) throws SQLException {
        Server server = Server.of(session);
        Role role = Role.of(session, server);
        long name = ServerName.of(session, role);
        TableColumns columns = TableColumns.read(session);
        boolean hasConfigs =
                columns.has("config_info") && session.hasRows("SELECT 1 FROM config_info LIMIT 1");
        Data data = hasConfigs ? Data.COMPLETE : Data.EMPTY;
        Primary recorded = Primary.NONE;
        long progress = 0;
        if (OwnTables.exist(session, columns)) {
            recorded = PrimaryRows.read(session);
            data = lacksChanges(session, recorded.databaseId()) ? Data.BEHIND : data;
            long newest = applied().stream().mapToLong(Position::revision).max().orElse(0);
            progress = Math.min(newest, ChangeLog.end(session).revision());
        }
        session.rollback();
        long writers = peers.writersOf(ServerName.hash(server.process()));
        return new ServerState(address, server, role, name, recorded, data, progress, writers);
    }

    /** Returns whether the server lacks a change that a node has applied from this database. */
    boolean lacksChanges(Session session, long databaseId) throws SQLException {
        for (Position one : applied()) {
            if (one.databaseId() == databaseId && !ChangeLog.contains(session, one)) {
                return true;
            }
        }
        return false;
    }

    /** Fails if another node has changes that this node lacks. */
    void requireNewest() throws ServerRefusedException {
        Optional<String> ahead =
                peers.find(
                        use ->
                                use.position().databaseId() == served.databaseId()
                                        && use.position().revision() > served.revision());
        if (ahead.isPresent()) {
            throw new ServerRefusedException(
                    new Phrase("node {node} has newer configurations, so run the command there")
                            .with("node", ahead.get()));
        }
    }

    private List<Position> applied() {
        return Stream.concat(Stream.of(served), peers.all().stream().map(ServerUse::position))
                .toList();
    }

    /** Ignores the records of other databases. A new node takes any listed database as its own. */
    private Primary newest(Primary known, List<ServerState> servers) {
        List<Primary> recorded = servers.stream().map(ServerState::recorded).toList();
        boolean isNew = served.databaseId() == DatabaseIdentity.NONE;
        Predicate<Primary> isOwn =
                isNew
                        ? one -> recorded.stream().map(Primary::databaseId).anyMatch(one::continues)
                        : one -> one.continues(served.databaseId());
        return Stream.concat(peers.all().stream().map(ServerUse::primary), recorded.stream())
                .filter(isOwn)
                .reduce(!isNew || isOwn.test(known) ? known : Primary.NONE, Primary::orNewer);
    }
}
