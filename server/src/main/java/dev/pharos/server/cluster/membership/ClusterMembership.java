package dev.pharos.server.cluster.membership;

import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.membership.ClusterStateFile.Stage;
import dev.pharos.server.cluster.report.ClusterFindings;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.NodeReport;
import dev.pharos.server.cluster.report.NodeReports;
import dev.pharos.server.cluster.report.NodeTrouble;
import dev.pharos.server.cluster.seed.SeedList;
import dev.pharos.server.cluster.seed.SeedListReader;
import dev.pharos.server.cluster.seed.SeedListWatcher;
import dev.pharos.server.cluster.transport.Handshake;
import dev.pharos.server.cluster.transport.PeerConnections;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.RepeatingTimer;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.ClusterView.RaftStatus;
import dev.pharos.server.spi.cluster.FormationControl;
import dev.pharos.server.spi.cluster.ListPreview;
import dev.pharos.server.spi.cluster.PeerLink;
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
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes this node a member of a cluster, and keeps the cluster's members in line with the seed
 * lists. A round of checks runs at regular intervals, and at once when something changes.
 *
 * <p>Thread: rounds run one after the other, and may block. All other methods may be called from
 * any thread.
 */
public final class ClusterMembership implements FormationControl, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.cluster");

    private final NodeRuntime runtime;
    private final PeerConnections connections;
    private final Handshake self;
    private final SeedListWatcher seedWatcher;
    private final ClusterStateFile stateFile;
    private final Memory memory;
    private final Timing timing;
    private final NodeReports reports;
    private final MemberAddresses addresses;
    private final PeerCapabilities peers;
    private final ClusterFounder founder;
    private final MembershipChanger changer;
    private final RepeatingTimer rounds = new RepeatingTimer();
    private final MembershipView view = new MembershipView(this);
    private final AtomicInteger requestedRounds = new AtomicInteger();
    private final CompletableFuture<Void> firstRound = new CompletableFuture<>();
    private volatile @Nullable ConsensusGroup group;
    private volatile boolean empty = true;
    private volatile boolean isDeciding;

    /** Whether the last write of the state file failed, so that it is out of date. */
    private boolean isFileOutdated;

    private volatile StateMemoryLimits peerMemoryLimits = StateMemoryLimits.NONE;
    private volatile NodeTrouble trouble = NodeTrouble.NONE;
    private volatile IntSupplier usedLevel = FeatureLevel.FIRST::number;
    private volatile Optional<Fault> removedReason = Optional.empty();

    private volatile MembershipObserver observer = _ -> {};

    /**
     * Intervals and timeouts.
     *
     * @param portOffset distance from a node's HTTP port to its peer port
     * @param roundInterval interval between rounds if nothing changes
     * @param reportMaxAge how long the report of a node is valid
     * @param firstRoundTimeout how long a start waits until all listed nodes have been tried
     * @param removalDelay how long a member must be missing from all lists before it is removed
     * @param dnsRemovalDelay the same for a list by DNS name if the number of nodes is not set,
     *     because the name drops nodes that are down
     * @param stableTime how long the nodes behind a DNS name must agree before one of them founds
     *     the cluster
     */
    public record Timing(
            int portOffset,
            Duration roundInterval,
            Duration reportMaxAge,
            Duration firstRoundTimeout,
            Duration removalDelay,
            Duration dnsRemovalDelay,
            Duration stableTime) {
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
     * Components that membership works with.
     *
     * @param self the handshake that this node sends
     * @param foundingHook further steps to be done before this node founds a cluster
     */
    public record Dependencies(
            PeerConnections connections,
            Handshake self,
            SeedListWatcher seedWatcher,
            ClusterStateFile stateFile,
            FoundingHook foundingHook,
            Memory memory) {}

    /**
     * Memory available for replicated state.
     *
     * @param own limits of this node
     * @param assumed limits assumed for a node that does not report any
     */
    public record Memory(StateMemoryLimits own, StateMemoryLimits assumed) {
        /** No limits. */
        public static final Memory UNLIMITED =
                new Memory(StateMemoryLimits.NONE, StateMemoryLimits.NONE);
    }

    /** Steps to be done before this node founds a cluster. */
    public interface FoundingHook {
        /**
         * Runs the steps, whose result is durable on return. May be repeated. Blocks.
         *
         * @throws IOException in one line, why it failed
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

        this.founder = new ClusterFounder(runtime, dependencies, timing.stableTime());
        this.changer = new MembershipChanger(runtime, timing, this::requestRound);
        this.reports =
                new NodeReports(
                        runtime,
                        connections,
                        timing.portOffset(),
                        timing.reportMaxAge(),
                        this::requestRound);
        this.addresses =
                new MemberAddresses(
                        stateFile, reports, new MemberLookup(connections, this::requestRound));
        this.peers = new PeerCapabilities(self.id(), reports, stateFile, this::voters);
    }

    /**
     * Starts the rounds. A node that was in a cluster before, or has data, takes part in the Raft
     * group on return; one without data does so later. Blocks for a moment.
     *
     * @param hasData whether the folder of the Raft group contains anything
     * @throws IOException in one line, why this node cannot take part in its present state
     */
    public void start(ConsensusGroup raftGroup, boolean hasData) throws IOException {
        group = raftGroup;
        empty = !hasData;
        Stage stage = stateFile.content().stage();
        stateFile.requireLog(hasData);
        stateFile.content().cluster().ifPresent(connections::setCluster);
        if (stage == Stage.REMOVED) {
            setRemoved(true);
        }
        reports.start();
        addresses.start(this::observe);
        connections.addStatusListener(this::requestRound);
        raftGroup.onChange(this::requestRound);
        seedWatcher.start(this::requestRound);
        rounds.start(runtime, timing.roundInterval(), runtime.tasks(), this::requestRound);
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
        if (observation.findDuplicate().isPresent() || stage == Stage.NONE) {
            if (now instanceof ClusterFormation.Refuse refused) {
                throw new FindingException(refused.finding());
            }
        }
        switch (stage) {
            case NONE -> founder.found(group());
            case FOUNDING -> group().bootstrap();
            case JOINING, MEMBER, REMOVED -> group().join();
        }
    }

    private ConsensusGroup group() {
        ConsensusGroup now = group;
        if (now == null) {
            throw new IllegalStateException("not begun");
        }
        return now;
    }

    /** Returns the status of the cluster. */
    public ClusterView view() {
        return view;
    }

    /** Order: before {@link #start}. */
    public void setObserver(MembershipObserver next) {
        observer = next;
    }

    /** Returns the refusal of a node whose store is not the cluster's store. */
    Optional<Fault> storeMismatch() {
        return observer.storeMismatch();
    }

    /** Tells all nodes why this one is not fit to lead or to take clients. */
    void reportTrouble(NodeTrouble now) {
        if (!now.equals(trouble)) {
            trouble = now;
            requestRound();
        }
    }

    /** Returns the trouble that a node reports; empty if it is silent, or of an earlier release. */
    Optional<NodeTrouble> troubleOf(NodeId node) {
        return reports.of(node)
                .filter(report -> report.sentAtMillis().isPresent())
                .map(NodeReport::trouble);
    }

    /** Sets the feature level that the log has used, which a node needs to be added. */
    public void requireLevel(IntSupplier level) {
        usedLevel = level;
    }

    /** Returns why this node serves nothing, if it was removed from its cluster. */
    Optional<Fault> removedReason() {
        return removedReason;
    }

    /** Returns the lowest memory limits of all other nodes. */
    public StateMemoryLimits peerMemoryLimits() {
        return peerMemoryLimits;
    }

    /** Returns why there is no leader, as far as this node can see. */
    public NoLeaderReason noLeader() {
        return NoLeaderReason.determine(currentStatus());
    }

    @Override
    public void formWithout(String text) {
        founder.formWithout(text);
        requestRound();
    }

    /** Returns the feature levels of the other members. */
    public MemberLevels levels() {
        return peers;
    }

    /** Stops the rounds. */
    @Override
    public void close() {
        rounds.close();
        seedWatcher.close();
    }

    /** Requests a round. Thread: any; never blocks. */
    private void requestRound() {
        if (requestedRounds.getAndIncrement() == 0) {
            runtime.tasks().execute(this::run);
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
        peerMemoryLimits = peers.smallestLimits(memory.assumed());
        ClusterObservation observation = observe();
        if (observation.isComplete()) {
            firstRound.complete(null);
        }
        observer.observe(observation);
        reports.broadcast(observation.own().withDetails(observer.details()));
        if (!isDeciding) {
            return;
        }
        try {
            if (stateFile.content().stage() == Stage.NONE) {
                founder.form(group(), observation);
            } else {
                updateMembership(observation);
            }
        } catch (IOException e) {
            isDeciding = false;
            founder.setFormation(
                    new ClusterFormation.Refuse(
                            FindingKind.NOT_TAKING_PART.at(
                                    ClusterFindings.CLUSTER, String.valueOf(e.getMessage()))));
            LOG.error("this node does not take part in the cluster: {}", e.getMessage());
        }
    }

    /**
     * Saves the known addresses and changes members. If the file cannot be written, the node
     * remains a member and tries again.
     */
    private void updateMembership(ClusterObservation observation) {
        addresses.lookUp(observation);
        setRemoved(isRemoved(observation));
        try {
            addresses.save(observation, voters(), isLeading(), removedReason.isPresent());
            isFileOutdated = false;
            if (isLeading()) {
                changer.change(group(), observation, membership());
            }
        } catch (IOException e) {
            if (!isFileOutdated) {
                LOG.warn("addresses of members not saved, will try again: {}", e.getMessage());
            }
            isFileOutdated = true;
        }
    }

    /**
     * The log of a node that was away at its removal still names it as a member, so other nodes are
     * believed too. A node that a DNS name has dropped only waits to be added again: if it stopped
     * being ready, a name that lists ready nodes would never list it.
     */
    private boolean isRemoved(ClusterObservation observation) {
        if (observation.votesWithLeader() || observation.seedList().dnsName().isPresent()) {
            return false;
        }
        List<NodeId> voters = observation.own().voters();
        boolean isOut = !voters.isEmpty() && !voters.contains(self.id());
        return removedReason.isPresent()
                || (stateFile.content().stage() == Stage.MEMBER
                        && (isOut || addresses.isUnknownToMembers()));
    }

    private void setRemoved(boolean isRemoved) {
        if (isRemoved == removedReason.isPresent()) {
            return;
        }
        String cluster = stateFile.content().cluster().orElseThrow();
        if (isRemoved) {
            NodeAddress own = stateFile.content().known().getOrDefault(self.id(), self.address());
            Finding finding = FindingKind.NODE_REMOVED.at(own, cluster, addresses.entryAt(own));
            founder.setFormation(new ClusterFormation.Refuse(finding));
            removedReason = Optional.of(new Fault.Unavailable(finding.cause(), finding.remedy()));
            LOG.info("no longer serving cluster={}", cluster);
        } else {
            founder.setFormation(new ClusterFormation.Join(cluster));
            removedReason = Optional.empty();
            LOG.info("serving again cluster={}", cluster);
        }
    }

    private boolean isLeading() {
        return group().status().filter(now -> now.role() == RaftRole.LEADER).isPresent();
    }

    private MembershipChange.Membership membership() {
        ClusterStateFile.Content content = stateFile.content();
        return new MembershipChange.Membership(
                content.cluster().orElseThrow(), voters(), content.known(), usedLevel.getAsInt());
    }

    private List<SeedNode> seeds() {
        return addresses.seeds(seedWatcher.current().seeds(), voters());
    }

    private List<NodeId> voters() {
        ConsensusGroup now = group;
        return now == null ? List.of() : now.members();
    }

    private Optional<RaftStatus> status() {
        ConsensusGroup now = group;
        return now == null ? Optional.empty() : now.status();
    }

    private ClusterObservation observe() {
        SeedList seedList = seedWatcher.current();
        ClusterStateFile.Content content = stateFile.content();
        NodeReport own =
                new NodeReport(
                                content.cluster(),
                                seedList.seeds(),
                                seedList.source(),
                                empty && content.stage() == Stage.NONE,
                                founder.excluded(),
                                status(),
                                voters(),
                                Optional.of(memory.own()))
                        .withTrouble(trouble)
                        .withDetails(observer.details());
        return new ClusterObservation(
                self, own, seedList, reports.statuses(seeds(), self::isSameRun));
    }

    /**
     * Returns what a list would do if all members had it. Blocks while host names are resolved.
     *
     * @param text absent: the list of this node
     */
    ListPreview preview(Optional<String> text) {
        if (!voters().contains(self.id()) || removedReason.isPresent()) {
            throw new FaultException(noLeader().fault());
        }
        SeedListReader reader = seedWatcher.reader();
        return new ListCheck(observe(), membership(), timing, reader.resolver())
                .preview(text.map(list -> ListCheck.readerOf(list, reader)).orElse(reader));
    }

    /** Returns why changes that the lists ask for are not made now. */
    List<Finding> obstacles(ClusterObservation observation) {
        return observation.votesWithLeader()
                ? MembershipChange.obstacles(observation, membership())
                : List.of();
    }

    public PeerLink link() {
        return connections;
    }

    /** Returns everything that status queries need. */
    public MembershipStatus currentStatus() {
        return new MembershipStatus(
                observe(),
                reports.raftStatuses(),
                founder.formation(),
                stateFile.content(),
                timing.portOffset(),
                runtime.steadyMillis());
    }

    /**
     * Knowledge of this node about the cluster at one moment.
     *
     * @param raftStatuses the last reported Raft status of each node
     * @param nowMillis on the same clock as the times in {@code observation}
     */
    public record MembershipStatus(
            ClusterObservation observation,
            Map<NodeId, RaftStatus> raftStatuses,
            ClusterFormation formation,
            ClusterStateFile.Content content,
            int portOffset,
            long nowMillis) {}
}
