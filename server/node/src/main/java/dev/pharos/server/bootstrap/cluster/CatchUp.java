package dev.pharos.server.bootstrap.cluster;

import dev.pharos.core.model.Fault;
import dev.pharos.server.cluster.raft.RaftLog;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.cluster.MemberHealth;
import dev.pharos.server.spi.log.CatchUpStatus;
import dev.pharos.server.spi.log.Freshness;
import dev.pharos.server.state.StateMachines;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Derives from the {@link Freshness} of the Raft log which reads this node may answer.
 *
 * @param begun completes when the node has caught up for the first time since its start
 */
public record CatchUp(RaftLog log, ClusterRuntime cluster, CompletableFuture<Void> begun)
        implements CatchUpStatus {
    /**
     * The time that providers get to register at a node that has started without a leader. Until
     * then, an empty list could make a consumer forget living providers.
     */
    private static final Duration REGISTERING = Duration.ofSeconds(20);

    /**
     * Gives the state machines their catch-up status, and waits briefly for this node to catch up,
     * so that its first responses have current data. The wait is short, because the node must also
     * start without a quorum. Returns at once if the node is not yet in a cluster.
     */
    public static void await(RaftLog log, ClusterRuntime cluster, StateMachines state) {
        var begun = log.health().freshness().firstConfirmation().thenRun(log.appliedIndex()::begin);
        CatchUp catchUp = new CatchUp(log, cluster, begun.toCompletableFuture());
        state.setCatchUpStatus(catchUp);
        state.configs()
                .setCatchUpStatus(
                        CatchUpStatus.of(catchUp::whyUnreadable, catchUp::whyUnconfirmed));
        if (log.status().isPresent()) {
            StageFailures.awaitQuietly(catchUp.begun, MemberHealth.STARTING);
        }
    }

    @Override
    public Optional<Fault> whyUnreadable() {
        return begun.isDone() || log.appliedIndex().isRestored()
                ? Optional.empty()
                : Optional.of(cause());
    }

    /**
     * Ignores a missing leader, because service discovery must work without a quorum.
     * Configurations use the stricter {@link #whyUnconfirmed}.
     */
    @Override
    public Optional<Fault> whyNotFoundIsUnsafe() {
        boolean awaitsProviders =
                !begun.isDone() && log.health().freshness().lag().compareTo(REGISTERING) < 0;
        return awaitsProviders ? Optional.of(cause()) : whyUnreadable().or(log::lagBehindLeader);
    }

    private Optional<Fault> whyUnconfirmed() {
        return begun.isDone() && log.health().freshness().isCurrent()
                ? Optional.empty()
                : Optional.of(cause());
    }

    private Fault cause() {
        return log.health().diskTrouble().or(cluster.view()::refusal).orElseGet(log::lagCause);
    }
}
