package dev.pharos.server.cluster.membership;

import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.NodeReport;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.ClusterView.Cluster;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether the cluster is steady: it has a leader, every node is reachable and sends reports,
 * and nothing has changed for a while. Periodic checks run less often in a steady cluster.
 *
 * <p>Only one thread at a time may call {@link #observe}. The other methods are thread-safe.
 */
final class SteadyState {
    /** The cluster is steady after this much time without a change. */
    static final Duration UNCHANGED_FOR = Duration.ofSeconds(5);

    private final NodeRuntime runtime;
    private volatile long changedMillis;
    private @Nullable NodeReport lastReport;
    private volatile @Nullable SteadyStatus steadyStatus;

    /** A cached status. It is valid until the next change of the cluster. */
    private record SteadyStatus(long changedMillis, Cluster cluster) {}

    SteadyState(NodeRuntime runtime) {
        this.runtime = runtime;
        this.changedMillis = runtime.steadyMillis();
    }

    /** Records a change of a connection, a report, the node list or the leader. */
    void noteChange() {
        changedMillis = runtime.steadyMillis();
    }

    /** Records the changes that cause no event, such as a durable write or an expired report. */
    void observe(ClusterObservation now) {
        NodeReport report = now.own().withoutTimers();
        boolean isUnchanged = report.equals(lastReport);
        boolean doAllReport =
                now.seeds().stream()
                        .allMatch(seed -> now.isSelf(seed) || seed.report().isPresent());
        if (!(isUnchanged && doAllReport && now.votesWithLeader())) {
            noteChange();
        }
        lastReport = report;
    }

    /** Returns a cached status while the cluster is steady. Otherwise calls {@code current}. */
    Cluster reuse(Supplier<Cluster> current) {
        long changed = changedMillis;
        if (!isSteady()) {
            return current.get();
        }
        SteadyStatus known = steadyStatus;
        if (known == null || known.changedMillis() != changed) {
            known = new SteadyStatus(changed, current.get());
            steadyStatus = known;
        }
        return known.cluster();
    }

    boolean isSteady() {
        return runtime.steadyMillis() - changedMillis >= UNCHANGED_FOR.toMillis();
    }
}
