package dev.pharos.server.cluster.replication;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.EphemeralCommand.Deregister;
import dev.pharos.core.naming.EphemeralCommand.Register;
import dev.pharos.core.naming.EphemeralCommand.Renew;
import dev.pharos.core.replication.Delta;
import dev.pharos.core.replication.RegistrationKey;
import dev.pharos.core.replication.WriteId;
import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.cluster.replication.ReplicationMessages.Kind;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.cluster.PeerNetwork.Topic;
import dev.pharos.server.spi.naming.EphemeralCommandLog;
import dev.pharos.server.spi.naming.EphemeralReplica;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Routes commands for ephemeral instances to the node that must apply them.
 *
 * <p>A command from a client with a connection is applied by the node that the client is connected
 * to. A command for an instance that sends heartbeats may arrive at any node. One node, the owner,
 * is responsible for the address of that instance. Such commands are forwarded to the owner, so
 * that they are applied in order. If the owner does not answer, this node applies the command
 * itself.
 *
 * @param otherOwner returns the owner of a client address, or empty if this node is the owner
 * @param receiving handles the owner's answers, so that the network thread stays free
 */
record EphemeralCommandRouter(
        Function<ClientId, Optional<NodeId>> otherOwner,
        EphemeralReplica state,
        ForwardedHeartbeats heartbeats,
        EphemeralCommandLog local,
        PeerNetwork network,
        Executor receiving)
        implements EphemeralCommandLog {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    @Override
    public CompletionStage<Outcome> append(EphemeralCommand command) {
        return switch (command) {
            case Register register when register.sendsHeartbeats() ->
                    otherOwner
                            .apply(register.client())
                            .map(owner -> register(owner, register))
                            .orElseGet(() -> local.append(register));
            case Deregister deregister when deregister.client().isEphemeralAddress() ->
                    otherOwner
                            .apply(deregister.client())
                            .map(owner -> withdraw(owner, deregister))
                            .orElseGet(() -> local.append(deregister));
            case Renew renew -> {
                if (otherOwner.apply(renew.client()).isPresent()) {
                    heartbeats.add(renew);
                }
                yield local.append(renew);
            }
            default -> local.append(command);
        };
    }

    private CompletionStage<Outcome> register(NodeId owner, Register register) {
        return forward(owner, register, out -> ReplicationMessages.register(out, register));
    }

    /**
     * Deregisters an instance first on its owner (the node that is responsible for its address),
     * and then on this node. The second step is needed if the registration has not been replicated
     * to the owner yet. If the instance registers again between the two steps, the new registration
     * is kept.
     */
    private CompletionStage<Outcome> withdraw(NodeId owner, Deregister deregister) {
        RegistrationKey key = new RegistrationKey(deregister.service(), deregister.client());
        CompletionStage<Optional<WriteId>> known = state.findRegistration(key);
        return forward(owner, deregister, out -> ReplicationMessages.deregister(out, deregister))
                .thenCompose(_ -> known)
                .thenCompose(registered -> state.deregister(deregister, registered));
    }

    /**
     * Forwards a command to the node that is responsible for the instance's address. The resulting
     * changes are applied on this node before the client gets its answer.
     */
    private CompletionStage<Outcome> forward(
            NodeId owner, EphemeralCommand command, Consumer<ByteWriter> fields) {
        return network.request(owner, Topic.REPLICATION, Kind.COMMAND.message(fields), TIMEOUT)
                .whenCompleteAsync((_, _) -> {}, receiving)
                .thenCompose(this::applyWrites)
                .handle(
                        (done, failure) ->
                                failure == null && done
                                        ? CompletableFuture.completedStage(Outcome.DONE)
                                        : local.append(command))
                .thenCompose(stage -> stage);
    }

    private CompletionStage<Boolean> applyWrites(byte[] answer) {
        Optional<List<Delta>> writes = ReplicationMessages.APPLIED.decode(ByteBuffer.wrap(answer));
        return writes.isEmpty()
                ? CompletableFuture.completedStage(false)
                : state.applyOutOfOrder(writes.get()).thenApply(_ -> true);
    }
}
