package dev.pharos.server.cluster.raft.member;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.raft.rpc.SilenceLimits;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.PeerNetwork;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides how long a member waits for a silent leader, and how long a leader waits for a silent
 * majority. JRaft asks for these limits at each of its checks.
 *
 * <ul>
 *   <li>A recent pause of this node is added to each limit, because the node could not receive
 *       messages during the pause.
 *   <li>A broken connection shortens the limit. It usually means that the other process has ended,
 *       so there is no point in waiting.
 *   <li>The limit is also short after a start, until a leader sends its first message. After a
 *       restart of all members, there is no leader to wait for.
 * </ul>
 *
 * <p>A short limit cannot remove a leader that a majority still reaches. An election needs a
 * successful pre-vote, and a member refuses the pre-vote while it receives the leader's heartbeats.
 * Thread-safe.
 */
public final class ElectionTimeout implements SilenceLimits, PeerNetwork.ReachabilityListener {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.raft");

    /** The limit, and the interval of the checks, while there is probably no leader. */
    static final Duration SHORT = Duration.ofMillis(40);

    private final NodeRuntime runtime;
    private final LeaderTracker leaderTracker;
    private final RaftMemberSettings settings;
    private final Consumer<Duration> checkInterval;
    private final Deque<Sample> samples = new ArrayDeque<>();

    /** The leader whose connection has just broken. */
    private final AtomicReference<@Nullable LeaderTerm> lost = new AtomicReference<>();

    /** The state at this member's start. It is cleared after one election timeout. */
    private volatile @Nullable Start start;

    private record Start(long term, BooleanSupplier hasHeardLeader) {}

    /** The total length of this node's pauses, at one moment. */
    private record Sample(long awakeNanos, long pausedNanos) {}

    /**
     * Creates the instance. {@code checkInterval} sets the interval of JRaft's checks, and may
     * block.
     */
    public ElectionTimeout(
            NodeRuntime runtime,
            LeaderTracker leaderTracker,
            RaftMemberSettings settings,
            Consumer<Duration> checkInterval) {
        this.runtime = runtime;
        this.leaderTracker = leaderTracker;
        this.settings = settings;
        this.checkInterval = checkInterval;
    }

    /**
     * Shortens the limit until a leader sends a message, the term rises, or one election timeout
     * passes. Blocks.
     */
    public void started(long term, BooleanSupplier hasHeardLeader) {
        start = new Start(term, hasHeardLeader);
        updateInterval();
        runtime.after(
                settings.electionTimeout(),
                runtime.tasks(),
                () -> {
                    start = null;
                    updateInterval();
                });
    }

    @Override
    public Duration ofLeader(long term) {
        // A higher term means that an election has begun. The candidate gets the usual time.
        LeaderTerm broken = lost.get();
        Start begun = start;
        return (broken != null && broken.term() >= term)
                        || (begun != null
                                && begun.term() >= term
                                && !begun.hasHeardLeader().getAsBoolean())
                ? SHORT
                : settings.electionTimeout().plus(recentPause());
    }

    /**
     * Returns twice the election timeout, because no other leader can be elected while most
     * followers stall. Returns two heartbeat intervals if the connections to a majority have
     * broken.
     */
    @Override
    public Duration ofMajority() {
        Duration limit =
                leaderTracker.lacksMajority()
                        ? settings.heartbeatInterval()
                        : settings.electionTimeout();
        return limit.multipliedBy(2).plus(recentPause());
    }

    /** Returns the length of the pauses that have ended within about one election timeout. */
    private Duration recentPause() {
        synchronized (samples) {
            long awake = runtime.awakeNanos();
            Sample now = new Sample(awake, runtime.nanos() - awake);
            samples.addLast(now);
            Sample base = samples.removeFirst();
            while (!samples.isEmpty()
                    && awake - samples.getFirst().awakeNanos
                            >= settings.electionTimeout().toNanos()) {
                base = samples.removeFirst();
            }
            samples.addFirst(base);
            return Duration.ofNanos(Math.max(0, now.pausedNanos - base.pausedNanos));
        }
    }

    @Override
    public void changed(NodeId peer, boolean reached) {
        Optional<LeaderTerm> leader =
                leaderTracker
                        .leader()
                        .or(() -> Optional.ofNullable(lost.get()))
                        .filter(one -> one.id().equals(peer));
        if (leader.isEmpty() || leaderTracker.leads()) {
            return;
        }
        lost.set(reached ? null : leader.get());
        if (!reached) {
            LOG.info("lost the connection to the leader: leader={}", peer);
            runtime.after(settings.electionTimeout(), runtime.tasks(), () -> forget(leader.get()));
        }
        runtime.tasks().execute(this::updateInterval);
    }

    private void forget(LeaderTerm leader) {
        if (lost.compareAndSet(leader, null)) {
            updateInterval();
        }
    }

    /** Is synchronized, so that an older interval cannot overwrite a newer interval. */
    private synchronized void updateInterval() {
        checkInterval.accept(
                lost.get() == null && start == null ? settings.heartbeatInterval() : SHORT);
    }
}
