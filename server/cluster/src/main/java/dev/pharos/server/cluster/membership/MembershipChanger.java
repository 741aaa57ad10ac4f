package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.seed.SeedList;
import dev.pharos.server.spi.NodeRuntime;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Adds, removes and replaces members, one change at a time. Runs on the leader.
 *
 * <p>Only the periodic checks of {@link ClusterMembership} may call this class.
 */
final class MembershipChanger {
    private final NodeRuntime runtime;
    private final ClusterMembership.Timing timing;
    private final Runnable changed;
    private volatile boolean isChanging;

    /** A member that is missing from all node lists, and the time when this was first noticed. */
    private @Nullable NodeId unlisted;

    private long unlistedMillis;

    private long changeNotBeforeMillis;

    /**
     * Creates the instance. {@code changed} runs whenever a membership change has succeeded or
     * failed.
     */
    MembershipChanger(NodeRuntime runtime, ClusterMembership.Timing timing, Runnable changed) {
        this.runtime = runtime;
        this.timing = timing;
        this.changed = changed;
    }

    /**
     * Starts to add, remove or replace one member, if the node lists require such a change and the
     * change may be made now.
     */
    void change(ConsensusGroup group, Membership membership) {
        if (isChanging || runtime.steadyMillis() < changeNotBeforeMillis) {
            return;
        }
        Optional<MembershipChange> next = membership.next();
        if (next.isEmpty()) {
            unlisted = null;
            return;
        }
        if (!isDue(next.get(), membership.observation().seedList())) {
            return;
        }
        isChanging = true;
        changeNotBeforeMillis = runtime.steadyMillis() + timing.roundInterval().toMillis();
        var _ = group.change(next.get()).whenComplete((_, _) -> endChange());
    }

    private void endChange() {
        isChanging = false;
        changed.run();
    }

    /**
     * Returns whether the change may be made now. Operators edit the node lists one node at a time,
     * so a member is removed only after it has been missing from all lists for a while.
     */
    private boolean isDue(MembershipChange change, SeedList seedList) {
        if (!(change instanceof MembershipChange.Remove(NodeId node))) {
            unlisted = null;
            return true;
        }
        long now = runtime.steadyMillis();
        if (!node.equals(unlisted)) {
            unlisted = node;
            unlistedMillis = now;
        }

        return now - unlistedMillis >= timing.removalDelay(seedList).toMillis();
    }
}
