package dev.pharos.server.bootstrap.node;

import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.lock.LockState;
import dev.pharos.server.service.lock.LockService;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.state.LevelGate;
import java.util.OptionalLong;

/** Assembles the lock service of a node. */
public final class Locks {
    private Locks() {}

    /** Creates the lock service. {@code log} is the Raft log that stores the locks. */
    public static LockService of(
            NodeRuntime runtime, NodeInfo info, LevelGate gate, CommandLog log) {
        return new LockService(
                runtime,
                gate.state().of(LockState.SUBJECT),
                new LockService.Cluster(
                        log,
                        () -> ledTerm(info.view().now()),
                        () -> gate.refusal(FeatureLevel.LOCKS)),
                new LockService.Leases(
                        info.settings().of(SettingKeys.LOCK_LEASE),
                        info.settings().of(SettingKeys.LOCK_LEASE_MAX)));
    }

    /**
     * Returns the current Raft term if this node is the leader and accepts writes. Otherwise
     * returns empty.
     *
     * <p>This node lets locks expire only while the result is present. While writes are refused,
     * clients cannot renew their locks, so the locks must not expire.
     */
    private static OptionalLong ledTerm(ClusterView.Cluster cluster) {
        return cluster.isLeading() && cluster.refusal().isEmpty()
                ? OptionalLong.of(
                        cluster.ownNode().status().map(ClusterView.RaftStatus::term).orElse(0L))
                : OptionalLong.empty();
    }
}
