package dev.pharos.server.cluster.raft;

import com.alipay.sofa.jraft.storage.LogStorage;
import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.codec.CommandBatchCodec;
import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.cluster.membership.ConsensusGroup;
import dev.pharos.server.cluster.raft.DiskSpaceGuard.WatchedFolder;
import dev.pharos.server.cluster.raft.member.ClusterAccess;
import dev.pharos.server.cluster.raft.member.ElectionTimeout;
import dev.pharos.server.cluster.raft.member.LeaderTerm;
import dev.pharos.server.cluster.raft.member.LeaderTracker;
import dev.pharos.server.cluster.raft.member.RaftMember;
import dev.pharos.server.cluster.raft.proposal.LogProgress;
import dev.pharos.server.cluster.raft.proposal.Proposal;
import dev.pharos.server.cluster.raft.proposal.ProposalForwarder;
import dev.pharos.server.cluster.raft.proposal.ProposalQueue;
import dev.pharos.server.cluster.raft.proposal.ProposalResult;
import dev.pharos.server.cluster.raft.proposal.ReadIndexBarrier;
import dev.pharos.server.cluster.raft.proposal.WriteAvailability;
import dev.pharos.server.cluster.raft.rpc.PeerRaftTransport;
import dev.pharos.server.cluster.raft.rpc.RaftTransport;
import dev.pharos.server.cluster.raft.snapshot.BackupFile;
import dev.pharos.server.cluster.raft.snapshot.SnapshotSource;
import dev.pharos.server.cluster.raft.storage.AppliedIndexFile;
import dev.pharos.server.cluster.raft.storage.DiskSpaceListener;
import dev.pharos.server.cluster.raft.storage.FileDisk;
import dev.pharos.server.cluster.raft.storage.VoteStorage;
import dev.pharos.server.metrics.Histogram;
import dev.pharos.server.metrics.LogMeter;
import dev.pharos.server.metrics.WriteTimer;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.MemberHealth;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.cluster.RaftControl;
import dev.pharos.server.spi.cluster.RaftRole;
import dev.pharos.server.spi.log.BackupSource;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.log.CommitHandler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The replicated log, which uses Raft to put all durable commands into the same order on every
 * node.
 *
 * <p>If a command is refused, it has not taken effect and never will. If a command was sent but its
 * outcome cannot be determined, it fails with {@link Fault.OutcomeUnknown}.
 */
public final class RaftLog implements CommandLog, BackupSource, RaftControl {
    static final Fault STOPPING =
            new Fault.Unavailable(
                    new Phrase("this node is stopping"), new Phrase("try another node"));

    private static final Duration DRAIN = Duration.ofSeconds(1);

    /** The longest time that {@link #close} waits for a starting member. */
    private static final Duration MEMBER_START_MAX = Duration.ofSeconds(10);

    /** The number of election timeouts after which a leader transfer counts as failed. */
    private static final long TRANSFER_TIMEOUTS = 2;

    private final NodeRuntime runtime;
    private final RaftSettings settings;
    private final Subjects subjects;

    private final ApplyBacklog backlog = new ApplyBacklog();
    private final WriteAvailability availability;
    private final NodeId self;
    private final LogProgress progress;
    private final LeaderTracker leaderTracker;
    private final ReadIndexBarrier readBarrier;
    private final SnapshotScheduler snapshots;
    private final ProposalQueue proposals;
    private final DiskSpaceGuard diskGuard;

    private final AppliedIndexFile appliedIndex;
    private final Optional<ClusterParts> clusterParts;
    private final Optional<MemberMonitor> monitor;
    private final LogStorage storage;
    private final LogLifecycle lifecycle;
    private final FileDisk folder;
    private final ElectionTimeout electionTimeout;
    private final Dependencies dependencies;
    private final LocalMember local = new LocalMember(backlog);

    /** Completes when this node's Raft member has started or has failed to start. */
    private volatile CompletableFuture<Void> memberStart = CompletableFuture.completedFuture(null);

    /**
     * The components that the Raft log uses.
     *
     * @param snapshotSource saves and restores the state that {@code handler} changes. If it is
     *     empty, no snapshots are taken.
     * @param storage the function that opens the log storage in a folder. The storage reports a
     *     full disk to the given listener.
     * @param cluster the access to the other nodes, or empty on a standalone node. On a standalone
     *     node, the log is ready as soon as the node has elected itself.
     */
    public record Dependencies(
            CommitHandler handler,
            Optional<SnapshotSource> snapshotSource,
            BiFunction<Path, DiskSpaceListener, LogStorage> storage,
            Optional<ClusterAccess> cluster,
            LogMeter meter,
            Subjects subjects) {}

    /** The components that exist only in a cluster. */
    private record ClusterParts(
            ProposalForwarder forwarder, PeerRaftTransport transport, MajorityCheck majority) {}

    private RaftLog(NodeRuntime runtime, RaftSettings settings, Dependencies dependencies)
            throws IOException {
        this.runtime = runtime;
        this.settings = settings;
        this.dependencies = dependencies;
        this.subjects = dependencies.subjects();

        this.self = new NodeId(settings.member().self());
        Optional<String> name = dependencies.cluster().map(all -> all.network().nameOf(self));
        this.availability = name.map(WriteAvailability::new).orElseGet(WriteAvailability::new);
        this.leaderTracker =
                new LeaderTracker(runtime, self, dependencies.cluster().map(local::withCatchUp));
        Optional<LagExplainer> lag =
                name.map(own -> new LagExplainer(own, availability, leaderTracker));
        this.progress =
                new LogProgress(
                        runtime,
                        settings.timeout(),
                        leaderTracker,
                        lagCauseOf(lag, leaderTracker),
                        local::catchUp);
        this.readBarrier = new ReadIndexBarrier(runtime, availability, progress, local::readIndex);
        this.clusterParts =
                dependencies.cluster().map(cluster -> createClusterParts(cluster.network()));
        var sender =
                new EntrySender(
                        self, local, clusterParts.map(ClusterParts::forwarder), settings.timeout());
        this.snapshots =
                new SnapshotScheduler(
                        runtime,
                        dependencies.snapshotSource(),
                        settings.snapshots(),
                        clusterParts.map(all -> all.transport().transfers()));

        this.proposals =
                new ProposalQueue(
                        runtime,
                        settings.limits(clusterParts.isPresent()),
                        availability,
                        progress,
                        readBarrier,
                        sender::send,
                        dependencies.meter().batches());

        Path home = settings.member().folder();
        this.diskGuard =
                new DiskSpaceGuard(
                        runtime,
                        availability,
                        WatchedFolder.of(home, dependencies.meter()),
                        proposals::run);
        WriteTimer writes = dependencies.meter().writes();
        this.lifecycle =
                new LogLifecycle(runtime.loop("log"), availability, proposals, readBarrier, writes);
        var watched =
                new MemberMonitor.Watched(
                        self,
                        availability,
                        progress,
                        leaderTracker,
                        backlog,
                        proposals,
                        readBarrier,
                        diskGuard,
                        writes);
        this.monitor =
                clusterParts.map(
                        all ->
                                new MemberMonitor(
                                        runtime, watched, lag.orElseThrow(), all.transport()));
        Consumer<Phrase> onFullDisk =
                clusterParts.isEmpty() ? lifecycle::failStartOnFullDisk : _ -> {};
        this.storage =
                dependencies
                        .storage()
                        .apply(settings.member().log(), diskGuard.listener(onFullDisk));
        this.folder = FileDisk.at(home, Histogram.ofTimes());
        this.appliedIndex = new AppliedIndexFile(folder);

        this.electionTimeout =
                new ElectionTimeout(
                        runtime, leaderTracker, settings.member(), local::checkLeaderEvery);
    }

    private RaftMember.Dependencies memberDependencies() {
        var parts =
                new CommandStateMachine.LogParts(
                        subjects,
                        backlog,
                        proposals,
                        snapshots,
                        appliedIndex,
                        leaderTracker,
                        lifecycle);
        var stateMachine =
                new CommandStateMachine(
                        dependencies.handler(), parts, this::onLeadershipBegin, this::appliedAll);
        var transport =
                clusterParts.<RaftTransport>map(ClusterParts::transport).orElse(RaftTransport.NONE);
        var votes =
                new VoteStorage.Listener(
                        diskGuard.retryingListener(
                                () -> member().filter(RaftMember::flushVote).isPresent()),
                        failure ->
                                lifecycle.broken(
                                        new Phrase("this member cannot save its vote to disk"),
                                        failure),
                        dependencies.meter().writes());
        Runnable replay = () -> stateMachine.replay(storage);
        return new RaftMember.Dependencies(
                stateMachine, replay, storage, folder, transport, votes, electionTimeout);
    }

    /** Lets other nodes call this log. The constructor must have finished by then. */
    private void serve(PeerNetwork network) {
        leaderTracker.onEnd(raftGroup()::onLeadershipEnd);
        network.addListener(electionTimeout);
        network.addListener((_, isReached) -> onReachChange(isReached));
        clusterParts.orElseThrow().forwarder().serve(this::proposeForwarded);
    }

    private void onReachChange(boolean isReached) {
        if (isReached) {
            expectRecovery();
        }
    }

    private void onLeaderChange() {
        if (leaderTracker.leader().isPresent()) {
            expectRecovery();
            readBarrier.retry();
        }
    }

    /**
     * Lets requests wait again, because a new leader or a returning node may soon end the outage.
     */
    private void expectRecovery() {
        progress.rule().setOutage(false);
        proposals.check();
    }

    private ClusterParts createClusterParts(PeerNetwork network) {
        PeerRaftTransport transport = new PeerRaftTransport(runtime, network);
        return new ClusterParts(
                new ProposalForwarder(runtime, network, subjects),
                transport,
                new MajorityCheck(self, network, transport, leaderTracker));
    }

    private static Function<LogProgress, Fault> lagCauseOf(
            Optional<LagExplainer> lag, LeaderTracker tracker) {
        return progress -> lag.map(known -> known.cause(progress)).orElseGet(tracker::noLeader);
    }

    /**
     * Opens the log, and blocks while it restores the saved state. In a cluster, the log accepts
     * commands only after its {@link #group} has been founded or joined.
     *
     * @throws IOException if the log cannot be opened, with a one-line reason
     */
    public static RaftLog start(
            NodeRuntime runtime, RaftSettings settings, Dependencies dependencies)
            throws IOException {
        RaftLog log = new RaftLog(runtime, settings, dependencies);
        log.leaderTracker.onChange(log::onLeaderChange);
        if (dependencies.cluster().isPresent()) {
            log.serve(dependencies.cluster().get().network());
        } else {
            log.begin(settings.member().founders());
            log.awaitReady();
            log.startSnapshots();
        }
        return log;
    }

    private void begin(List<String> founders) throws IOException {
        try {
            local.set(
                    RaftMember.start(settings.member().with(founders), memberDependencies()),
                    clusterParts.map(ClusterParts::majority));
        } catch (IOException e) {
            throw lifecycle.startFailure().orElse(e);
        }
    }

    /** Starts to take snapshots, which keep the log short. */
    private void startSnapshots() {
        member().ifPresent(begun -> snapshots.start(begun::snapshot));
    }

    /**
     * Starts this node's Raft member in a cluster. {@code founders} lists the first members of a
     * new group. The list is empty when the node joins an existing group. Does nothing if the log
     * has ended.
     */
    void beginInGroup(List<String> founders) throws IOException {
        CompletableFuture<Void> start = new CompletableFuture<>();
        memberStart = start;
        try {
            if (!availability.isEnded()) {
                startMember(founders);
            }
        } finally {
            start.complete(null);
        }
    }

    private void startMember(List<String> founders) throws IOException {
        begin(founders);
        if (leaderTracker.leads()) {
            // This node was elected while begin() was running. onLeadershipBegin() could not read
            // the voters at that time, so read them now.
            noteMembers();
        }
        RaftMember own = member().orElseThrow();
        // A single member is already the leader. With the short timeout, JRaft would give a
        // joining node too little time to catch up.
        if (own.voters().size() > 1) {
            electionTimeout.started(
                    own.termAtStart(), clusterParts.orElseThrow().transport()::hasHeardLeader);
        }
        startSnapshots();
        monitor.orElseThrow().start(own, group());
    }

    /**
     * Returns this node's member of the Raft group, or empty if the member has not been started.
     */
    Optional<RaftMember> member() {
        return local.member();
    }

    /** Returns the index of the last entry that was applied to the state. */
    long lastAppliedIndex() {
        return snapshots.lastIndex();
    }

    /**
     * Returns the Raft group, which lists and changes the members.
     *
     * @throws IllegalStateException if this node runs standalone
     */
    public ConsensusGroup group() {
        return raftGroup();
    }

    private RaftGroup raftGroup() {
        PeerRaftTransport transport = clusterParts.orElseThrow(RaftLog::standalone).transport();
        return new RaftGroup(runtime, settings.member(), leaderTracker, transport, this);
    }

    /**
     * Returns the reason why this node refuses commands, or empty if it accepts them. Thread-safe.
     */
    public Optional<Fault> refusal() {
        return Optional.ofNullable(availability.refusal())
                .or(() -> outdatedIf(leaderTracker.reachableLeader().isPresent()));
    }

    /** Returns why this node is not current, unless the only cause is a missing majority. */
    public Optional<Fault> lagBehindLeader() {
        return outdatedIf(!progress.isMajoritySilent());
    }

    /**
     * Returns why this node is not current. Returns empty if {@code condition} is false and the
     * disk is healthy.
     */
    private Optional<Fault> outdatedIf(boolean condition) {
        return monitor.filter(one -> condition || one.diskTrouble().isPresent())
                .flatMap(MemberMonitor::whyLagging);
    }

    /** Explains why the barriers of this node do not succeed in time. */
    public Fault lagCause() {
        return progress.lagCause();
    }

    /**
     * Returns the health of this node's member.
     *
     * @throws IllegalStateException if this node runs standalone
     */
    public MemberHealth health() {
        return monitor.orElseThrow(RaftLog::standalone);
    }

    /** Returns this node's role, term and indexes in the group, or empty if it is not a member. */
    public Optional<ClusterView.RaftStatus> status() {
        return clusterParts.isPresent()
                ? group().status()
                : leaderTracker.leader().map(this::alone);
    }

    private ClusterView.RaftStatus alone(LeaderTerm own) {
        return new ClusterView.RaftStatus(
                RaftRole.LEADER,
                own.term(),
                Optional.of(self),
                Optional.of(self),
                snapshots.lastIndex(),
                Duration.ZERO,
                Duration.ZERO);
    }

    /**
     * Returns the file that stores the index of the last applied entry. The entries up to this
     * index are known to be committed, so a restarted node can apply them without waiting for a
     * leader.
     */
    public AppliedIndexFile appliedIndex() {
        return appliedIndex;
    }

    private void awaitReady() throws IOException {
        try {
            lifecycle.awaitReady();
        } catch (CompletionException e) {
            close();
            throw lifecycle.startFailure().orElse(new IOException(e));
        }
    }

    @Override
    public <O extends Outcome> CompletionStage<O> append(Command<O> command, Deadline deadline) {
        Proposal<O> proposal = new Proposal<>(command, subjects, progress.rule().begin(deadline));
        diskGuard.checkSpace();
        proposals.add(proposal);
        return proposal.reply();
    }

    @Override
    public CompletionStage<Void> barrier(Deadline deadline) {
        return readBarrier.await(deadline);
    }

    /**
     * Takes a backup. It waits for a read barrier first, so that the backup contains every write
     * that any node has acknowledged.
     */
    @Override
    public CompletionStage<Backup> take() {
        return barrier(Deadline.OPERATOR)
                .thenCompose(_ -> snapshots.now())
                .thenApply(_ -> newest());
    }

    @Override
    public CompletionStage<Void> takeSnapshot() {
        return snapshots.now();
    }

    @Override
    public CompletionStage<Void> transferLeadership(NodeId to) {
        return CompletableFuture.runAsync(() -> transfer(to), runtime.tasks());
    }

    /**
     * Transfers the leadership and waits for the result. If the target does not take over within an
     * election timeout, this node remains the leader.
     */
    private void transfer(NodeId to) {
        CompletableFuture<Void> another = leaderTracker.nextLeader();
        if (!leaderTracker.leads()) {
            throw notTransferred(new Phrase("the node that was asked is no longer the leader"));
        }
        if (member().filter(own -> own.transferLeadership(to.value())).isEmpty()) {
            throw notTransferred(
                    new Phrase(
                            "the target node is not a voting member, or cannot lead at the"
                                    + " moment"));
        }
        Duration timeout = settings.member().electionTimeout().multipliedBy(TRANSFER_TIMEOUTS);
        StageFailures.awaitQuietly(another, timeout);
        if (leaderTracker.leads()) {
            throw notTransferred(new Phrase("the target node did not take over in time"));
        }
    }

    private static FaultException notTransferred(Phrase reason) {
        return FaultException.unavailable(
                new Phrase("leadership was not transferred: {reason}").with("reason", reason),
                new Phrase("check the nodes with `pharos status`"));
    }

    private Backup newest() {
        try {
            return BackupFile.of(member().orElseThrow().newestSnapshot(), runtime.millis());
        } catch (IOException e) {
            throw FaultException.unavailable(
                    new Phrase("the backup could not be taken: {reason}")
                            .with("reason", Phrase.messageOf(e)),
                    new Phrase("see the log file"));
        }
    }

    /**
     * Stops the log. It first waits for the commands in flight, and then transfers the leadership
     * to another member if possible.
     */
    @Override
    public void close() {
        availability.stopAccepting(STOPPING);
        if (!availability.isEnded() && !availability.isFull()) {
            StageFailures.awaitQuietly(proposals.drained(), DRAIN);
            transferLeadership();
        }
        var _ = lifecycle.end(STOPPING);
        StageFailures.awaitQuietly(memberStart, MEMBER_START_MAX);
        snapshots.stop();
        if (availability.isFull()) {
            // A write is waiting for disk space, and closing the Raft member would wait for that
            // write. Shutting the storage down first ends the wait.
            storage.shutdown();
        }
        member().ifPresent(RaftMember::close);
    }

    private void transferLeadership() {
        CompletableFuture<Void> another = leaderTracker.nextLeader();
        if (leaderTracker.leads() && member().filter(RaftMember::transferLeadership).isPresent()) {
            StageFailures.awaitQuietly(another, settings.member().electionTimeout());
        }
    }

    /**
     * Proposes an entry that another node has forwarded. The entry is refused if this node's disk
     * is full.
     */
    private void proposeForwarded(ByteBuffer entry, long term, Consumer<ProposalResult> done) {
        diskGuard.checkSpace();
        Fault refusal = availability.refusal();
        if (refusal != null && availability.isFull()) {
            done.accept(new ProposalResult(ProposalResult.Kind.REFUSED, refusal.message()));
        } else {
            local.propose(entry, term, done);
        }
    }

    /** Proposes an entry without commands, unless this node refuses writes. */
    void appendEmpty(long term) {
        if (availability.refusal() == null) {
            member().ifPresent(own -> own.propose(CommandBatchCodec.emptyEntry(), term, _ -> {}));
        }
    }

    /**
     * Called on the JRaft thread when this node has become the leader and has received all earlier
     * committed entries.
     */
    private void onLeadershipBegin(long term) {
        leaderTracker.becomeLeader(term);
        noteMembers();
        proposals.retrySentBefore(term);
        lifecycle.setReadyAfter(backlog.allApplied());
        clusterParts.ifPresent(_ -> raftGroup().announceCommit());
    }

    /**
     * Passes the current voters to the {@link LeaderTracker}. This is needed because JRaft reports
     * only changes of the members. It does not report the members that a new leader starts with.
     */
    private void noteMembers() {
        if (clusterParts.isPresent()) {
            member().map(own -> own.voters().stream().map(NodeId::new).toList())
                    .ifPresent(leaderTracker::members);
        }
    }

    /**
     * Called on the JRaft thread when all entries committed so far have been passed to the state
     * machine.
     */
    private void appliedAll() {
        proposals.run();
        if (!proposals.hasEntryInFlight()) {
            clusterParts.ifPresent(_ -> raftGroup().announceCommit());
        }
    }

    private static IllegalStateException standalone() {
        return new IllegalStateException("this node runs standalone, not in a cluster");
    }
}
