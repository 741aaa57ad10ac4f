package dev.pharos.server.spi.cluster;

import dev.pharos.server.spi.NodeAddress;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Operator control over a running cluster. Thread: any; only {@link #preview} blocks. Fails: {@code
 * FaultException}, thrown or from the stage.
 */
public interface Maintenance {
    /**
     * Progress of the move of all gRPC clients to other nodes.
     *
     * @param isDone whether this node is not ready, and only clients that keep coming back are left
     * @param clients number of connected clients
     */
    record MoveProgress(boolean isDone, int clients) {}

    /**
     * Returns what a list of nodes would do.
     *
     * @param list absent: the list of this node
     */
    ListPreview preview(Optional<String> list);

    /**
     * Moves the lead, wherever it is, and returns the new leader.
     *
     * @param to absent: the follower without trouble that has applied most
     */
    CompletionStage<NodeAddress> transferLeader(Optional<NodeAddress> to);

    /**
     * Makes this node not ready, and keeps the lead away from it, until {@link #undoDrain} or a
     * restart. Fails if no other node can serve.
     */
    void drain();

    void undoDrain();

    /** Returns why a stop of this node would end durable writes now; empty if it would not. */
    Optional<String> majorityWarning();

    /**
     * Returns whether the majority needs this node until a member that is down comes back. Members
     * that are only drained count as running, so nodes that stop together never wait for each
     * other.
     */
    boolean holdsMajority();
}
