package dev.pharos.server.cluster.raft.proposal;

import dev.pharos.core.model.Fault;
import dev.pharos.server.cluster.raft.member.LeaderTerm;
import dev.pharos.server.cluster.raft.member.LeaderTracker;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.log.Freshness;
import dev.pharos.server.spi.log.WaitRule;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Tells whether the Raft log can make progress on this node, and names the cause if it cannot.
 * Thread-safe.
 */
public final class LogProgress {
    final LeaderTracker leaderTracker;
    private final WaitRule rule;
    private final Freshness applied;
    private final Freshness majority;
    private final Function<LogProgress, Fault> lagCause;
    private final Supplier<Optional<Fault>> catchUp;

    /**
     * Creates the instance.
     *
     * @param timeout the longest wait of any request
     * @param lagCause explains why this node is not current, although it has a leader
     * @param catchUp names the member that keeps this leader from committing, if there is such a
     *     member
     */
    public LogProgress(
            NodeRuntime runtime,
            Duration timeout,
            LeaderTracker leaderTracker,
            Function<LogProgress, Fault> lagCause,
            Supplier<Optional<Fault>> catchUp) {
        this.leaderTracker = leaderTracker;
        this.rule = new WaitRule(runtime, timeout);
        this.applied = new Freshness(runtime);
        this.majority = new Freshness(runtime);
        this.lagCause = lagCause;
        this.catchUp = catchUp;
    }

    public WaitRule rule() {
        return rule;
    }

    /** Explains why the barriers of this node do not succeed in time. */
    public Fault lagCause() {
        return lagCause.apply(this);
    }

    /** Returns the freshness of this node's state. */
    public Freshness applied() {
        return applied;
    }

    /**
     * Returns the freshness of the barriers that a majority has confirmed, whether or not this node
     * has applied their entries.
     */
    public Freshness majority() {
        return majority;
    }

    /**
     * Returns the leader that entries may be sent to. A node that is not current sends nothing,
     * because it would not learn the outcome in time.
     */
    Optional<LeaderTerm> target() {
        return leaderTracker.isStandalone() || applied.isCurrent()
                ? leaderTracker.reachableLeader()
                : Optional.empty();
    }

    boolean isBlocked() {
        return target().isEmpty() || isMajoritySilent();
    }

    /**
     * Returns the error for a request that cannot wait any longer, or empty if the request may go
     * on waiting.
     */
    Optional<Fault> refusal(WaitRule.Wait wait) {
        return rule.isOver(wait, isBlocked()) ? Optional.of(cause()) : Optional.empty();
    }

    /** Returns whether no majority has confirmed a barrier for a whole deadline. */
    public boolean isMajoritySilent() {
        return !leaderTracker.isStandalone() && !majority.isWithin(Deadline.CLIENT.time());
    }

    /** Returns why a request has not succeeded in time. */
    Fault cause() {
        if (leaderTracker.reachableLeader().isEmpty()) {
            return leaderTracker.noLeader();
        }
        return isBlocked() ? lagCause() : catchUp.get().orElse(ProposalQueue.UNANSWERED);
    }
}
