package dev.pharos.server.cluster.raft;

import com.alipay.sofa.jraft.storage.LogStorage;
import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.codec.CommandBatchCodec;
import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.cluster.membership.ConsensusGroup;
import dev.pharos.server.cluster.membership.NoLeaderReason;
import dev.pharos.server.cluster.raft.DiskSpaceGuard.WatchedFolder;
import dev.pharos.server.cluster.raft.member.ClusterAccess;
import dev.pharos.server.cluster.raft.member.ElectionTimeout;
import dev.pharos.server.cluster.raft.member.LeaderTerm;
import dev.pharos.server.cluster.raft.member.LeaderTracker;
import dev.pharos.server.cluster.raft.member.RaftMember;
import dev.pharos.server.cluster.raft.proposal.Proposal;
import dev.pharos.server.cluster.raft.proposal.ProposalBatch;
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
import dev.pharos.server.cluster.raft.storage.LogException;
import dev.pharos.server.cluster.raft.storage.VoteStorage;
import dev.pharos.server.metrics.Histogram;
import dev.pharos.server.metrics.LogMeter;
import dev.pharos.server.metrics.WriteTimer;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.MemberHealth;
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
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replicated log that brings all durable commands into one order, kept by a Raft group.
 *
 * <p>A refused command has not happened and never will. A command that was sent and whose outcome
 * cannot be found out fails with {@link Fault.OutcomeUnknown}.
 */
public final class RaftLog implements CommandLog, BackupSource, RaftControl {
    static final Fault STOPPING = new Fault.Unavailable("this node is stopping", "try another one");

    private static final Duration DRAIN = Duration.ofSeconds(1);

    /** Number of election timeouts after which a transfer of leadership counts as failed. */
    private static final long TRANSFER_TIMEOUTS = 2;

    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.raft");

    private final NodeRuntime runtime;
    private final RaftSettings settings;
    private final Subjects subjects;
    private final Executor loop;
    private final ApplyBacklog backlog = new ApplyBacklog();
    private final WriteAvailability availability;
    private final NodeId self;
    private final LeaderTracker leaderTracker;
    private final ReadIndexBarrier readBarrier;
    private final SnapshotScheduler snapshots;
    private final ProposalQueue proposals;
    private final DiskSpaceGuard diskGuard;
    private final WriteTimer writes;
    private final AppliedIndexFile appliedIndex;
    private final Optional<ClusterParts> clusterParts;
    private final Optional<MemberMonitor> monitor;
    private final LogStorage storage;
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CompletableFuture<Void> firstBarrier = new CompletableFuture<>();
    private final RaftMember.Dependencies memberDependencies;
    private volatile @Nullable RaftMember member;

    /**
     * Components of the log besides its settings.
     *
     * @param snapshotSource snapshots of the state that {@code handler} changes; if absent, no
     *     snapshot is taken
     * @param storage opens the log in a folder and reports when the disk is full
     * @param cluster if absent, this node runs alone, and the log is ready when it has elected
     *     itself
     */
    public record Dependencies(
            CommitHandler handler,
            Optional<SnapshotSource> snapshotSource,
            BiFunction<Path, DiskSpaceListener, LogStorage> storage,
            Optional<ClusterAccess> cluster,
            LogMeter meter,
            Subjects subjects) {
        /** Components of a log with the subjects of this release. */
        public Dependencies(
                CommitHandler handler,
                Optional<SnapshotSource> snapshotSource,
                BiFunction<Path, DiskSpaceListener, LogStorage> storage,
                Optional<ClusterAccess> cluster,
                LogMeter meter) {
            this(handler, snapshotSource, storage, cluster, meter, Subjects.STANDARD);
        }
    }

    /** Components that exist only in a cluster. */
    private record ClusterParts(
            ProposalForwarder forwarder,
            PeerRaftTransport transport,
            RaftGroup group,
            MajorityCheck majority) {}

    private RaftLog(NodeRuntime runtime, RaftSettings settings, Dependencies dependencies)
            throws IOException {
        this.runtime = runtime;
        this.settings = settings;
        this.subjects = dependencies.subjects();
        this.loop = runtime.loop("log");
        this.self = new NodeId(settings.member().self());
        Optional<String> name = dependencies.cluster().map(all -> all.link().nameOf(self));
        this.availability = name.map(WriteAvailability::new).orElseGet(WriteAvailability::new);
        this.leaderTracker =
                new LeaderTracker(runtime, self, dependencies.cluster().map(this::withCatchUp));
        this.readBarrier =
                new ReadIndexBarrier(
                        runtime, settings.timeout(), availability, leaderTracker, this::member);
        this.snapshots =
                new SnapshotScheduler(runtime, dependencies.snapshotSource(), settings.snapshots());
        this.clusterParts = dependencies.cluster().map(this::createClusterParts);
        this.proposals =
                new ProposalQueue(
                        runtime,
                        settings.limits(clusterParts.isPresent()),
                        availability,
                        leaderTracker,
                        readBarrier,
                        this::send,
                        dependencies.meter().batches());
        leaderTracker.onChange(proposals::run);
        Path home = settings.member().folder();
        this.diskGuard =
                new DiskSpaceGuard(
                        runtime,
                        availability,
                        WatchedFolder.of(home, dependencies.meter()),
                        proposals::run);
        this.writes = dependencies.meter().writes();
        this.monitor =
                clusterParts.map(
                        all ->
                                new MemberMonitor(
                                        runtime,
                                        name.orElseThrow(),
                                        new MemberMonitor.Sources(
                                                availability,
                                                diskGuard,
                                                writes,
                                                leaderTracker,
                                                all.transport()),
                                        this));
        this.storage =
                dependencies
                        .storage()
                        .apply(settings.member().log(), diskGuard.listener(this::onFullDisk));
        FileDisk folder = FileDisk.at(home, Histogram.ofTimes());
        this.appliedIndex = new AppliedIndexFile(folder);
        var progress = new CommandStateMachine.Progress(backlog, snapshots, appliedIndex);
        var stateMachine =
                new CommandStateMachine(dependencies, progress, leaderTracker, proposals, this);
        this.memberDependencies =
                new RaftMember.Dependencies(
                        stateMachine,
                        () -> stateMachine.replay(storage),
                        storage,
                        folder,
                        clusterParts
                                .<RaftTransport>map(ClusterParts::transport)
                                .orElse(RaftTransport.NONE),
                        new VoteStorage.Listener(
                                diskGuard.retryingListener(
                                        () -> member().filter(RaftMember::flushVote).isPresent()),
                                failure -> broken("this member's vote cannot be written", failure),
                                writes));
    }

    private ClusterParts createClusterParts(ClusterAccess cluster) {
        PeerRaftTransport transport = new PeerRaftTransport(runtime, cluster.link());
        Duration timeout = settings.member().electionTimeout();
        ElectionTimeout electionTimeout =
                new ElectionTimeout(
                        runtime,
                        leaderTracker,
                        timeout,
                        adjusted -> member().ifPresent(now -> now.expectLeader(adjusted)));
        cluster.link().addListener(electionTimeout);
        leaderTracker.onChange(electionTimeout::onLeaderChange);
        leaderTracker.onMissed(electionTimeout::onMissedLeader);
        return new ClusterParts(
                new ProposalForwarder(runtime, cluster.link(), this::proposeForwarded, subjects),
                transport,
                new RaftGroup(runtime, settings.member(), leaderTracker, transport, this),
                new MajorityCheck(runtime, self, cluster.link(), transport, leaderTracker));
    }

    /** A node that is elected counts as the leader only when a majority has caught up with it. */
    private ClusterAccess withCatchUp(ClusterAccess cluster) {
        return new ClusterAccess(
                cluster.link(),
                () ->
                        member().flatMap(
                                        own ->
                                                clusterParts.flatMap(
                                                        all -> all.majority().cause(own)))
                                .map(
                                        cause ->
                                                new NoLeaderReason(
                                                        new Fault.Unavailable(
                                                                cause, "try again in a moment"),
                                                        NoLeaderReason.ELECTION_MILLIS))
                                .orElseGet(cluster.noLeader()));
    }

    /**
     * Opens a log and brings the state back to where it was; blocks meanwhile. In a cluster the log
     * takes commands only when its {@link #group} has been founded or joined.
     *
     * @throws IOException with one line that says why it cannot be opened
     */
    public static RaftLog start(
            NodeRuntime runtime, RaftSettings settings, Dependencies dependencies)
            throws IOException {
        RaftLog log = new RaftLog(runtime, settings, dependencies);
        if (log.clusterParts.isPresent()) {
            log.clusterParts.get().forwarder().serve(log.proposals::run);
        } else {
            log.begin(settings.member().founders());
            log.awaitReady();
            log.startSnapshots();
        }
        return log;
    }

    private void begin(List<String> founders) throws IOException {
        try {
            member = RaftMember.start(settings.member().with(founders), memberDependencies);
        } catch (IOException e) {
            throw startFailure().orElse(e);
        }
    }

    /** Takes snapshots from now on, which keep the log short. */
    private void startSnapshots() {
        member().ifPresent(begun -> snapshots.start(begun::snapshot));
    }

    /** Starts to be a member of a group of several, founded by these nodes. */
    void beginInGroup(List<String> founders) throws IOException {
        begin(founders);
        if (leaderTracker
                .leads()) { // it was elected while it started, before there was a member to ask
            noteMembers();
        }
        startSnapshots();
        monitor.orElseThrow().start(member().orElseThrow());
    }

    /** Returns this node's member of the group; absent until it has begun. */
    Optional<RaftMember> member() {
        return Optional.ofNullable(member);
    }

    /** Returns the index of the last entry in the state. */
    long lastAppliedIndex() {
        return snapshots.lastIndex();
    }

    /**
     * Returns the members of the group, and the way to change them.
     *
     * @throws IllegalStateException if this node runs alone
     */
    public ConsensusGroup group() {
        return clusterParts
                .map(ClusterParts::group)
                .orElseThrow(() -> new IllegalStateException("this node is alone"));
    }

    /**
     * Returns the reason why this node refuses commands; absent if it accepts them. Thread: any.
     */
    public Optional<Fault> refusal() {
        return Optional.ofNullable(availability.refusal()).or(this::lagBehindLeader);
    }

    private Optional<Fault> lagBehindLeader() {
        return monitor.flatMap(MemberMonitor::lagBehindLeader);
    }

    /**
     * Returns the health of this node's member.
     *
     * @throws IllegalStateException if this node runs alone
     */
    public MemberHealth health() {
        return monitor.orElseThrow(() -> new IllegalStateException("this node is alone"));
    }

    /** Returns role, term and indexes of this node in the group; absent if it is not a member. */
    public Optional<ClusterView.RaftStatus> status() {
        return clusterParts.isPresent()
                ? clusterParts.get().group().status()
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
     * Returns the record of the entries whose effects this node has served. They are committed, so
     * it may serve them again whoever leads.
     */
    public AppliedIndexFile appliedIndex() {
        return appliedIndex;
    }

    private void awaitReady() throws IOException {
        try {
            ready.join();
        } catch (CompletionException e) {
            close();
            throw startFailure().orElse(new IOException(e));
        }
    }

    /**
     * Returns the first failure of the start, which is the cause; later ones are its consequences.
     */
    private Optional<IOException> startFailure() {
        return ready.isCompletedExceptionally()
                ? Optional.of(new IOException(ready.exceptionNow().getMessage()))
                : Optional.empty();
    }

    @Override
    public <O extends Outcome> CompletionStage<O> append(Command<O> command) {
        Proposal<O> proposal = new Proposal<>(command, subjects);
        diskGuard.checkSpace();
        // A caller is answered when this node has applied its command, which would take long.
        lagBehindLeader().ifPresentOrElse(proposal::refuse, () -> proposals.add(proposal));
        return proposal.reply();
    }

    /** Also waits until all commands handed over before are applied. */
    @Override
    public CompletionStage<Void> barrier() {
        return readBarrier
                .await()
                .thenCompose(_ -> backlog.allApplied())
                .thenRun(() -> firstBarrier.complete(null));
    }

    /** Completes when any barrier has passed since the start, so that this node has caught up. */
    public CompletionStage<Void> firstBarrier() {
        return firstBarrier;
    }

    /**
     * Passes a barrier first, so that the backup has every write that any node has acknowledged.
     */
    @Override
    public CompletionStage<Backup> take() {
        return barrier().thenCompose(_ -> snapshots.now()).thenApply(_ -> newest());
    }

    @Override
    public CompletionStage<Void> takeSnapshot() {
        return snapshots.now();
    }

    @Override
    public CompletionStage<Void> transferLeadership(NodeId to) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        runtime.tasks().execute(() -> transfer(to, done));
        return done;
    }

    /** A member that does not take over within an election timeout leaves this one the leader. */
    private void transfer(NodeId to, CompletableFuture<Void> done) {
        CompletableFuture<Void> another = leaderTracker.nextLeader();
        if (!leaderTracker.leads()) {
            done.completeExceptionally(notTransferred("the node that was asked no longer leads"));
            return;
        }
        if (member().filter(own -> own.transferLeadership(to.value())).isEmpty()) {
            done.completeExceptionally(notTransferred("it is no member that could lead now"));
            return;
        }
        Duration timeout = settings.member().electionTimeout().multipliedBy(TRANSFER_TIMEOUTS);
        StageFailures.awaitQuietly(another, timeout);
        if (leaderTracker.leads()) {
            done.completeExceptionally(notTransferred("it did not take over in time"));
        } else {
            done.complete(null);
        }
    }

    private static FaultException notTransferred(String reason) {
        return FaultException.unavailable(
                "leadership was not transferred: " + reason, "see `pharos status`");
    }

    private Backup newest() {
        try {
            return new BackupFile(member().orElseThrow().newestSnapshot(), runtime.millis());
        } catch (IOException e) {
            throw FaultException.unavailable("no backup: " + e.getMessage(), "see the log file");
        }
    }

    /** Waits for commands in flight, then hands leadership to another member, if there is one. */
    @Override
    public void close() {
        availability.stopAccepting(STOPPING);
        if (!availability.isEnded() && !availability.isFull()) {
            StageFailures.awaitQuietly(proposals.drained(), DRAIN);
            transferLeadership();
        }
        var _ = end(STOPPING);
        snapshots.stop();
        if (availability.isFull()) {
            storage.shutdown(); // ends its wait for disk space, for which close would wait
        }
        member().ifPresent(RaftMember::close);
    }

    private void transferLeadership() {
        CompletableFuture<Void> another = leaderTracker.nextLeader();
        if (leaderTracker.leads() && member().filter(RaftMember::transferLeadership).isPresent()) {
            StageFailures.awaitQuietly(another, settings.member().electionTimeout());
        }
    }

    private void send(ProposalBatch batch, LeaderTerm leader, Consumer<ProposalResult> done) {
        if (leader.id().equals(self)) {
            propose(batch.bytes(), leader.term(), done);
        } else if (clusterParts.isPresent()) {
            ProposalForwarder forwarder = clusterParts.get().forwarder();
            forwarder.send(batch.bytes(), leader, settings.timeout(), done);
        }
    }

    /** Proposes an entry that another node has forwarded; refuses it while this disk is full. */
    private void proposeForwarded(ByteBuffer entry, long term, Consumer<ProposalResult> done) {
        diskGuard.checkSpace();
        Fault refusal = availability.refusal();
        if (refusal != null && availability.isFull()) {
            done.accept(new ProposalResult(ProposalResult.Kind.REFUSED, refusal.message()));
        } else {
            propose(entry, term, done);
        }
    }

    /** Proposes an entry without commands, unless this node refuses writes. */
    void appendEmpty(long term) {
        if (availability.refusal() == null) {
            member().ifPresent(own -> own.propose(CommandBatchCodec.emptyEntry(), term, _ -> {}));
        }
    }

    private void propose(ByteBuffer entry, long term, Consumer<ProposalResult> done) {
        Optional<RaftMember> member = member();
        if (member.isEmpty()) {
            done.accept(ProposalResult.NOT_BEGUN);
            return;
        }
        clusterParts
                .flatMap(all -> all.majority().check(member.get()))
                .ifPresentOrElse(
                        done,
                        () ->
                                member.get()
                                        .propose(
                                                entry,
                                                term,
                                                status -> done.accept(ProposalResult.of(status))));
    }

    /** Fails the start of a node that runs alone, which would wait for disk space otherwise. */
    private void onFullDisk(String reason) {
        if (clusterParts.isEmpty()) {
            Fault refusal = new Fault.Unavailable(reason, "make room, then start it again");
            ready.completeExceptionally(new FaultException(refusal));
        }
    }

    private boolean end(Fault reason) {
        boolean first = availability.end(reason);
        ready.completeExceptionally(new FaultException(reason));
        proposals.run();
        return first;
    }

    /**
     * Called when this node has become leader and has been handed all entries committed before.
     * Thread: the library's, as for the methods below.
     */
    void onLeadershipBegin(long term) {
        leaderTracker.becomeLeader(term);
        noteMembers();
        proposals.retrySentBefore(term);
        backlog.completeWhenApplied(ready);
        clusterParts.ifPresent(all -> all.group().announceCommit());
    }

    /** The library reports changes of the members, but not those that a leader begins with. */
    private void noteMembers() {
        if (clusterParts.isPresent()) {
            member().map(own -> own.voters().stream().map(NodeId::new).toList())
                    .ifPresent(leaderTracker::members);
        }
    }

    /** Called when all entries that are committed by now have been handed over. */
    void appliedAll() {
        proposals.run();
        if (proposals.isIdle()) {
            clusterParts.ifPresent(all -> all.group().announceCommit());
        }
    }

    /** Called when the log accepts no more entries because its disk, or the library, has failed. */
    void failed(String cause) {
        Fault reason =
                new Fault.Unavailable(
                        "the log cannot be written: " + cause,
                        "repair the disk of the data folder, then start this node again");
        if (end(reason)) {
            writes.fail(cause);
            LOG.error("the replicated log has stopped cause=\"{}\"", cause);
        }
    }

    /** Called when the previous state cannot be restored because one of its files is damaged. */
    void unreadable(String problem) {
        if (ready.isDone()) {
            broken(problem, new IOException(problem));
        } else {
            var _ = end(new Fault.Unavailable(problem, LogException.REMEDY));
        }
    }

    /**
     * Stops the node, as its state may differ from what the log says. An exception thrown on a loop
     * ends the process, so the failure is thrown there.
     */
    void broken(String problem, Throwable cause) {
        var _ = end(new Fault.Unavailable(problem, "this node stops; its log file says why"));
        loop.execute(
                () -> {
                    throw new IllegalStateException(problem, cause);
                });
    }
}
