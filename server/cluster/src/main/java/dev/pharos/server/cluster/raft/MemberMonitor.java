package dev.pharos.server.cluster.raft;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.membership.ConsensusGroup;
import dev.pharos.server.cluster.raft.member.LeaderTerm;
import dev.pharos.server.cluster.raft.member.LeaderTracker;
import dev.pharos.server.cluster.raft.member.RaftMember;
import dev.pharos.server.cluster.raft.proposal.LogProgress;
import dev.pharos.server.cluster.raft.proposal.ProposalQueue;
import dev.pharos.server.cluster.raft.proposal.ReadIndexBarrier;
import dev.pharos.server.cluster.raft.proposal.WriteAvailability;
import dev.pharos.server.cluster.raft.rpc.HeartbeatBarriers;
import dev.pharos.server.cluster.raft.rpc.PeerRaftTransport;
import dev.pharos.server.metrics.WriteTimer;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.MemberHealth;
import dev.pharos.server.spi.log.Freshness;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Regularly samples this member's disk health and its progress in applying the Raft log. Sampling
 * runs as a background task, and may block.
 */
final class MemberMonitor implements MemberHealth {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.raft");
    private static final Duration INTERVAL = Duration.ofMillis(250);

    /** The number of samples in {@link Freshness#LAG_MAX}. */
    private static final long PENDING_MAX = Freshness.LAG_MAX.dividedBy(INTERVAL);

    private final NodeRuntime runtime;
    private final LagExplainer lag;
    private final PeerRaftTransport transport;
    private final Watched log;
    private final AtomicBoolean isConfirming = new AtomicBoolean();

    /** The barriers from heartbeats whose entries this member has not applied yet, oldest first. */
    private final Deque<HeartbeatBarriers.Barrier> pending = new ArrayDeque<>();

    private volatile long startedMillis = Long.MAX_VALUE;
    private boolean wasOutdated;

    /** The parts of the log that the monitor samples. */
    record Watched(
            NodeId self,
            WriteAvailability availability,
            LogProgress progress,
            LeaderTracker leaderTracker,
            ApplyBacklog backlog,
            ProposalQueue proposals,
            ReadIndexBarrier readBarrier,
            DiskSpaceGuard diskGuard,
            WriteTimer writes) {}

    MemberMonitor(NodeRuntime runtime, Watched log, LagExplainer lag, PeerRaftTransport transport) {
        this.runtime = runtime;
        this.log = log;
        this.lag = lag;
        this.transport = transport;
    }

    /** Starts to take samples, and continues until the log is stopped. */
    void start(RaftMember member, ConsensusGroup group) {
        startedMillis = runtime.steadyMillis();
        log.leaderTracker.onChange(this::confirmIfOverdue);
        runtime.tasks().execute(() -> sample(member, group));
    }

    private void sample(RaftMember member, ConsensusGroup group) {
        log.diskGuard.checkSpace();
        lag.disk().sample(log.writes.latest());
        log.leaderTracker
                .leader()
                .filter(one -> one.id().equals(log.self))
                .ifPresent(own -> lead(member, group, own));
        followBarriers(member.lastProgress().applied());
        confirmIfOverdue();
        log.proposals.check();
        if (wasOutdated != whyLagging().isPresent()) {
            wasOutdated = !wasOutdated;
            String state =
                    wasOutdated ? "is lagging behind the Raft log" : "has caught up with the log";
            LOG.info("this node {} applied={}", state, member.lastProgress().applied());
        }
        if (!log.availability.isEnded()) {
            runtime.afterAbout(INTERVAL, runtime.tasks(), () -> sample(member, group));
        }
    }

    private void lead(RaftMember member, ConsensusGroup group, LeaderTerm own) {
        transport
                .barriers()
                .lead(
                        own.id(),
                        own.term(),
                        List.of(log.leaderTracker.members(), group.members()),
                        () ->
                                Math.max(
                                        member.lastProgress().committed(),
                                        transport.leaderCommitted()));
    }

    /** Confirms the barriers from heartbeats whose entries this member has applied. */
    private void followBarriers(long appliedIndex) {
        transport
                .barriers()
                .latest()
                .ifPresent(
                        latest -> {
                            log.progress.majority().confirm(latest.startMillis());
                            if (pending.size() == PENDING_MAX) {
                                pending.removeLast();
                            }
                            pending.addLast(latest);
                        });
        while (!pending.isEmpty() && pending.getFirst().index() <= appliedIndex) {
            long startMillis = pending.removeFirst().startMillis();
            var _ = log.backlog.allApplied().thenRun(() -> freshness().confirm(startMillis));
        }
    }

    /**
     * Starts an extra barrier if no recent heartbeat has carried a barrier. That happens after a
     * start, a pause or an election.
     */
    private void confirmIfOverdue() {
        if (log.progress.majority().isOverdue()
                && log.leaderTracker.reachableLeader().isPresent()
                && isConfirming.compareAndSet(false, true)) {
            var _ =
                    log.readBarrier
                            .await(Deadline.CLIENT)
                            .whenComplete((_, _) -> isConfirming.set(false));
        }
    }

    @Override
    public Optional<Fault> diskTrouble() {
        return lag.diskTrouble();
    }

    @Override
    public Optional<Duration> slowWrite() {
        return lag.disk().slowWrite();
    }

    @Override
    public Freshness freshness() {
        return log.progress.applied();
    }

    @Override
    public Optional<Fault> whyLagging() {
        boolean isStarting = runtime.steadyMillis() - STARTING.toMillis() < startedMillis;
        return freshness().isCurrent() || isStarting
                ? Optional.empty()
                : Optional.of(lag.cause(log.progress));
    }
}
