package dev.pharos.server.spi.naming;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.EphemeralCommand.Deregister;
import dev.pharos.core.naming.NamingOutcome;
import dev.pharos.core.replication.Delta;
import dev.pharos.core.replication.Digest;
import dev.pharos.core.replication.LiveNodes;
import dev.pharos.core.replication.NodeIncarnation;
import dev.pharos.core.replication.RegistrationKey;
import dev.pharos.core.replication.ReplicaState;
import dev.pharos.core.replication.ReplicatedNamingState.AppliedCommand;
import dev.pharos.core.replication.VersionVector;
import dev.pharos.core.replication.WriteId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Ephemeral instances as one of several equal replicas. Implemented by {@code state}. Calls take
 * effect in the order in which they are made.
 *
 * <p>Fails: every stage with {@code FaultException} and {@code Busy} (nothing was started). Thread:
 * any; never blocks.
 */
public interface EphemeralReplica {
    /** Returns the current run of this node. Order: after a snapshot was restored. */
    CompletionStage<NodeIncarnation> incarnation();

    /** Applies a command, and returns its result with the writes that it caused. */
    CompletionStage<AppliedCommand> applyForwarded(EphemeralCommand command);

    /** Returns the write that created the registration of this key, as known here. */
    CompletionStage<Optional<WriteId>> findRegistration(RegistrationKey key);

    /**
     * Applies a deregistration, unless the client has registered again since {@link
     * #findRegistration} returned {@code registered}.
     */
    CompletionStage<NamingOutcome> deregister(Deregister command, Optional<WriteId> registered);

    /** Applies writes of another node, in order. Returns false if earlier writes are missing. */
    CompletionStage<Boolean> applyInOrder(List<Delta> writes);

    /** Applies writes that {@link #applyForwarded} returned at another node. */
    CompletionStage<Void> applyOutOfOrder(List<Delta> writes);

    /**
     * Compacts the version vector: earlier runs, and nodes that have left, are no longer counted.
     *
     * @param known the nodes that may write, this one included
     * @param others the version vector of each other node
     */
    void compactVersions(Set<NodeId> known, List<VersionVector> others);

    /** Merges the state of another node into this one. */
    CompletionStage<Void> merge(NodeId other, ReplicaState theirs);

    /** Returns the state to send to a node that has already seen {@code seen}. */
    CompletionStage<ReplicaState> stateFor(VersionVector seen);

    CompletionStage<Digest> digest();

    /**
     * Applies a change in the liveness of other nodes. Returns the nodes that have registrations
     * from connections.
     */
    CompletionStage<Set<NodeId>> updateLiveNodes(LiveNodes liveNodes);

    /**
     * Returns the time for the next instance list sent to a client. A client ignores a list that is
     * older than the one it has, whichever node that came from. Therefore all nodes share one time
     * for lists, which continues from the highest value that any of them started with and is never
     * set back by a wall clock. Unit: milliseconds since 1970, approximately.
     */
    long refMillis();

    /** Raises the time for lists, because another node has sent lists with this time. */
    void raiseRefMillis(long refMillis);

    /** Calls {@code listener} with all writes of this node from now on, in order. */
    void onWrites(Consumer<List<Delta>> listener);

    /**
     * Returns when a client of an ended connection has last registered again, at any node. Unit:
     * milliseconds of the monotonic clock.
     */
    long lastReturnMillis();
}
