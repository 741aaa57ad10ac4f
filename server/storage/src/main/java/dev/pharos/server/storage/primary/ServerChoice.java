package dev.pharos.server.storage.primary;

import static java.util.Objects.requireNonNull;

import dev.pharos.core.model.Fault;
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
import dev.pharos.server.storage.changelog.DatabaseIdentity;
import dev.pharos.server.storage.connection.Connector;
import dev.pharos.server.storage.connection.Server;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.dialect.SqlErrors;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Connects this node to the server that the {@link FailoverRule} chooses.
 *
 * <p>The methods block. They must be called on the thread of {@code DatabaseWorker}, unless they
 * are marked as thread-safe.
 */
public final class ServerChoice {
    private final Connector connector;
    private final Supplier<Position> served;
    private final PrimaryRecorder recorder;
    private final PeerAgreement agreement;
    private final FailoverReport report;

    private volatile Function<OptionalLong, PeerAnswers> peers;

    /** The server of the worker's last connection, unless it was refused. */
    private volatile Optional<Choice> chosen = Optional.empty();

    /** The primary and the address to which this node wrote last. */
    private Primary used;

    private volatile int usedAddress = -1;

    /** An accepted server. With an objection, the node may read from it, but not write to it. */
    private record Choice(
            FailoverRule rule, Verdict verdict, Optional<Phrase> objection, boolean isConfirmed) {
        ServerState server() {
            return verdict.server();
        }
    }

    /**
     * A connection for an operator's decision.
     *
     * @param primary the record that the transaction must write, if the decision is a failover
     * @param hasAllChanges whether the server has this node's database, with every change
     */
    public record Decision(Session session, Optional<Primary> primary, boolean hasAllChanges)
            implements AutoCloseable {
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
        this.recorder = new PrimaryRecorder(dependencies.copy());
        this.used = recorder.known();
        boolean isStandalone = dependencies.cluster().equals(ClusterStore.STANDALONE);
        this.peers = _ -> isStandalone ? PeerAnswers.STANDALONE : PeerAnswers.UNKNOWN;
        this.agreement =
                new PeerAgreement(
                        runtime, hasFailed, recorder::known, served, one -> peers.apply(one));
        String options = dependencies.copy().commandOptions();
        this.report =
                new FailoverReport(
                        runtime, dependencies.findings(), options, settings.catchUpTime());
    }

    /** Starts to ask the other nodes, and returns this node's answers to them. Thread-safe. */
    public Function<OptionalLong, ServerUse> join(DatabasePeers others) {
        peers = others::askServers;
        return agreement::answer;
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
        agreement.beginSurvey();
        var survey = new ServerSurvey(served.get(), agreement.ask(OptionalLong.empty()));
        FailoverRule rule = survey.run(connector, progress, recorder.known(), failures);
        if (rule.databaseId() != DatabaseIdentity.NONE) {
            recorder.learn(rule.primary()); // A new node may have the URL of a wrong database.
        }
        rule.servers().forEach(one -> reasons.remove(placeOf(one)));
        failures.forEach((address, failure) -> reasons.put(connector.place(address), failure));
        Optional<Verdict> best = rule.decide();
        if (best.isEmpty() && (needsData || !connector.hasOthers())) {
            best = rule.readable().map(Verdict.Use::new);
        }
        chosen = Optional.empty();
        if (best.isEmpty()) {
            report.release();
            throw requireNonNull(failures.get(connector.index()));
        }
        Verdict verdict = best.get();
        connector.use(verdict.server().address());
        if (verdict instanceof Verdict.Refuse(var server, var reason)) {
            throw report.refuse(placeOf(server), server, reason);
        }
        Optional<Phrase> objection = agreement.objection(rule, verdict, survey.peers());
        if (objection.isEmpty()) {
            report.release();
        }
        chosen = Optional.of(new Choice(rule, verdict, objection, false));
        return open(verdict.server(), progress);
    }

    private String placeOf(ServerState server) {
        return connector.place(server.address());
    }

    private Session open(ServerState server, Session.Progress progress) throws SQLException {
        return connector
                .open(server.address(), progress)
                .closeOnFailure(session -> requireLeadsTo(server, session));
    }

    /** A load balancer can send each connection to another member of a group. */
    private static Session requireLeadsTo(ServerState server, Session session) throws SQLException {
        Server found = Server.of(session);
        if (!found.equals(server.server())
                && (server.role() != Role.MEMBER
                        || ServerName.of(session, Role.of(session, found)) != server.name())) {
            throw ServerRefusedException.changed();
        }
        session.rollback();
        return session;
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
        Choice choice = chosen.orElseThrow(ServerRefusedException::changed);
        if (choice.objection().isPresent()) {
            throw new ServerRefusedException(choice.objection().get());
        }
        boolean isRecorded =
                choice.verdict() instanceof Verdict.Use || recorder.known().term() == 0;
        if (!isRecorded || agreement.isBoundToOther(choice.server().name())) {
            throw ServerRefusedException.changed();
        }
        requireLeadsTo(choice.server(), session);
    }

    /**
     * Lets this node write to the chosen server, and records that server as the primary if needed.
     * Call this again after each reload, because a dump may have replaced the record.
     */
    public void confirm(Session session) throws SQLException {
        Choice choice = chosen.orElseThrow(ServerRefusedException::changed);
        ServerState server = choice.server();
        // After this node has lost its permit, only a new survey shows the primary.
        if (server.role() == Role.READ_ONLY || (choice.isConfirmed() && !agreement.isGranted())) {
            throw ServerRefusedException.changed();
        }
        if (choice.objection().isPresent()) {
            throw report.refuse(placeOf(server), server, choice.objection().get());
        }
        Primary recorded = recorder.record(session, server, () -> agree(session, choice));
        agreement.grant(server);
        Verdict use = new Verdict.Use(server);
        chosen = Optional.of(new Choice(choice.rule(), use, Optional.empty(), true));
        boolean isOtherMember =
                server.role() == Role.MEMBER && usedAddress >= 0 && usedAddress != server.address();
        if (isOtherMember || (used.term() > 0 && !used.names(server.name()))) {
            report.failedOver(placeOf(server), server, recorded.term());
        }
        used = recorded;
        usedAddress = server.address();
    }

    /** Checks a failover again after the promises, because a node may have written meanwhile. */
    private void agree(Session session, Choice choice) throws SQLException {
        if (choice.verdict() instanceof Verdict.FailOver(var server)) {
            PeerAnswers answers = agreement.obtainPromises(server.name());
            if (agreement.objection(choice.rule(), choice.verdict(), answers).isPresent()
                    || new ServerSurvey(served.get(), answers)
                            .lacksChanges(session, server.recorded().databaseId())) {
                throw ServerRefusedException.changed();
            }
        }
    }

    /** Returns whether this node may write on the worker's connection. Thread-safe. */
    public boolean mayWrite() {
        return agreement.isGranted();
    }

    /**
     * Returns whether this node cannot have missed a failover. A member of a group refuses commits
     * by itself when it is no longer the primary, so it needs no lease. Thread-safe.
     */
    public boolean mayPublish() {
        return agreement.hasLease()
                || chosen.filter(one -> one.server().role() == Role.MEMBER).isPresent();
    }

    /** Returns the fault for publications while the majority is silent. Thread-safe. */
    public Optional<Fault> whyCutOff() {
        return agreement.whyCutOff().filter(_ -> !mayPublish());
    }

    /** Records that the worker has closed its connection. */
    public void disconnected() {
        agreement.revoke();
    }

    /** Renews the lease, and makes the worker follow the other nodes' server. Thread-safe. */
    public void askPeers() {
        PeerAnswers answers = agreement.ask(OptionalLong.empty());
        if (chosen.filter(one -> one.rule().hasBetterMember(one.server(), answers)).isPresent()) {
            usedAddress = -1; // This move is no failover.
            agreement.revoke();
        }
    }

    /** Makes the worker choose again if its server has changed its role. Thread-safe. */
    public void checkRole(Session session) throws SQLException {
        Optional<ServerState> own = chosen.map(Choice::server);
        if (own.isPresent() && Role.of(session, Server.of(session)) != own.get().role()) {
            agreement.revoke();
        }
    }

    /** Returns whether a failover waits for an operator. Thread-safe. */
    public boolean awaitsOperator() {
        return report.awaitsOperator();
    }

    /**
     * Connects to the server to which an operator's command must write. Fails if that would be
     * unsafe, or if the command would save more data on another node. Thread-safe.
     */
    public Decision openForOperator() throws SQLException {
        Map<Integer, SQLException> failures = new TreeMap<>();
        var survey = new ServerSurvey(served.get(), agreement.ask(OptionalLong.empty()));
        FailoverRule rule =
                survey.run(connector, Session.Progress.NONE, recorder.known(), failures);
        Verdict verdict = rule.decide().orElseThrow(() -> SqlErrors.mostUseful(failures.values()));
        ServerState server = verdict.server();
        long term = rule.primary().term();
        if (verdict instanceof Verdict.Refuse(var _, var reason) && !report.awaitsOperator()) {
            throw new ServerRefusedException(reason);
        }
        Optional<Primary> next = Optional.empty();
        if (report.awaitsOperator() || (verdict instanceof Verdict.FailOver && term > 0)) {
            survey.requireNewest();
            agreement.obtainPromises(server.name());
            next = Optional.of(server.asPrimary(term + 1));
        }
        boolean hasAllChanges =
                rule.databaseId() != DatabaseIdentity.NONE
                        && server.recorded().databaseId() == rule.databaseId()
                        && server.data() != ServerState.Data.BEHIND;
        return new Decision(open(server, Session.Progress.NONE), next, hasAllChanges);
    }
}
