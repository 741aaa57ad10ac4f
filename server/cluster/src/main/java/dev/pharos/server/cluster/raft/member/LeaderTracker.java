package dev.pharos.server.cluster.raft.member;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeRuntime;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the leader, the term and the members of the Raft group, as JRaft reports them. It also
 * knows whether the leader is reachable.
 *
 * <p>One JRaft thread makes all changes. Any thread may read.
 */
public final class LeaderTracker {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.raft");

    private static final Fault STANDALONE =
            new Fault.NoLeader(
                    new Phrase("this standalone node cannot write to its Raft log at the moment"),
                    new Phrase("try again in a moment"));

    private final NodeRuntime runtime;
    private final NodeId self;
    private final Optional<ClusterAccess> cluster;
    private final List<Runnable> changeListeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> leadershipEndListeners = new CopyOnWriteArrayList<>();

    private volatile @Nullable LeaderTerm leader;
    private volatile boolean leads;
    private volatile long lastLedMillis;
    private volatile List<NodeId> members = List.of();
    private volatile CompletableFuture<Void> nextLeader = new CompletableFuture<>();

    /** Creates the tracker. {@code cluster} is empty on a standalone node. */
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
     * Returns the leader, or empty if the leader's term is older than {@code term}. The term is
     * checked because this tracker may still hold a former leader: JRaft reports leader changes
     * late while its apply thread waits for the disk.
     */
    public Optional<LeaderTerm> leaderIn(long term) {
        return leader().filter(now -> now.term() >= term);
    }

    /** Returns the leader that can accept entries now, or empty if there is no reachable leader. */
    public Optional<LeaderTerm> reachableLeader() {
        return leader().filter(now -> now.id().equals(self) || reaches(now.id()));
    }

    private boolean reaches(NodeId other) {
        return cluster.filter(all -> all.network().reaches(other)).isPresent();
    }

    /** Returns why no leader accepts entries. */
    public Fault noLeader() {
        return cluster.map(all -> all.noLeader().get()).orElse(STANDALONE);
    }

    /** Returns whether so many connections are broken that this node cannot reach a majority. */
    boolean lacksMajority() {
        List<NodeId> all = members;
        long missing = all.stream().filter(one -> !one.equals(self) && !reaches(one)).count();
        return missing > 0 && 2 * missing >= all.size();
    }

    /**
     * Returns whether this node runs standalone, in which case no other node can become the leader.
     */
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
     * Returns when this node was last the leader, or the current time if it is the leader now. The
     * time is from {@link NodeRuntime#steadyMillis}.
     */
    public long lastLedMillis() {
        return leads ? runtime.steadyMillis() : lastLedMillis;
    }

    /** Returns a future that completes when another node is the leader. */
    public CompletableFuture<Void> nextLeader() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        nextLeader = done;
        if (leader != null && !leads) {
            done.complete(null);
        }
        return done;
    }

    /** Registers a callback that runs in the background after each change of leader or members. */
    public void onChange(Runnable run) {
        changeListeners.add(run);
    }

    /**
     * Registers a callback that runs in the background whenever this node stops being the leader.
     */
    public void onEnd(Runnable run) {
        leadershipEndListeners.add(run);
    }

    public void changed() {
        changeListeners.forEach(runtime.tasks()::execute);
    }

    public void becomeLeader(long term) {
        LOG.info("this node is now leading term={}", term);
        leads = true;
        leader = new LeaderTerm(self, term);
        changed();
    }

    public void follows(NodeId other, long term) {
        LOG.info("this node is now following leader={} term={}", other, term);
        leads = false;
        leader = new LeaderTerm(other, term);
        nextLeader.complete(null);
        changed();
    }

    /**
     * Ends this node's leadership. This can be called without an earlier {@link #becomeLeader}, if
     * the node loses its leadership right after the election.
     */
    public void stepDown(String reason) {
        clearLeader(reason);
        leadershipEndListeners.forEach(runtime.tasks()::execute);
    }

    public void clearLeader(String reason) {
        LeaderTerm last = leader;
        if (last != null) {
            LOG.info(
                    "this node is {} leader={} term={} reason=\"{}\"",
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

    /** Returns the voting members. The list is empty until JRaft has reported them. */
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
