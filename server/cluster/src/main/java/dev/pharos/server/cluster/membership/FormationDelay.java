package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import java.time.Duration;

/**
 * Delays the founding of a cluster whose node list is a DNS name, until the set of nodes has been
 * stable for a while. Not thread-safe.
 */
final class FormationDelay {
    /** The default delay. It is long enough for several DNS lookups. */
    static final Duration STANDARD = Duration.ofSeconds(10);

    private final NodeId self;
    private final Duration stableTime;
    private ClusterFormation before =
            ClusterFormation.Waiting.briefly(new Phrase("this node is starting"));
    private long sinceMillis;

    FormationDelay(NodeId self, Duration stableTime) {
        this.self = self;
        this.stableTime = stableTime;
    }

    /**
     * Returns {@code Found} if it is time for this node to create the cluster, and otherwise
     * returns {@code decided}. It is time when the set of nodes has been stable for long enough,
     * and this node has the lowest id.
     */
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
