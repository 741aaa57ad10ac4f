package dev.pharos.server.bootstrap.cluster;

import dev.pharos.core.model.Fault;
import dev.pharos.server.cluster.raft.RaftLog;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.log.CatchUpStatus;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Tells whether this node has caught up with the cluster's log since it started, and keeps up.
 * Before that, its state is empty or as old as its last stop, and it cannot know what is missing. A
 * node that belongs to no cluster yet never counts as caught up, because there may be one to join.
 */
public final class CatchUp implements CatchUpStatus {
    private static final Duration RETRY = Duration.ofMillis(50);

    private final NodeRuntime runtime;
    private final RaftLog log;
    private final ClusterRuntime cluster;
    private final CompletableFuture<Void> filled;

    public CatchUp(NodeRuntime runtime, RaftLog log, ClusterRuntime cluster) {
        this.runtime = runtime;
        this.log = log;
        this.cluster = cluster;
        this.filled = log.firstBarrier().thenRun(log.appliedIndex()::begin).toCompletableFuture();
    }

    private boolean hasBegun() {
        return log.status().isPresent();
    }

    /** Starts to read the leader's commit index, and repeats until the node has caught up. */
    public void start() {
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
     * Waits until the node has caught up, at most this long; returns at once when it is in no
     * cluster yet.
     */
    public void await(Duration timeout) {
        if (hasBegun()) {
            StageFailures.awaitQuietly(filled, timeout);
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

    /** Returns why the node has not caught up since its start. */
    private Optional<Fault> startReason() {
        return filled.isDone()
                ? Optional.empty()
                : cluster.view().now().refusal().or(() -> Optional.of(catchingUp()));
    }

    private Fault catchingUp() {
        return new Fault.Unavailable(
                "node " + cluster.self().address() + " is catching up with the cluster",
                "try again in a moment, or use another node");
    }

    /**
     * Returns the status for configurations, which are also in doubt without a leader, as clients
     * take a 404 for a removal. Services are not: ephemeral instances must be served without a
     * majority.
     */
    public CatchUpStatus ofConfigs() {
        return CatchUpStatus.of(
                this::staleReason, () -> incompleteReason().or(this::isolationReason));
    }

    private Optional<Fault> isolationReason() {
        return log.health().isolation().map(own -> cluster.view().now().refusal().orElse(own));
    }
}
