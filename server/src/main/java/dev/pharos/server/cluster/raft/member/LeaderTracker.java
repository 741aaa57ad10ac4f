package dev.pharos.server.cluster.raft.member;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.membership.NoLeaderReason;
import dev.pharos.server.spi.NodeRuntime;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leader, term and members of the group, as the library reports them, and whether this node reaches
 * the leader. Thread: changed by one thread of the library, read by any.
 */
public final class LeaderTracker {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.raft");

    private final NodeRuntime runtime;
    private final NodeId self;
    private final Optional<ClusterAccess> cluster;
    private final List<Runnable> changeListeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> leadershipEndListeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> missListeners = new CopyOnWriteArrayList<>();
    private volatile @Nullable LeaderTerm leader;
    private volatile boolean leads;
    private volatile long lastLedMillis;
    private volatile List<NodeId> members = List.of();
    private volatile CompletableFuture<Void> nextLeader = new CompletableFuture<>();

    /** {@code cluster}: absent if this node runs alone. */
    public LeaderTracker(NodeRuntime runtime, NodeId self, Optional<ClusterAccess> cluster) {
        this.runtime = runtime;
        this.self = self;
        this.cluster = cluster;
        this.lastLedMillis = runtime.steadyMillis();
    }

    public Optional<LeaderTerm> leader() {
        return Optional.ofNullable(leader);
    }

    /**
     * Returns the leader, unless it is of an earlier term. The library reports its end on the
     * thread that applies entries, which may wait for the disk.
     */
    public Optional<LeaderTerm> leaderIn(long term) {
        return leader().filter(now -> now.term() >= term);
    }

    /**
     * Returns the leader that accepts entries now; empty if there is none, or it is out of reach.
     */
    public Optional<LeaderTerm> reachableLeader() {
        return leader().filter(now -> now.id().equals(self) || reaches(now.id()));
    }

    private boolean reaches(NodeId other) {
        return cluster.filter(all -> all.link().reaches(other)).isPresent();
    }

    /**
     * Returns the reason why no leader accepts entries, and how long each command is held for one.
     */
    public NoLeaderReason noLeader() {
        return cluster.map(all -> all.noLeader().get()).orElse(NoLeaderReason.STANDALONE);
    }

    /** Returns whether this node runs alone, so that no other one can ever lead. */
    public boolean isStandalone() {
        return cluster.isEmpty();
    }

    public boolean leads() {
        return leads;
    }

    public boolean leadsOthers() {
        return leads && members.size() > 1;
    }

    /**
     * Returns when this node last led; now, if it leads. Unit: milliseconds of {@link
     * NodeRuntime#steadyMillis}.
     */
    public long lastLedMillis() {
        return leads ? runtime.steadyMillis() : lastLedMillis;
    }

    /** Returns a future that completes when another node leads. */
    public CompletableFuture<Void> nextLeader() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        nextLeader = done;
        if (leader != null && !leads) {
            done.complete(null);
        }
        return done;
    }

    /** Runs {@code run} as a task after each change of leader or members. */
    public void onChange(Runnable run) {
        changeListeners.add(run);
    }

    /** Runs {@code run} as a task each time that this node stops leading. */
    public void onEnd(Runnable run) {
        leadershipEndListeners.add(run);
    }

    /**
     * Runs {@code run} as a task each time that a leader which is in reach was not heard in time.
     */
    public void onMissed(Runnable run) {
        missListeners.add(run);
    }

    /** Called before the end of a leadership that a timeout causes. */
    public void timedOut() {
        if (reachableLeader().isPresent()) {
            missListeners.forEach(runtime.tasks()::execute);
        }
    }

    public void changed() {
        changeListeners.forEach(runtime.tasks()::execute);
    }

    public void becomeLeader(long term) {
        LOG.info("leading term={}", term);
        leads = true;
        leader = new LeaderTerm(self, term);
        changed();
    }

    public void follows(NodeId other, long term) {
        LOG.info("following leader={} term={}", other, term);
        leads = false;
        leader = new LeaderTerm(other, term);
        nextLeader.complete(null);
        changed();
    }

    /**
     * Ends this node's leadership. Also called if the library had made it leader, and {@link
     * #becomeLeader} was not called yet.
     */
    public void stepDown(String reason) {
        clearLeader(reason);
        leadershipEndListeners.forEach(runtime.tasks()::execute);
    }

    public void clearLeader(String reason) {
        LeaderTerm last = leader;
        if (last != null) {
            LOG.info(
                    "{} leader={} term={} reason=\"{}\"",
                    leads ? "no longer leading" : "no longer following",
                    last.id(),
                    last.term(),
                    reason);
        }
        if (leads) {
            lastLedMillis = runtime.steadyMillis();
        }
        leads = false;
        leader = null;
        changed();
    }

    /** Returns the voting members; empty until the library has reported them. */
    public List<NodeId> members() {
        return members;
    }

    public void members(List<NodeId> voters) {
        if (!voters.equals(members)) {
            LOG.info("members={}", voters);
            members = List.copyOf(voters);
            changed();
        }
    }
}
