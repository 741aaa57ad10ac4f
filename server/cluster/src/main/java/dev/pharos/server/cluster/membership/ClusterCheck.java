package dev.pharos.server.cluster.membership;

import dev.pharos.server.cluster.report.ClusterFindings;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.seed.SeedListWatcher;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.FindingWatch;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Finds problems of the cluster, as seen from this node. Not thread-safe. */
public final class ClusterCheck {
    /**
     * A problem is reported to the operator only after it has lasted for this many checks. The
     * delay leaves time to restart a node, or to edit the node list on each node.
     */
    private static final int LASTING_CHECKS = 4;

    private static final int ELECTIONS_MAX = 5;
    private static final Duration ELECTIONS_WINDOW = Duration.ofMinutes(2);

    private final NodeRuntime runtime;
    private final ClusterMembership membership;
    private final SeedListWatcher list;
    private final Deque<Long> electionMillis = new ArrayDeque<>();
    private long term;

    ClusterCheck(NodeRuntime runtime, ClusterMembership membership, SeedListWatcher list) {
        this.runtime = runtime;
        this.membership = membership;
        this.list = list;
    }

    /** Starts to check the cluster periodically, and to report its problems to the operator. */
    public static FindingWatch watch(
            NodeRuntime runtime,
            ClusterMembership membership,
            SeedListWatcher list,
            Findings findings) {
        return FindingWatch.start(
                runtime,
                findings,
                LASTING_CHECKS,
                new ClusterCheck(runtime, membership, list)::run,
                membership::isSteady);
    }

    List<Finding> run() {
        MembershipStatus status = membership.currentStatus();
        if (membership.removedReason().isPresent()) {
            return List.of(status.explainNoLeader().finding());
        }
        ClusterObservation observation = status.observation();
        List<Finding> all = new ArrayList<>(new ClusterFindings(observation).all(runtime.millis()));
        list.finding().ifPresent(all::add);
        List<Finding> obstacles = membership.obstacles(observation);
        String own = observation.ownAddress().toString();
        // Avoid two warnings about one problem. If the removal of this node is blocked, do not also
        // warn that this node is missing from the node list.
        if (obstacles.stream().anyMatch(one -> one.place().equals(own))) {
            all.removeIf(one -> one.kind() == FindingKind.NODE_NOT_LISTED);
        }
        all.addAll(obstacles);
        if (!observation.hasLeader()) {
            all.add(status.explainNoLeader().finding());
        } else {
            countElection(observation.own().status().orElseThrow().term());
        }
        electionMillis.removeIf(at -> runtime.steadyMillis() - at > ELECTIONS_WINDOW.toMillis());
        if (electionMillis.size() >= ELECTIONS_MAX) {
            all.add(
                    FindingKind.REPEATED_ELECTIONS
                            .at(ClusterFindings.CLUSTER)
                            .with("count", ELECTIONS_MAX)
                            .with("minutes", ELECTIONS_WINDOW.toMinutes()));
        }
        return all;
    }

    /**
     * Records one election if the Raft term has changed since the last check. A jump from term 3 to
     * term 9 also counts as one, because this node may just have been disconnected for a while.
     */
    private void countElection(long now) {
        if (term != 0 && now != term) {
            electionMillis.add(runtime.steadyMillis());
        }
        term = now;
    }
}
