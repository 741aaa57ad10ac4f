package dev.pharos.server.spi.cluster;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Lets an operator control a running cluster. Thread-safe. Only {@link #preview} and {@link
 * #recover} block.
 *
 * <p>Methods report failures with a {@code FaultException}, which they either throw or return in a
 * failed stage.
 */
public interface Maintenance {
    /**
     * The progress of moving all gRPC clients to other nodes.
     *
     * @param isDone whether the move has finished. This node then reports that it is not ready.
     *     Clients that keep reconnecting to this node may still be connected.
     * @param clients the number of connected clients
     */
    record MoveProgress(boolean isDone, int clients) {}

    /**
     * Returns how a list of nodes would change the membership.
     *
     * @param list the list to preview, or empty for this node's own list
     */
    ListPreview preview(Optional<String> list);

    /**
     * Makes the remaining nodes a working cluster after a majority is lost permanently. Fails if
     * this node can see a way that gives up no member.
     *
     * @param isConfirmed false to change nothing, and only return the plan
     * @param stopped the members that the operator knows to be stopped. A confirmed recovery fails
     *     unless they include all silent members.
     */
    RecoveryPlan recover(boolean isConfirmed, List<String> stopped);

    /**
     * Transfers leadership to another node, and returns the new leader. This node does not have to
     * be the current leader.
     *
     * @param to the new leader, or empty to choose the healthy follower that has applied the most
     *     log entries
     */
    CompletionStage<NodeAddress> transferLeader(Optional<NodeAddress> to);

    /**
     * Marks this node as not ready, and prevents it from being the leader. This lasts until {@link
     * #undoDrain} or a restart. Fails if no other node can serve clients.
     */
    void drain();

    void undoDrain();

    /**
     * Returns a warning if stopping this node now would make durable writes fail, otherwise empty.
     */
    Optional<Phrase> majorityWarning();

    /**
     * Returns whether another member is down, so that stopping this node would leave the cluster
     * without a majority.
     *
     * <p>A drained member counts as up until it has stopped. Otherwise two drained nodes could wait
     * for each other forever.
     */
    boolean holdsMajority();
}
