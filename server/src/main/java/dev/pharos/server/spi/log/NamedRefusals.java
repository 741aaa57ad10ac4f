package dev.pharos.server.spi.log;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.StageFailures;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Puts the name of a cluster's node into its refusals, as callers may reach the node through a
 * proxy. The APIs do so for each answer; logs and database also for health and the other nodes.
 *
 * @param node absent if the node runs alone
 */
public record NamedRefusals(Optional<NodeAddress> node) {
    /** Leaves refusals as they are. */
    public static final NamedRefusals NONE = new NamedRefusals(Optional.empty());

    private static final String PREFIX = "node ";

    /** Some refusals of the replicated log name their node already, which may be another one. */
    public Fault name(Fault fault) {
        if (fault instanceof Fault.Unavailable(String cause, String remedy)) {
            return new Fault.Unavailable(name(cause), remedy);
        }
        return fault instanceof Fault.Busy(String queue, long limit)
                ? new Fault.Busy(name(queue), limit)
                : fault;
    }

    /** Returns a failure with its fault named, if it has one. */
    public Throwable nameIn(Throwable failure) {
        return StageFailures.fault(failure)
                .filter(fault -> !name(fault).equals(fault))
                .<Throwable>map(fault -> new FaultException(name(fault)))
                .orElse(failure);
    }

    private String name(String text) {
        return node.isEmpty() || text.startsWith(PREFIX) ? text : PREFIX + node.get() + ": " + text;
    }

    public CatchUpStatus of(CatchUpStatus status) {
        return CatchUpStatus.of(
                () -> status.staleReason().map(this::name),
                () -> status.incompleteReason().map(this::name));
    }

    public CommandLog of(CommandLog log) {
        if (node.isEmpty()) {
            return log;
        }
        return new CommandLog() {
            @Override
            public <O extends Outcome> CompletionStage<O> append(Command<O> command) {
                return named(log.append(command));
            }

            @Override
            public CompletionStage<Void> barrier() {
                return named(log.barrier());
            }

            @Override
            public void close() {
                log.close();
            }
        };
    }

    private <T> CompletionStage<T> named(CompletionStage<T> stage) {
        return stage.exceptionallyCompose(
                failure -> CompletableFuture.failedStage(nameIn(failure)));
    }
}
