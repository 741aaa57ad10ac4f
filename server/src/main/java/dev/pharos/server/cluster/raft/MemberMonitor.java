package dev.pharos.server.cluster.raft;

import dev.pharos.core.model.Fault;
import dev.pharos.server.cluster.membership.NoLeaderReason;
import dev.pharos.server.cluster.raft.member.LeaderTracker;
import dev.pharos.server.cluster.raft.member.RaftMember;
import dev.pharos.server.cluster.raft.proposal.WriteAvailability;
import dev.pharos.server.cluster.raft.rpc.LibraryNode;
import dev.pharos.server.cluster.raft.rpc.PeerRaftTransport;
import dev.pharos.server.metrics.WriteTimer;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.MemberHealth;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Samples the disk and the progress of this member. Thread: samples run as tasks, and may block.
 */
final class MemberMonitor implements MemberHealth {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.raft");
    private static final Duration INTERVAL = Duration.ofMillis(250);

    /** Samples without a leader that an ordinary election may take. */
    private static final int ELECTION_SAMPLES = 4;

    /** Time between samples after which the process or the library has stood still. */
    private static final long GAP_MILLIS = 4_000;

    private static final String OTHER_NODE = "try again in a moment, or use another node";

    private final NodeRuntime runtime;
    private final String name;
    private final Sources sources;
    private final RaftLog log;
    private final SlowDiskDetector disk = new SlowDiskDetector();
    private final LagDetector progress = new LagDetector();
    private final AtomicBoolean isConfirming = new AtomicBoolean();
    private int leaderlessSamples;
    private volatile long sampledMillis = Long.MAX_VALUE;
    private volatile boolean isUnconfirmed;

    /** Components that are sampled. */
    record Sources(
            WriteAvailability availability,
            DiskSpaceGuard diskGuard,
            WriteTimer writes,
            LeaderTracker leaderTracker,
            PeerRaftTransport transport) {}

    MemberMonitor(NodeRuntime runtime, String name, Sources sources, RaftLog log) {
        this.runtime = runtime;
        this.name = name;
        this.sources = sources;
        this.log = log;
    }

    /** Takes samples until the log has ended. */
    void start(RaftMember member) {
        sources.leaderTracker.onChange(this::confirm);
        runtime.tasks().execute(() -> sample(member));
    }

    private void sample(RaftMember member) {
        sources.diskGuard.checkSpace();
        disk.sample(sources.writes.latest());
        boolean lagged = progress.isLagging();
        LibraryNode.Progress now = member.lastProgress();
        progress.sample(
                now.applied(), Math.max(now.committed(), sources.transport.leaderCommitted()));
        if (lagged != progress.isLagging()) {
            LOG.info(
                    "{} applied={}",
                    lagged ? "caught up with the log" : "lagging behind the log",
                    progress.applied());
        }
        boolean hasLeader = sources.leaderTracker.leaderIn(member.term()).isPresent();
        leaderlessSamples = hasLeader ? 0 : leaderlessSamples + 1;
        if (leaderlessSamples >= ELECTION_SAMPLES || hasStoodStill()) {
            isUnconfirmed = true;
        }
        sampledMillis = runtime.steadyMillis();
        confirm();
        if (!sources.availability.isEnded()) {
            runtime.after(INTERVAL, runtime.tasks(), () -> sample(member));
        }
    }

    private boolean hasStoodStill() {
        return runtime.steadyMillis() - GAP_MILLIS > sampledMillis;
    }

    /**
     * Messages of a leader prove nothing after a suspension, as they may be old; a barrier does.
     */
    private void confirm() {
        if (isUnconfirmed
                && sources.leaderTracker.leader().isPresent()
                && isConfirming.compareAndSet(false, true)) {
            var _ =
                    log.barrier()
                            .whenComplete(
                                    (_, failure) -> {
                                        if (failure == null) {
                                            isUnconfirmed = false;
                                        }
                                        isConfirming.set(false);
                                    });
        }
    }

    @Override
    public Optional<Fault> diskTrouble() {
        return Optional.ofNullable(sources.availability.refusal())
                .or(() -> disk.slowWrite().map(this::slowDisk));
    }

    private Fault slowDisk(Duration write) {
        return new Fault.Unavailable(
                "node "
                        + name
                        + ": its disk is very slow, a write of the log took "
                        + write.toMillis()
                        + " ms or more",
                "find out what else uses the disk, or move the data folder to a faster one");
    }

    @Override
    public Optional<Fault> lag() {
        Fault refusal = sources.availability.refusal();
        if (refusal != null && sources.transport.leaderCommitted() > progress.applied()) {
            return Optional.of(refusal);
        }
        // Without a leader the lag cannot end, and ephemeral instances must be served all the same.
        return hangingDisk()
                .or(() -> catchUp().filter(_ -> hearsLeader() || sources.leaderTracker.leads()));
    }

    /**
     * Returns the lag while a leader sends entries, or the disk keeps this member from hearing one;
     * otherwise the missing leader is the better reason to refuse a write.
     */
    Optional<Fault> lagBehindLeader() {
        return hangingDisk().or(() -> catchUp().filter(_ -> hearsLeader()));
    }

    /** While the write of a term hangs, this member follows no leader. */
    private Optional<Fault> hangingDisk() {
        return isUnconfirmed && disk.isHanging() ? diskTrouble() : Optional.empty();
    }

    private Optional<Fault> catchUp() {
        if (!progress.isLagging()) {
            return Optional.empty();
        }
        String cause = "node " + name + " is catching up with the cluster";
        return diskTrouble().or(() -> Optional.of(new Fault.Unavailable(cause, OTHER_NODE)));
    }

    private boolean hearsLeader() {
        return runtime.steadyMillis() - sources.transport.heardMillis()
                < NoLeaderReason.ELECTION_MILLIS;
    }

    @Override
    public Optional<Fault> isolation() {
        return isUnconfirmed || hasStoodStill()
                ? Optional.of(
                        new Fault.Unavailable(
                                "node "
                                        + name
                                        + " has not heard a leader lately, and may lack changes",
                                OTHER_NODE))
                : Optional.empty();
    }
}
