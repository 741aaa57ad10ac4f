package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.NodeId;
import java.time.Duration;
import java.util.Optional;

/**
 * Delays the founding of a cluster whose node list is a DNS name, until the set of nodes has been
 * stable for a while. Not thread-safe.
 */
final class FormationDelay {
    /** The default delay. It is long enough for several DNS lookups. */
    static final Duration STANDARD = Duration.ofSeconds(10);

    private final NodeId self;
    private final Duration stableTime;
    private Optional<ClusterFormation.AwaitStability> before = Optional.empty();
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
        if (!(decided instanceof ClusterFormation.AwaitStability awaitStability)) {
            before = Optional.empty();
            return decided;
        }
        if (!before.equals(Optional.of(awaitStability))) {
            before = Optional.of(awaitStability);
            sinceMillis = nowMillis;
        }
        boolean founds =
                awaitStability.founder().equals(self)
                        && nowMillis - sinceMillis >= stableTime.toMillis();
        return founds ? new ClusterFormation.Found() : decided;
    }
}
