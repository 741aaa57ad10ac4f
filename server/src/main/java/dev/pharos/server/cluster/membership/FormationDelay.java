package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.NodeId;
import java.time.Duration;

/**
 * Delays the founding by DNS name until all nodes have agreed for a while without a change.
 *
 * <p>Thread: one at a time.
 */
final class FormationDelay {
    /** Long enough for several lookups of the name. */
    static final Duration STANDARD = Duration.ofSeconds(10);

    private final NodeId self;
    private final Duration stableTime;
    private ClusterFormation before = ClusterFormation.Waiting.briefly("this node is starting");
    private long sinceMillis;

    FormationDelay(NodeId self, Duration stableTime) {
        this.self = self;
        this.stableTime = stableTime;
    }

    /** Returns the decision to carry out, given the latest one. */
    ClusterFormation after(ClusterFormation decided, long nowMillis) {
        if (!decided.equals(before)) {
            before = decided;
            sinceMillis = nowMillis;
        }
        boolean founds =
                decided instanceof ClusterFormation.AwaitStability awaitStability
                        && awaitStability.founder().equals(self)
                        && nowMillis - sinceMillis >= stableTime.toMillis();
        return founds ? new ClusterFormation.Found() : decided;
    }
}
