package dev.pharos.server.storage.primary;

import static java.util.Objects.requireNonNull;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.store.ClusterStore;
import dev.pharos.server.spi.store.ClusterStore.Position;
import dev.pharos.server.storage.DatabasePeers;
import dev.pharos.server.storage.DatabaseStore;
import dev.pharos.server.storage.PeerAnswers;
import dev.pharos.server.storage.Primary;
import dev.pharos.server.storage.ServerUse;
import dev.pharos.server.storage.StorageSettings;
import dev.pharos.server.storage.changelog.ChangeLog;
import dev.pharos.server.storage.changelog.DatabaseIdentity;
import dev.pharos.server.storage.changelog.PrimaryRows;
import dev.pharos.server.storage.connection.Connector;
import dev.pharos.server.storage.connection.Server;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.WriteBatch;
import dev.pharos.server.storage.dialect.SqlErrors;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Connects this node to the server that the {@link FailoverRule} chooses, and records a new primary
 * in agreement with the other nodes.
 *
 * <p>The methods block. They must be called on the thread of {@code DatabaseWorker}, unless they
 * are marked as thread-safe.
 */
public final class ServerChoice {
    private static final Phrase OTHER_FAILOVER =
            new Phrase("another node is failing over to a different server");

    private final Connector connector;
    private final Supplier<Position> served;
    private final KnownPrimary known;
    private final WritePermit permit;
    private final CatchUpClock clock;
    private final FailoverReport report;
    private final boolean isStandalone;
    private volatile Optional<DatabasePeers> peers = Optional.empty();

    /** The verdict about the server of the worker's last connection, unless it was refused. */
    private volatile Optional<Verdict> chosen = Optional.empty();

    /** The primary to which this node wrote last. */
    private volatile Primary used;

    private volatile int usedAddress = -1;

    /** Whether {@link #confirm} has succeeded on the worker's connection. */
    private boolean isConfirmed;

    /** The servers that answered before that connection was opened. */
    private volatile List<ServerState> surveyed = List.of();

    /**
     * A connection for an operator's decision.
     *
     * @param primary the record that the transaction must write, if the decision is a failover
     */
    public record Decision(Session session, Optional<Primary> primary) implements AutoCloseable {
        @Override
        public void close() {
            session.close();
        }
    }

    /**
     * Creates the instance.
     *
     * @param connector the worker's connector, which this class directs to the chosen address
     * @param served supplies the last change that this node serves, and must not block
     * @param hasFailed tells whether the worker's writes fail
     */
    public ServerChoice(
            NodeRuntime runtime,
            StorageSettings settings,
            DatabaseStore.Dependencies dependencies,
            Connector connector,
            Supplier<Position> served,
            BooleanSupplier hasFailed) {
        this.connector = connector;
        this.served = served;
        this.known = new KnownPrimary(dependencies.copy());
        this.used = known.get();
        this.permit = new WritePermit(runtime, hasFailed);
        this.clock = new CatchUpClock(runtime, settings.catchUpTime());
        this.report =
                new FailoverReport(
                        runtime, dependencies.findings(), dependencies.copy().commandOptions());
        this.isStandalone = dependencies.cluster().equals(ClusterStore.STANDALONE);
    }

    /** Starts to ask the other nodes. Thread-safe. */
    public void join(DatabasePeers others) {
        peers = Optional.of(others);
    }

    /** Answers another node, which may ask for a promise. Thread-safe, and never blocks. */
    public ServerUse answer(OptionalLong newPrimary) {
        // The lock keeps the answer consistent with the promise.
        synchronized (permit) {
            OptionalLong process = permit.process();
            if (process.isEmpty()) {
                newPrimary.ifPresent(permit::promise);
            }
            return new ServerUse(known.get(), served.get(), process, permit.promised());
        }
    }

    private PeerAnswers ask(OptionalLong newPrimary) {
        return peers.map(others -> others.askServers(newPrimary, served.get().databaseId()))
                .orElse(isStandalone ? PeerAnswers.STANDALONE : PeerAnswers.UNKNOWN);
    }

    private List<Position> positions(PeerAnswers answers) {
        return Stream.concat(
                        Stream.of(served.get()), answers.all().stream().map(ServerUse::position))
                .toList();
    }

    /** Examines all addresses, and adds the reasons against them to {@code failures}. */
    private FailoverRule survey(Session.Progress progress, Map<Integer, SQLException> failures) {
        PeerAnswers answers = ask(OptionalLong.empty());
        List<ServerState> servers = new ArrayList<>();
        for (int address = 0; address < connector.size(); address++) {
            try (Session session = connector.open(address, progress)) {
                ServerState server = ServerState.read(address, session, positions(answers));
                servers.add(server);
                if (!server.server().isWritable()) {
                    failures.put(address, SqlErrors.readOnly(session.dialect()));
                }
            } catch (SQLException e) {
                failures.put(address, e);
            }
        }
        long databaseId = served.get().databaseId();
        boolean isUnconfirmed = used.term() > 0 && permit.mayHaveMissedFailover();
        return new FailoverRule(
                connector.size(),
                servers,
                answers,
                databaseId,
                known.get(),
                isUnconfirmed ? OptionalLong.of(used.term()) : OptionalLong.empty(),
                usedAddress,
                clock.overdue(servers));
    }

    /**
     * Connects to the chosen server. The node may read from it, but must {@link #confirm} it before
     * the first write.
     *
     * @param needsData whether the node has not loaded the database yet
     * @param reasons receives the reason against each address that was not chosen
     */
    public Session connect(
            Session.Progress progress, boolean needsData, Map<String, Exception> reasons)
            throws SQLException {
        Map<Integer, SQLException> failures = new TreeMap<>();
        permit.beginSurvey();
        FailoverRule rule = survey(progress, failures);
        if (rule.databaseId() != DatabaseIdentity.NONE) {
            known.learn(rule.newest()); // A new node may have the URL of a wrong database.
        }
        Optional<Verdict> verdict = rule.decide();
        if (verdict.isEmpty() && (needsData || !connector.hasOthers())) {
            verdict = rule.readable().map(Verdict.Use::new);
        }

        failures.forEach((address, failure) -> reasons.put(connector.place(address), failure));
        chosen =
                verdict.filter(
                        one -> one instanceof Verdict.Use || one instanceof Verdict.FailOver);
        surveyed = rule.servers();
        if (!(verdict.orElse(null) instanceof Verdict.Hold)) {
            report.release();
        }
        if (verdict.isEmpty()) {
            throw requireNonNull(failures.get(connector.index()));
        }
        ServerState server = verdict.get().server();
        connector.use(server.address());
        for (ServerState other : rule.servers()) {
            if (!other.equals(server) && other.server().isWritable()) {
                reasons.remove(placeOf(other));
            }
        }
        switch (verdict.get()) {
            case Verdict.Wait(var _, var reason) -> throw new ServerRefusedException(reason);
            case Verdict.Hold(var _, var reason) -> throw report.hold(placeOf(server), reason);
            case Verdict.Use _, Verdict.FailOver _ -> {}
        }
        return open(server, progress);
    }

    /** Returns the address that was chosen last, for use in messages. Thread-safe. */
    public String place() {
        return connector.place();
    }

    /** Returns the error for an operator whose command has failed. Thread-safe. */
    public FaultException unavailable(SQLException failure, Phrase remedy) {
        return connector.unavailable(failure, remedy);
    }

    private boolean haveAllAnswered() {
        return surveyed.size() == connector.size();
    }

    private String placeOf(ServerState server) {
        return connector.place(server.address());
    }

    private Session open(ServerState server, Session.Progress progress) throws SQLException {
        return connector
                .open(server.address(), progress)
                .closeOnFailure(
                        session -> {
                            if (!leadsTo(server, session)) {
                                throw ServerRefusedException.changed();
                            }
                            session.rollback();
                            return session;
                        });
    }

    /** A load balancer can send each connection to another member of a group. */
    private static boolean leadsTo(ServerState server, Session session) throws SQLException {
        return Server.of(session).equals(server.server())
                || (server.name().isGroup() && ServerName.of(session).equals(server.name()));
    }

    /**
     * Fails unless the session still leads to the chosen server. Call this before the node goes
     * back to older data, because a proxy can move an open connection to a server that lags.
     */
    public void requireChosen(Session session) throws SQLException {
        if (!Optional.of(Server.of(session)).equals(chosen.map(one -> one.server().server()))) {
            throw ServerRefusedException.changed();
        }
    }

    /** Fails unless a new connection of another thread may be used. Thread-safe. */
    public void admit(Session session) throws SQLException {
        Optional<ServerState> server =
                chosen.filter(one -> one instanceof Verdict.Use || known.get().term() == 0)
                        .map(Verdict::server)
                        .filter(one -> !permit.isBoundToOther(one.name().hash()));
        if (server.isEmpty() || !leadsTo(server.get(), session)) {
            throw ServerRefusedException.changed();
        }
        session.rollback();
    }

    /**
     * Lets this node write to the chosen server, and records that server as the primary if needed.
     * Call this again after each reload, because a dump may have replaced the record.
     */
    public void confirm(Session session) throws SQLException {
        Verdict verdict = chosen.orElseThrow(ServerRefusedException::changed);
        ServerState server = verdict.server();
        // After a promise, only a new survey shows whether the server is still the primary.
        if (!server.server().isWritable() || (isConfirmed && !permit.isGranted())) {
            throw ServerRefusedException.changed();
        }
        Primary recorded = PrimaryRows.read(session);
        if (recorded.databaseId() == DatabaseIdentity.NONE) {
            DatabaseIdentity.assign(session);
        }
        if (!isUpToDate(recorded, server)) {
            record(session, verdict);
        }
        session.rollback();
        recorded = PrimaryRows.read(session);
        session.rollback();
        known.set(recorded);
        if (!permit.grant(server)) {
            throw new ServerRefusedException(OTHER_FAILOVER);
        }
        chosen = Optional.of(new Verdict.Use(server));
        isConfirmed = true;
        clock.reset();
        boolean hasLostMember =
                server.name().isGroup()
                        && usedAddress >= 0
                        && surveyed.stream()
                                .noneMatch(
                                        one ->
                                                one.address() == usedAddress
                                                        && one.server().isWritable());
        if (hasLostMember || (used.term() > 0 && !server.isNamedBy(used))) {
            report.failedOver(placeOf(server), server, recorded.term());
        } else if (usedAddress >= 0 && usedAddress != server.address()) {
            report.moved(placeOf(server));
        }
        used = recorded;
        usedAddress = server.address();
    }

    private boolean isUpToDate(Primary recorded, ServerState server) {
        return server.isNamedBy(recorded)
                && recorded.term() >= known.get().term()
                && recorded.isReplica() == isReplica(recorded, server);
    }

    /**
     * Returns whether the primary replicates. That counts only after a look at all other servers.
     */
    private boolean isReplica(Primary recorded, ServerState server) {
        boolean isCertain =
                haveAllAnswered() && !isConfirmed && server.replication() != Replication.UNKNOWN;
        return (isCertain || !server.isNamedBy(recorded))
                ? server.replication() == Replication.RUNNING
                : recorded.isReplica();
    }

    private void record(Session session, Verdict verdict) throws SQLException {
        ServerState server = verdict.server();
        session.rollback();
        ChangeLog.lock(session);
        Primary recorded = PrimaryRows.read(session);
        if (isUpToDate(recorded, server)) {
            return; // Another node was faster.
        }
        Primary newest = known.get().orNewer(recorded);
        boolean isNew = !server.isNamedBy(newest);
        if (isNew
                && newest.term() > known.get().term()
                && newest.continues(known.get().databaseId())) {
            known.learn(newest); // Another node has recorded a different server since the survey.
            throw new ServerRefusedException(OTHER_FAILOVER);
        }
        if (isNew
                && newest.term() > 0
                && verdict instanceof Verdict.FailOver(var _, var isRestored)) {
            PeerAnswers answers = obtainPromises(server);
            if (!haveAllAnswered() && !answers.isComplete()) {
                throw new ServerRefusedException(FailoverRule.unreachableNodes());
            }
            if (!isRestored
                    && ServerState.lacks(session, recorded.databaseId(), positions(answers))) {
                throw ServerRefusedException.changed();
            }
        }
        WriteBatch batch = new WriteBatch(session.dialect());
        PrimaryRows.write(
                batch,
                server.asPrimary(newest.term() + (isNew ? 1 : 0), isReplica(recorded, server)));
        batch.commit(session);
    }

    /** Fails unless all nodes that answer promise to write only to this server. */
    private PeerAnswers obtainPromises(ServerState server) throws SQLException {
        long name = server.name().hash();
        if (!permit.promise(name)) {
            throw new ServerRefusedException(OTHER_FAILOVER);
        }
        PeerAnswers answers = ask(OptionalLong.of(name));
        long databaseId = served.get().databaseId();
        Optional<String> writer =
                answers.find(
                        use -> use.process().isPresent() && use.primary().continues(databaseId));
        if (writer.isPresent()) {
            throw new ServerRefusedException(FailoverRule.stillWrites(writer.get()));
        }
        if (answers.find(use -> use.promised().orElse(name) != name).isPresent()) {
            throw new ServerRefusedException(OTHER_FAILOVER);
        }
        return answers;
    }

    /** Returns whether this node may write on the worker's connection. Thread-safe. */
    public boolean mayWrite() {
        return permit.isGranted();
    }

    /** Records that the worker has closed its connection. */
    public void disconnected() {
        isConfirmed = false;
        permit.revoke();
    }

    /**
     * Returns whether this node should reconnect, because the other nodes use another server. They
     * may have failed over while this node was unreachable. Thread-safe.
     */
    public boolean haveOthersMoved() {
        long databaseId = served.get().databaseId();
        PeerAnswers answers = ask(OptionalLong.empty());
        Primary newest =
                answers.all().stream()
                        .map(ServerUse::primary)
                        .filter(one -> one.continues(databaseId))
                        .reduce(known.get(), Primary::orNewer);
        return newest.server() != known.get().server()
                || chosen.filter(own -> hasBetterMember(own.server(), answers)).isPresent();
    }

    /** Gathers the nodes on one member of a group, because writes on different members conflict. */
    private boolean hasBetterMember(ServerState own, PeerAnswers answers) {
        long ownWriters = 1 + answers.writersOf(own.process());
        return own.name().isGroup()
                && surveyed.stream()
                        .filter(one -> one.name().equals(own.name()) && one.server().isWritable())
                        .anyMatch(
                                one ->
                                        answers.writersOf(one.process())
                                                        + (one.address() < own.address() ? 1 : 0)
                                                > ownWriters);
    }

    /** Returns whether a failover waits for an operator. Thread-safe. */
    public boolean isHolding() {
        return report.isHolding();
    }

    /**
     * Connects to the server to which an operator's command must write. Fails if that would be
     * unsafe, or if the command would save more data on another node. Thread-safe.
     */
    public Decision openForOperator() throws SQLException {
        Map<Integer, SQLException> failures = new TreeMap<>();
        FailoverRule rule = survey(Session.Progress.NONE, failures);
        Verdict verdict = rule.decide().orElseThrow(() -> SqlErrors.mostUseful(failures.values()));
        ServerState server = verdict.server();
        Optional<Primary> next =
                switch (verdict) {
                    case Verdict.Use _ -> Optional.empty();
                    case Verdict.Wait(var _, var reason) ->
                            throw new ServerRefusedException(reason);
                    case Verdict.FailOver _ when rule.newest().term() == 0 -> Optional.empty();
                    case Verdict.FailOver _, Verdict.Hold _ -> {
                        requireNewest(rule.peers());
                        obtainPromises(server);
                        yield Optional.of(
                                server.asPrimary(
                                        rule.newest().term() + 1,
                                        server.replication() == Replication.RUNNING));
                    }
                };
        return new Decision(open(server, Session.Progress.NONE), next);
    }

    private void requireNewest(PeerAnswers answers) throws SQLException {
        Position own = served.get();
        Optional<String> ahead =
                answers.find(
                        use ->
                                use.position().databaseId() == own.databaseId()
                                        && use.position().revision() > own.revision());
        if (ahead.isPresent()) {
            throw new ServerRefusedException(
                    new Phrase("node {node} has newer configurations, so run the command there")
                            .with("node", ahead.get()));
        }
    }
}
