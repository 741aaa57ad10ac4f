package dev.pharos.server.cluster.raft.member;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.PeerLink;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adapts the election timeout to what the member sees. Pre-vote still asks whether the other
 * members miss the leader too, so a leader that they hear stays.
 *
 * <ul>
 *   <li>It is shorter when the connection to the leader breaks, as it does at once when the
 *       leader's process ends.
 *   <li>It is longer after a leader in reach was missed repeatedly, as on a machine that is too
 *       busy for heartbeats in time: there one election would follow another.
 * </ul>
 */
public final class ElectionTimeout implements PeerLink.ReachabilityListener {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.raft");

    /** Divisor of the timeout without a connection; two heartbeats still come within the result. */
    private static final int BROKEN_DIVISOR = 5;

    private static final int BUSY_FACTOR_MAX = 4;

    /** Time without a missed leader after which the timeout is halved again. */
    static final Duration CALM = Duration.ofMinutes(1);

    private final NodeRuntime runtime;
    private final LeaderTracker leaderTracker;
    private final Duration usual;
    private final Consumer<Duration> target;
    private volatile @Nullable LeaderTerm lost;
    private int busyFactor = 1;
    private @Nullable Long missedMillis;

    /** {@code target} sets the timeout; may block. */
    public ElectionTimeout(
            NodeRuntime runtime,
            LeaderTracker leaderTracker,
            Duration usual,
            Consumer<Duration> target) {
        this.runtime = runtime;
        this.leaderTracker = leaderTracker;
        this.usual = usual;
        this.target = target;
    }

    /** Called when a leader in reach was not heard in time, or did not hear a majority. */
    public synchronized void onMissedLeader() {
        long now = runtime.steadyMillis();
        if (missedMillis != null
                && now - missedMillis < CALM.toMillis()
                && busyFactor < BUSY_FACTOR_MAX) {
            busyFactor *= 2;
            LOG.info("heartbeats are late: election timeout={}", usual.multipliedBy(busyFactor));
            setTimeout();
        }
        missedMillis = now;
        runtime.after(CALM, runtime.tasks(), () -> shorten(now));
    }

    private synchronized void shorten(long missedBefore) {
        if (busyFactor > 1 && Long.valueOf(missedBefore).equals(missedMillis)) {
            busyFactor /= 2;
            setTimeout();
            runtime.after(CALM, runtime.tasks(), () -> shorten(missedBefore));
        }
    }

    @Override
    public void changed(NodeId peer, boolean reached) {
        Optional<LeaderTerm> now =
                leaderTracker.leader().filter(leader -> leader.id().equals(peer));
        if (now.isEmpty() || leaderTracker.leads()) {
            return;
        }
        lost = reached ? null : now.get();
        if (!reached) {
            LOG.info("connection to the leader lost leader={}", peer);
            runtime.after(usual, runtime.tasks(), () -> restoreTimeout(now.get()));
        }
        updateTimeout();
    }

    /** Called when the leader has changed, or there is none any more. */
    public void onLeaderChange() {
        LeaderTerm before = lost;
        if (before != null
                && leaderTracker.leader().filter(now -> !now.equals(before)).isPresent()) {
            restoreTimeout(before);
        }
    }

    /**
     * Returns to the usual timeout: the leader is in reach again, there is another one, or the
     * usual time has passed.
     */
    private void restoreTimeout(LeaderTerm before) {
        if (before.equals(lost)) {
            lost = null;
            updateTimeout();
        }
    }

    private void updateTimeout() {
        runtime.tasks().execute(this::setTimeout);
    }

    /** Synchronized, so that the last call sets what holds in the end. */
    private synchronized void setTimeout() {
        Duration busy = usual.multipliedBy(busyFactor);
        target.accept(lost == null ? busy : busy.dividedBy(BROKEN_DIVISOR));
    }
}
