package dev.pharos.server.spi.naming;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.contact.RollCall;
import dev.pharos.core.contact.Witness;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.EphemeralCommand.Deregister;
import dev.pharos.core.naming.SilentClient;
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
 * This node's replica of the ephemeral instances. There is no leader: every replica accepts writes.
 * The {@code state} package implements this interface.
 *
 * <p>Calls are thread-safe and non-blocking, and take effect in the order in which they are made.
 * Any stage may fail with a {@code Busy} fault, which means that nothing was started.
 */
public interface EphemeralReplica {
    /**
     * Returns the id of this node, and a counter that rises with each restart. Call this after the
     * snapshot has been restored.
     */
    CompletionStage<NodeIncarnation> incarnation();

    /** Applies a command, and returns its result with the writes that it caused. */
    CompletionStage<AppliedCommand> applyForwarded(EphemeralCommand command);

    /**
     * Returns the id of the write that created the registration, or empty if this node does not
     * know the registration.
     */
    CompletionStage<Optional<WriteId>> findRegistration(RegistrationKey key);

    /**
     * Applies a deregistration, unless the client has registered again in the meantime.
     *
     * @param registered the result of an earlier call to {@link #findRegistration}. The
     *     deregistration is skipped if that result has changed.
     */
    CompletionStage<Outcome> deregister(Deregister command, Optional<WriteId> registered);

    /** Applies writes of another node, in order. Returns false if earlier writes are missing. */
    CompletionStage<Boolean> applyInOrder(List<Delta> writes);

    /**
     * Applies the writes from another node's response to a forwarded command. Unlike {@link
     * #applyInOrder}, this also works if earlier writes of that node have not arrived yet.
     */
    CompletionStage<Void> applyOutOfOrder(List<Delta> writes);

    /**
     * Removes counters that are no longer needed from the version vector. These are the counters of
     * nodes that have left, and the counters that a node used before a restart.
     *
     * @param known the nodes that may write, including this node
     * @param others the version vector of each other node
     */
    void compactVersions(Set<NodeId> known, List<VersionVector> others);

    /** Merges the state of another node into this replica. */
    CompletionStage<Void> merge(NodeId other, ReplicaState theirs);

    /**
     * Returns the state to send to another node.
     *
     * @param seen the writes that the other node has already seen
     */
    CompletionStage<ReplicaState> stateFor(VersionVector seen);

    CompletionStage<Digest> digest();

    /**
     * Records which other nodes are reachable now. Returns the ids of the nodes whose gRPC clients
     * have registered instances.
     */
    CompletionStage<Set<NodeId>> updateLiveNodes(LiveNodes liveNodes);

    /**
     * Returns the timestamp for the next instance list that is sent to a client, roughly in
     * milliseconds since 1970.
     *
     * <p>A client ignores a list that has an older timestamp than its current list, even if the
     * list comes from another node. So all nodes adopt the highest timestamp in the cluster. The
     * timestamps never go back, even if a wall clock is changed.
     */
    long refMillis();

    /**
     * Advances the shared clock for instance lists to at least {@code refMillis}, a timestamp that
     * another node has already used.
     */
    void raiseRefMillis(long refMillis);

    /** Calls {@code listener} with all writes of this node from now on, in order. */
    void onWrites(Consumer<List<Delta>> listener);

    /**
     * Calls {@code listener} with this node's silent clients, after each periodic check that finds
     * any.
     */
    void onSilence(Consumer<List<SilentClient>> listener);

    /** Calls {@code listener} whenever this node needs the answers of its peers to a roll call. */
    void onRollCall(Consumer<RollCall> listener);

    /** Returns this node's answer to the roll call of a peer. */
    CompletionStage<List<Witness>> answer(RollCall call);

    /** Records the answer of a peer to this node's roll call. */
    void acceptWitnesses(NodeId peer, List<Witness> witnesses);

    /** Records the silent clients that another node has reported. */
    void acceptSilence(List<SilentClient> clients);
}
