package dev.pharos.server.cluster.membership;

import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.membership.ClusterStateFile.Stage;
import dev.pharos.server.cluster.report.ClusterFindings;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.HttpAnswers;
import dev.pharos.server.cluster.report.HttpProbe;
import dev.pharos.server.cluster.report.NodeReport;
import dev.pharos.server.cluster.report.NodeReports;
import dev.pharos.server.cluster.report.NodeTrouble;
import dev.pharos.server.cluster.report.SeedResolver;
import dev.pharos.server.cluster.report.SeedStatus;
import dev.pharos.server.cluster.seed.SeedList;
import dev.pharos.server.cluster.seed.SeedListReader;
import dev.pharos.server.cluster.seed.SeedListWatcher;
import dev.pharos.server.cluster.transport.Handshake;
import dev.pharos.server.cluster.transport.PeerConnections;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.RepeatingTimer;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.ClusterView.RaftStatus;
import dev.pharos.server.spi.cluster.FormationControl;
import dev.pharos.server.spi.cluster.ListPreview;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.cluster.RaftRole;
import dev.pharos.server.spi.cluster.SeedNode;
import dev.pharos.server.spi.finding.FindingException;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.log.MemberLevels;
import dev.pharos.server.spi.log.StateMemoryLimits;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes this node a member of a cluster, and keeps the cluster's members in sync with the node
 * lists. The work is done in periodic checks, called rounds. An extra round runs immediately when
 * something changes.
 *
 * <p>Rounds run one after the other, and may block. All other methods are thread-safe.
 */
public final class ClusterMembership implements FormationControl, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.cluster");

    private final NodeRuntime runtime;
    private final PeerConnections connections;
    private final Handshake self;
    private final SeedListWatcher seedWatcher;
    private final ClusterStateFile stateFile;
    private final StateMemoryLimits memory;
    private final Timing timing;
    private final NodeReports reports;
    private final MemberAddresses addresses;
    private final PeerCapabilities peers;
    private final ClusterFounder founder;
    private final HttpAnswers httpAnswers;
    private final Exclusion exclusion;
    private final ClusterRecovery recovery;
    private final MembershipChanger changer;
    private final SteadyState steadyState;
    private final RepeatingTimer rounds = new RepeatingTimer();
    private final MembershipView view = new MembershipView(this);
    private final AtomicInteger requestedRounds = new AtomicInteger();
    private final CompletableFuture<Void> firstRound = new CompletableFuture<>();
    private volatile @Nullable ConsensusGroup group;
    private volatile boolean hadData;
    private volatile boolean isDeciding;

    /** Whether the last write of the state file failed, which leaves the file out of date. */
    private boolean isFileOutdated;

    private volatile StateMemoryLimits peerMemoryLimits = StateMemoryLimits.NONE;
    private volatile NodeTrouble trouble = NodeTrouble.NONE;
    private volatile IntSupplier usedLevel = FeatureLevel.BASE::number;

    private volatile MembershipObserver observer = _ -> {};

    /**
     * The intervals and timeouts for managing the members.
     *
     * @param portOffset the offset from a node's HTTP port to its peer port
     * @param roundInterval the interval between membership checks if nothing changes
     * @param reportMaxAge how long the status report of a node is valid
     * @param firstRoundTimeout how long a starting node waits for its first connection attempts to
     *     all listed nodes
     * @param removalDelay how long a member must be missing from all node lists before it is
     *     removed
     * @param dnsRemovalDelay the removal delay if the node list is a DNS name and the number of
     *     nodes is not set. This delay is longer, because DNS also drops nodes that are only down.
     * @param stableTime how long the set of nodes behind a DNS name must stay unchanged before the
     *     cluster is founded
     */
    public record Timing(
            int portOffset,
            Duration roundInterval,
            Duration reportMaxAge,
            Duration firstRoundTimeout,
            Duration removalDelay,
            Duration dnsRemovalDelay,
            Duration stableTime) {
        Duration removalDelay(SeedList list) {
            return list.mayGrow() ? dnsRemovalDelay : removalDelay;
        }

        /** Returns the values for production. */
        public static Timing standard(int portOffset) {
            return new Timing(
                    portOffset,
                    Duration.ofMillis(500),
                    Duration.ofSeconds(3),
                    Duration.ofSeconds(2),
                    Duration.ofSeconds(5),
                    Duration.ofMinutes(5),
                    FormationDelay.STANDARD);
        }
    }

    /**
     * The components that this class uses.
     *
     * @param self the handshake that this node sends
     * @param foundingHook the code that runs before this node founds a cluster
     */
    public record Dependencies(
            PeerConnections connections,
            Handshake self,
            SeedListWatcher seedWatcher,
            ClusterStateFile stateFile,
            FoundingHook foundingHook,
            StateMemoryLimits memory,
            HttpProbe probe) {}

    /** Code that runs before this node founds a cluster. */
    public interface FoundingHook {
        /**
         * Runs the hook, and blocks until its result is safely on disk. May be called more than
         * once.
         *
         * @throws IOException if the hook fails, with a one-line reason
         */
        void run() throws IOException;
    }

    public ClusterMembership(NodeRuntime runtime, Dependencies dependencies, Timing timing) {
        this.runtime = runtime;
        this.connections = dependencies.connections();
        this.self = dependencies.self();
        this.seedWatcher = dependencies.seedWatcher();
        this.stateFile = dependencies.stateFile();

        this.memory = dependencies.memory();
        this.timing = timing;
        this.steadyState = new SteadyState(runtime);

        this.founder = new ClusterFounder(runtime, dependencies, timing.stableTime());
        this.changer = new MembershipChanger(runtime, timing, this::requestRound);
        this.reports =
                new NodeReports(
                        runtime,
                        connections,
                        timing.portOffset(),
                        timing.reportMaxAge(),
                        this::requestRound);
        this.addresses = new MemberAddresses(stateFile, reports, connections, this::requestRound);
        this.peers = new PeerCapabilities(self.id(), reports, stateFile, this::voters);
        this.httpAnswers = new HttpAnswers(runtime, dependencies.probe(), this::requestRound);
        this.exclusion = new Exclusion(self, stateFile, addresses);
        this.recovery =
                new ClusterRecovery(
                        runtime, dependencies, this::freshStatus, this::group, this::requestRound);
    }

    /**
     * Starts the periodic membership checks. If this node has data or was in a cluster before, it
     * takes part in the Raft group before this method returns. A node without data joins later.
     * Blocks briefly.
     *
     * @param hasData whether the Raft folder contains any data
     * @throws IOException if this node cannot take part in the cluster, with a one-line reason
     */
    public void start(ConsensusGroup raftGroup, boolean hasData) throws IOException {
        group = raftGroup;
        hadData = hasData;
        Stage stage = stateFile.content().stage();
        stateFile.requireLog(hasData);
        stateFile.content().cluster().ifPresent(connections::setCluster);
        exclusion.start();
        recovery.start();
        reports.start();
        addresses.start(this::observe);
        connections.addStatusListener(this::requestRound);
        raftGroup.onChange(this::requestRound);
        seedWatcher.start(this::requestRound);
        rounds.start(
                runtime,
                timing.roundInterval(),
                runtime.tasks(),
                () -> !isSteady() || reports.isRepetitionDue(),
                this::runPeriodicRound);
        if (hasData || stage != Stage.NONE) {
            takePart(stage);
        }
        isDeciding = true;
        requestRound();
    }

    private void takePart(Stage stage) throws IOException {
        requestRound();
        StageFailures.awaitQuietly(firstRound, timing.firstRoundTimeout());
        ClusterObservation observation = observe();
        ClusterFormation now = ClusterFormation.decide(observation);
        if (now instanceof ClusterFormation.Refuse refused
                && (observation.findDuplicate().isPresent() || stage == Stage.NONE)) {
            throw new FindingException(refused.finding());
        }
        // A member that was left behind must not serve its old data even for a moment.
        if (observation.findSuccessor().isPresent()
                && (stage == Stage.MEMBER || stage == Stage.REMOVED)) {
            exclusion.update(observation);
        }
        switch (stage) {
            case NONE -> founder.found(group());
            case FOUNDING -> group().bootstrap();
            case JOINING, MEMBER, REMOVED -> group().join();
        }
    }

    private ConsensusGroup group() {
        return Objects.requireNonNull(group, "the cluster membership has not been started");
    }

    /** Returns the status of the cluster. */
    public ClusterView view() {
        return view;
    }

    /**
     * Sets the observer that receives the result of each membership check. Call this before {@link
     * #start}.
     */
    public void setObserver(MembershipObserver next) {
        observer = next;
    }

    /**
     * Returns the error for clients if this node's configuration store is not the cluster's store.
     */
    Optional<Fault> storeMismatch() {
        return observer.storeMismatch();
    }

    /**
     * Tells the other nodes about a problem that makes this node unfit to lead or to serve clients.
     */
    void reportTrouble(NodeTrouble now) {
        if (!now.equals(trouble)) {
            trouble = now;
            requestRound();
        }
    }

    /**
     * Returns the problem that a node reports about itself, or {@code NONE} if the node is healthy.
     * The result is empty if the node has sent no status report recently.
     */
    Optional<NodeTrouble> troubleOf(NodeId node) {
        return reports.of(node).map(NodeReport::trouble);
    }

    /**
     * Sets the supplier of the feature level that a new node must support. This is the highest
     * version of the command set that occurs in the Raft log. A node with a lower level could not
     * read the log, and is not added.
     */
    public void requireLevel(IntSupplier level) {
        usedLevel = level;
    }

    /** Returns the error for clients if the cluster has gone on without this node. */
    Optional<Fault> removedReason() {
        return exclusion.reason();
    }

    ClusterRecovery recovery() {
        return recovery;
    }

    /** Returns the lowest memory limits of all other nodes. */
    public StateMemoryLimits peerMemoryLimits() {
        return peerMemoryLimits;
    }

    /** Returns the times that the clocks of the other nodes show now. */
    public List<Long> peerClocks() {
        return reports.clocks();
    }

    /** Returns why there is no leader, based on what this node knows. */
    public Fault noLeader() {
        return currentStatus().noLeader();
    }

    @Override
    public void formWithout(String text) {
        founder.formWithout(text, freshStatus().observation());
        requestRound();
    }

    /**
     * Returns the feature levels of the other members, which tell what Raft commands each member
     * supports.
     */
    public MemberLevels levels() {
        return peers;
    }

    /**
     * Returns the feature level in the last report of a node, or 0 if the node has not reported.
     */
    public int levelOf(NodeId node) {
        return Optional.ofNullable(reports.lastReports().get(node))
                .map(NodeReport::level)
                .orElse(0);
    }

    /** Returns whether a majority of the nodes does not answer, but may still be running. */
    boolean isCutOff() {
        return !isSteady() && connections.isCutOff(view().recent().nodes().size());
    }

    /** Returns whether every node in this node's view is a voter. */
    public boolean haveAllJoined() {
        List<NodeId> voters = voters();
        return view.now().nodes().stream()
                .allMatch(node -> node.id().filter(voters::contains).isPresent());
    }

    /** Stops the periodic membership checks. */
    @Override
    public void close() {
        rounds.close();
        seedWatcher.close();
    }

    /** See {@link ClusterView#isSteady}. */
    public boolean isSteady() {
        return steadyState.isSteady();
    }

    SteadyState steadyState() {
        return steadyState;
    }

    /** Requests an immediate membership check after a change. Thread-safe, and never blocks. */
    private void requestRound() {
        steadyState.noteChange();
        if (requestedRounds.getAndIncrement() == 0) {
            runtime.tasks().execute(this::run);
        }
    }

    private void runPeriodicRound() {
        if (requestedRounds.getAndIncrement() == 0) {
            run();
        }
    }

    private void run() {
        int done;
        do {
            done = requestedRounds.get();
            if (!rounds.isClosed()) {
                round();
            }
        } while (!requestedRounds.compareAndSet(done, 0));
    }

    private void round() {
        addresses.connectTo(seeds());
        peerMemoryLimits = peers.smallestLimits();
        httpAnswers.refresh(connectionStatuses());
        ClusterObservation observation = observe();
        if (observation.isComplete()) {
            firstRound.complete(null);
        }
        steadyState.observe(observation);
        observer.observe(observation);
        reports.broadcast(observation.own().withDetails(observer.details()));
        if (!isDeciding) {
            return;
        }
        try {
            if (founder.reconsider(observation) || recovery.advance(observation)) {
                requestRound();
            } else if (stateFile.content().stage() == Stage.NONE) {
                founder.form(group(), observation);
            } else {
                updateMembership(observation);
            }
        } catch (IOException e) {
            isDeciding = false;
            founder.setFormation(
                    new ClusterFormation.Refuse(
                            FindingKind.NOT_TAKING_PART
                                    .at(ClusterFindings.CLUSTER)
                                    .with("reason", Phrase.messageOf(e))));
            LOG.error("this node does not take part in the cluster: {}", e.getMessage());
        }
    }

    /**
     * Saves the addresses of the members. On the leader, this method also adds or removes members.
     * If the cluster state file cannot be written, the node remains a member and retries in the
     * next membership check.
     */
    private void updateMembership(ClusterObservation observation) {
        addresses.lookUp(observation);
        exclusion.update(observation);
        if (exclusion.isLeftBehind()) {
            return;
        }
        try {
            addresses.save(observation, voters(), isLeading(), exclusion.isRemoved());
            isFileOutdated = false;
            if (isLeading()) {
                changer.change(group(), membership(observation));
            }
        } catch (IOException e) {
            if (!isFileOutdated) {
                LOG.warn(
                        "cannot save the addresses of the members, will retry: {}", e.getMessage());
            }
            isFileOutdated = true;
        }
    }

    private boolean isLeading() {
        return group().status().filter(now -> now.role() == RaftRole.LEADER).isPresent();
    }

    private Membership membership(ClusterObservation observation) {
        ClusterStateFile.Content content = stateFile.content();
        return new Membership(
                observation,
                content.cluster().orElseThrow(),
                voters(),
                content.known(),
                usedLevel.getAsInt());
    }

    private List<SeedNode> seeds() {
        return addresses.seeds(seedWatcher.current().seeds(), voters());
    }

    /** Returns the members that the Raft log names, or an empty list if they are unknown. */
    public List<NodeId> voters() {
        ConsensusGroup now = group;
        return now == null ? List.of() : now.members();
    }

    Optional<RaftStatus> status() {
        return Optional.ofNullable(group).flatMap(ConsensusGroup::status);
    }

    private ClusterObservation observe() {
        SeedList seedList = seedWatcher.current();
        ClusterStateFile.Content content = stateFile.content();
        NodeReport own =
                new NodeReport(
                        content.cluster(),
                        seedList.seeds(),
                        seedList.source(),
                        isEmpty(content.stage()),
                        founder.excluded(),
                        status(),
                        voters(),
                        memory,
                        FeatureLevel.CURRENT.number(),
                        trouble,
                        Optional.empty(),
                        observer.details());
        var resolver =
                new SeedResolver(
                        self,
                        content.known(),
                        connections.callers(),
                        httpAnswers::of,
                        timing.portOffset(),
                        runtime.steadyMillis());
        return new ClusterObservation(self, own, seedList, resolver.resolve(connectionStatuses()));
    }

    private List<SeedStatus> connectionStatuses() {
        return reports.statuses(seeds(), self::isSameRun);
    }

    /**
     * Returns whether this node has no data. Each Raft log begins with an entry that names the
     * voters.
     */
    private boolean isEmpty(Stage stage) {
        return (stage == Stage.NONE || stage == Stage.JOINING)
                && (status().isPresent() ? voters().isEmpty() : !hadData);
    }

    /**
     * Previews how the members would change if all of them had the given node list. Blocks while
     * host names are resolved.
     *
     * @param text the node list, or empty to use this node's own list
     */
    ListPreview preview(Optional<String> text) {
        if (!voters().contains(self.id()) || removedReason().isPresent()) {
            throw new FaultException(noLeader());
        }
        SeedListReader reader = seedWatcher.reader();
        ClusterObservation observation = observe();
        return new ListCheck(observation, membership(observation), timing, reader.resolver())
                .preview(text.map(list -> ListCheck.readerOf(list, reader)).orElse(reader));
    }

    /**
     * Returns a warning for each membership change that is blocked. The warning says why the node
     * cannot be added or removed yet.
     */
    List<Finding> obstacles(ClusterObservation observation) {
        return observation.votesWithLeader() ? membership(observation).obstacles() : List.of();
    }

    public PeerNetwork network() {
        return connections;
    }

    /** Returns everything that this node currently knows about the cluster, for status queries. */
    public MembershipStatus currentStatus() {
        return new MembershipStatus(
                observe(),
                reports.lastReports(),
                exclusion
                        .finding()
                        .<ClusterFormation>map(ClusterFormation.Refuse::new)
                        .orElseGet(founder::formation),
                stateFile.content(),
                timing.portOffset(),
                runtime.steadyMillis());
    }

    /** Returns the status after asking each absent node over HTTP. Blocks. */
    private MembershipStatus freshStatus() {
        httpAnswers.refreshNow(connectionStatuses());
        return currentStatus();
    }
}
