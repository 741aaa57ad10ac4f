package dev.pharos.server.cluster.membership;

import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.NodeReport;
import dev.pharos.server.spi.NodeRuntime;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether the cluster is steady: it has a leader, every node is reachable and sends reports,
 * and nothing has changed for a while. Periodic checks run less often in a steady cluster.
 *
 * <p>Only one thread at a time may call {@link #observe}. The other methods are thread-safe.
 */
final class Steadiness {
    /** The cluster is steady after this much time without a change. */
    static final Duration UNCHANGED_FOR = Duration.ofSeconds(5);

    private final NodeRuntime runtime;
    private volatile long changedMillis;
    private @Nullable NodeReport lastReport;

    Steadiness(NodeRuntime runtime) {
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

    boolean isSteady() {
        return runtime.steadyMillis() - changedMillis >= UNCHANGED_FOR.toMillis();
    }
}
