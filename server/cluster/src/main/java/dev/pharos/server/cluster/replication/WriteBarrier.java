package dev.pharos.server.cluster.replication;

import dev.pharos.core.contact.RetentionRule;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.replication.ReplicationMessages.Report;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.naming.EphemeralReplica;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Waits until this node has the latest writes of its peers. When a client's connection breaks, its
 * node tells the peers in a write. If a proxy fails, a busy peer sends these writes late. Without
 * them, this node would conclude from its own broken connection that a single provider has died.
 *
 * @param loop the event loop on which {@code peers} may be called
 * @param exchange asks a peer for its report, with a timeout
 */
record WriteBarrier(
        NodeRuntime runtime,
        EphemeralReplica state,
        Executor loop,
        Supplier<Set<NodeId>> peers,
        Predicate<NodeId> isReachable,
        BiFunction<NodeId, Duration, CompletionStage<Report>> exchange) {
    private static final Duration TIMEOUT = Duration.ofMillis(RetentionRule.PEER_WRITES_MILLIS);

    /**
     * The pause between the two requests to a peer. A peer that wakes from a stall can answer the
     * first request before it has noticed its broken connections.
     */
    private static final Duration PAUSE = Duration.ofMillis(150);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(40);

    /** Returns a stage that never fails. It does not wait for a peer that cannot be reached. */
    CompletionStage<Void> await() {
        return CompletableFuture.supplyAsync(this::askAll, loop).thenCompose(all -> all);
    }

    private CompletionStage<Void> askAll() {
        long deadlineMillis = runtime.steadyMillis() + TIMEOUT.toMillis();
        return CompletableFuture.allOf(
                peers.get().stream()
                        .map(peer -> ask(peer, deadlineMillis).toCompletableFuture())
                        .toArray(CompletableFuture<?>[]::new));
    }

    private CompletionStage<Void> ask(NodeId peer, long deadlineMillis) {
        return exchange.apply(peer, TIMEOUT)
                .thenCompose(_ -> after(PAUSE))
                .thenCompose(_ -> exchange.apply(peer, TIMEOUT))
                .thenCompose(theirs -> awaitWrites(theirs, deadlineMillis))
                .exceptionallyCompose(_ -> askAgain(peer, deadlineMillis));
    }

    /**
     * Repeats a failed request to a reachable peer, because an overloaded peer refuses requests.
     */
    private CompletionStage<Void> askAgain(NodeId peer, long deadlineMillis) {
        return isReachable.test(peer) && runtime.steadyMillis() < deadlineMillis
                ? after(PAUSE).thenCompose(_ -> ask(peer, deadlineMillis))
                : CompletableFuture.completedStage(null);
    }

    /**
     * Waits for all writes that the peer had made when it sent its report. They can arrive later
     * than the report.
     */
    private CompletionStage<Void> awaitWrites(Report theirs, long deadlineMillis) {
        return state.digest()
                .thenCompose(
                        mine ->
                                theirs.isCoveredBy(mine) || runtime.steadyMillis() >= deadlineMillis
                                        ? CompletableFuture.completedStage(null)
                                        : after(POLL_INTERVAL)
                                                .thenCompose(
                                                        _ -> awaitWrites(theirs, deadlineMillis)));
    }

    private CompletionStage<Void> after(Duration delay) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        runtime.after(delay, loop, () -> done.complete(null));
        return done;
    }
}
