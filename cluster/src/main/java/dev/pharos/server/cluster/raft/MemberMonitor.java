package dev.pharos.server.cluster.raft;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.membership.NoLeaderReason;
import dev.pharos.server.cluster.raft.member.RaftMember;
import dev.pharos.server.cluster.raft.rpc.LibraryNode;
import dev.pharos.server.cluster.raft.rpc.PeerRaftTransport;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.MemberHealth;
import java.time.Duration;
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

    /** How long a normal election may take, as a number of sampling intervals. */
    private static final int ELECTION_SAMPLES = 4;

    /**
     * A gap of this length between two samples means that the process or the Raft library was
     * paused.
     */
    private static final long GAP_MILLIS = 4_000;

    private static final Phrase OTHER_NODE =
            new Phrase("try again in a moment, or use another node");

    private final NodeRuntime runtime;
    private final String name;
    private final PeerRaftTransport transport;
    private final RaftLog log;
    private final SlowDiskDetector disk = new SlowDiskDetector();
    private final LagDetector progress = new LagDetector();
    private final AtomicBoolean isConfirming = new AtomicBoolean();
    private int leaderlessSamples;
    private volatile long sampledMillis = Long.MAX_VALUE;
    private volatile boolean isUnconfirmed;

    MemberMonitor(RaftLog log, String name, PeerRaftTransport transport) {
        this.runtime = log.runtime;
        this.log = log;
        this.name = name;
        this.transport = transport;
    }

    /** Starts to take samples, and continues until the log is stopped. */
    void start(RaftMember member) {
        log.leaderTracker.onChange(this::confirm);
        runtime.tasks().execute(() -> sample(member));
    }

    private void sample(RaftMember member) {
        log.diskGuard.checkSpace();
        disk.sample(log.writes.latest());
        boolean lagged = progress.isLagging();
        LibraryNode.Progress now = member.lastProgress();
        progress.sample(now.applied(), Math.max(now.committed(), transport.leaderCommitted()));
        if (lagged != progress.isLagging()) {
            String state = lagged ? "has caught up with the log" : "is lagging behind the Raft log";
            LOG.info("this node {} applied={}", state, progress.applied());
        }
        // Treat a silent leader as no leader. Raft may notice the silence too late, because its
        // election timeout grows after late heartbeats.
        boolean hasLeader = log.leaderTracker.leaderIn(member.term()).isPresent();
        leaderlessSamples = hasLeader && leadsOrHearsLeader() ? 0 : leaderlessSamples + 1;
        if (leaderlessSamples >= ELECTION_SAMPLES || hasStoodStill()) {
            isUnconfirmed = true;
        }
        sampledMillis = runtime.steadyMillis();
        confirm();
        if (!log.availability.isEnded()) {
            runtime.afterAbout(INTERVAL, runtime.tasks(), () -> sample(member));
        }
    }

    private boolean hasStoodStill() {
        return runtime.steadyMillis() - GAP_MILLIS > sampledMillis;
    }

    /**
     * Uses a read barrier to confirm that this member is up to date. A message from the leader is
     * not enough proof: if this process was paused, the message may be old.
     */
    private void confirm() {
        boolean canAsk = log.leaderTracker.leader().isPresent() && leadsOrHearsLeader();
        if (isUnconfirmed && canAsk && isConfirming.compareAndSet(false, true)) {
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
        return Optional.ofNullable(log.availability.refusal())
                .or(() -> disk.slowWrite().map(this::slowDisk));
    }

    @Override
    public Optional<Duration> slowWrite() {
        return disk.slowWrite();
    }

    private Fault slowDisk(Duration write) {
        return new Fault.Unavailable(
                new Phrase(
                                "node {name}: its disk is very slow; a write to the Raft log took"
                                        + " {millis} ms or more")
                        .with("name", name)
                        .with("millis", write.toMillis()),
                new Phrase(
                        "find out what else uses the disk, or move the data folder to a faster"
                                + " disk"));
    }

    @Override
    public Optional<Fault> lag() {
        Fault refusal = log.availability.refusal();
        if (refusal != null && transport.leaderCommitted() > progress.applied()) {
            return Optional.of(refusal);
        }
        // Report lag only while there is a leader. Lag makes reads of unknown services fail, but
        // service discovery must keep working without a leader.
        return hangingDisk().or(() -> catchUp().filter(_ -> leadsOrHearsLeader()));
    }

    /**
     * Returns why this member must refuse a write: its disk hangs, or it lags behind the leader.
     *
     * <p>Lag is ignored while there is no leader, so that the write fails with the more helpful "no
     * leader" error.
     */
    Optional<Fault> lagBehindLeader() {
        return hangingDisk().or(() -> catchUp().filter(_ -> hearsLeader()));
    }

    /**
     * Returns a disk error if this member has lost contact with the leader and a disk write hangs.
     * The disk is then the real problem: a member must save the new Raft term to disk before it can
     * follow a new leader.
     */
    private Optional<Fault> hangingDisk() {
        return isUnconfirmed && disk.isHanging() ? diskTrouble() : Optional.empty();
    }

    private Optional<Fault> catchUp() {
        if (!progress.isLagging()) {
            return Optional.empty();
        }
        Phrase cause = new Phrase("node {name} is catching up with the cluster").with("name", name);
        return diskTrouble().or(() -> Optional.of(new Fault.Unavailable(cause, OTHER_NODE)));
    }

    private boolean leadsOrHearsLeader() {
        return log.leaderTracker.leads() || hearsLeader();
    }

    /**
     * Returns whether a leader has sent a message recently. The limit is at least two heartbeat
     * intervals, which depend on the configured election timeout.
     */
    private boolean hearsLeader() {
        long timeoutMillis = log.settings.member().electionTimeout().toMillis();
        long heartbeatMillis = timeoutMillis / RaftMember.HEARTBEATS;
        long silentMillis = runtime.steadyMillis() - transport.heardMillis();
        return silentMillis < Math.max(NoLeaderReason.ELECTION_MILLIS, 2 * heartbeatMillis);
    }

    @Override
    public Optional<Fault> isolation() {
        if (!isUnconfirmed && !hasStoodStill()) {
            return catchUp();
        }
        Phrase cause =
                new Phrase(
                        "node {name} has lost contact with the leader, so its data may be out of"
                                + " date");
        return Optional.of(new Fault.Unavailable(cause.with("name", name), OTHER_NODE));
    }
}
