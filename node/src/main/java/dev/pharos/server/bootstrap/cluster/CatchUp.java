package dev.pharos.server.bootstrap.cluster;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.raft.RaftLog;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.log.CatchUpStatus;
import dev.pharos.server.state.StateMachines;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Tracks whether this node has caught up with the cluster's Raft log since it started, and whether
 * it is still in sync.
 *
 * <p>Until the node has caught up, its data is empty or outdated, and it cannot know what is
 * missing. A node that is not yet in a cluster never counts as caught up, because it may still join
 * an existing cluster.
 */
public final class CatchUp implements CatchUpStatus {
    private static final Duration RETRY = Duration.ofMillis(50);
    private static final Duration WAIT_MAX = Duration.ofSeconds(3);

    private final NodeRuntime runtime;
    private final RaftLog log;
    private final ClusterRuntime cluster;
    private final CompletableFuture<Void> filled;

    private CatchUp(NodeRuntime runtime, RaftLog log, ClusterRuntime cluster) {
        this.runtime = runtime;
        this.log = log;
        this.cluster = cluster;
        this.filled = log.firstBarrier().thenRun(log.appliedIndex()::begin).toCompletableFuture();
    }

    private boolean hasBegun() {
        return log.status().isPresent();
    }

    /** Asks for the leader's commit index, and retries until the node has caught up. */
    private void start() {
        if (!hasBegun()) {
            retry();
            return;
        }
        var _ =
                log.barrier()
                        .whenComplete(
                                (_, failure) -> {
                                    if (failure != null && !filled.isDone()) {
                                        retry();
                                    }
                                });
    }

    private void retry() {
        runtime.after(RETRY, runtime.tasks(), this::start);
    }

    /**
     * Gives the state machines their catch-up status, and waits briefly for this node to catch up,
     * so that its first responses have current data. The wait is short, because the node must also
     * start without a quorum. Returns at once if the node is not yet in a cluster.
     */
    public static void await(
            NodeRuntime runtime, RaftLog log, ClusterRuntime cluster, StateMachines state) {
        CatchUp catchUp = new CatchUp(runtime, log, cluster);
        state.setCatchUpStatus(catchUp);
        state.configs().setCatchUpStatus(catchUp.ofConfigs());
        catchUp.start();
        if (catchUp.hasBegun()) {
            StageFailures.awaitQuietly(catchUp.filled, WAIT_MAX);
        }
    }

    @Override
    public Optional<Fault> staleReason() {
        return log.appliedIndex().isRestored() ? Optional.empty() : startReason();
    }

    @Override
    public Optional<Fault> incompleteReason() {
        return startReason().or(log.health()::lag);
    }

    /** Returns why the node has not caught up since it started, or empty if it has. */
    private Optional<Fault> startReason() {
        return filled.isDone()
                ? Optional.empty()
                : cluster.view().refusal().or(() -> Optional.of(catchingUp()));
    }

    private Fault catchingUp() {
        return new Fault.Unavailable(
                new Phrase("node {address} is catching up with the cluster")
                        .with("address", cluster.self().address()),
                new Phrase("try again in a moment, or use another node"));
    }

    /**
     * Returns the catch-up status for reads of configurations. In this status, a node without a
     * leader also counts as incomplete, because it may miss new configurations. A read of an
     * unknown configuration then fails. Returning 404 would make clients think that the
     * configuration was removed.
     *
     * <p>Reads of services do not use this status, because ephemeral instances must stay available
     * without a quorum.
     */
    private CatchUpStatus ofConfigs() {
        return CatchUpStatus.of(
                this::staleReason, () -> incompleteReason().or(this::isolationReason));
    }

    private Optional<Fault> isolationReason() {
        return log.health().isolation().map(own -> cluster.view().refusal().orElse(own));
    }
}
