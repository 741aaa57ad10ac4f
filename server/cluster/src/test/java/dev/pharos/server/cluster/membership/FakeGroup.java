package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.membership.ConsensusGroup.LogEnd;
import dev.pharos.server.spi.cluster.ClusterView.RaftStatus;
import dev.pharos.server.spi.cluster.RaftRole;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Raft group that agrees at once. Its first member is the leader for as long as it runs. */
final class FakeGroup implements ConsensusGroup {
    private static final Order NO_GROUP = new Order(new NodeId("nobody"));

    private final NodeId self;
    private final Map<NodeId, FakeGroup> all;
    private final List<String> done = new CopyOnWriteArrayList<>();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile boolean begun;
    private volatile Order order;

    /** State that the members share. */
    private static final class Order {
        private final NodeId leader;
        private final List<NodeId> voters = new CopyOnWriteArrayList<>();

        Order(NodeId leader) {
            this.leader = leader;
        }
    }

    /** {@code before} is the same node before its restart. */
    private FakeGroup(NodeId self, Map<NodeId, FakeGroup> all, @Nullable FakeGroup before) {
        this.self = self;
        this.all = all;
        this.order = before == null ? NO_GROUP : before.order;
    }

    static FakeGroup of(NodeId self, Map<NodeId, FakeGroup> all) {
        FakeGroup group = new FakeGroup(self, all, all.get(self));
        all.put(self, group);
        return group;
    }

    static Map<NodeId, FakeGroup> none() {
        return new ConcurrentHashMap<>();
    }

    List<String> done() {
        return List.copyOf(done);
    }

    @Override
    public void bootstrap() {
        begun = true;
        done.add("found");
        if (order.equals(NO_GROUP)) {
            Order fresh = new Order(self);
            fresh.voters.add(self);
            order = fresh;
        }
        listeners.forEach(Runnable::run);
    }

    @Override
    public void join() {
        begun = true;
        done.add("join");
    }

    @Override
    public LogEnd logEnd() {
        return new LogEnd(1, members().size());
    }

    @Override
    public void force(List<NodeId> voters) {
        throw new UnsupportedOperationException("a recovery is tested with a real Raft group");
    }

    @Override
    public List<NodeId> members() {
        Order now = order;
        return begun ? List.copyOf(now.voters) : List.of();
    }

    @Override
    public CompletionStage<Void> change(MembershipChange change) {
        return switch (change) {
            case MembershipChange.Add(NodeId node) ->
                    change("add " + node, List.of(), List.of(node));
            case MembershipChange.Replace(NodeId old, NodeId node) ->
                    change("replace " + old + " by " + node, List.of(old), List.of(node));
            case MembershipChange.Remove(NodeId node) ->
                    change("remove " + node, List.of(node), List.of());
        };
    }

    private CompletionStage<Void> change(String change, List<NodeId> out, List<NodeId> in) {
        Order now = order;
        boolean ready = in.stream().map(all::get).allMatch(group -> group != null && group.begun);
        if (!now.leader.equals(self) || !ready) {
            return CompletableFuture.failedStage(new IllegalStateException(change));
        }
        done.add(change);
        now.voters.removeAll(out);
        now.voters.addAll(in);
        for (FakeGroup other : all.values()) {
            if (in.contains(other.self)) {
                other.order = now;
            }
            other.listeners.forEach(Runnable::run);
        }
        return CompletableFuture.completedStage(null);
    }

    @Override
    public Optional<RaftStatus> status() {
        Order now = order;
        if (!begun) {
            return Optional.empty();
        }
        boolean isIn = now.voters.contains(self);
        RaftRole role = isIn ? RaftRole.FOLLOWER : RaftRole.NONE;
        return Optional.of(
                new RaftStatus(
                        isIn && now.leader.equals(self) ? RaftRole.LEADER : role,
                        1,
                        Optional.empty(),
                        isIn ? Optional.of(now.leader) : Optional.empty(),
                        0,
                        Duration.ZERO,
                        Duration.ZERO));
    }

    @Override
    public void onChange(Runnable run) {
        listeners.add(run);
    }
}
