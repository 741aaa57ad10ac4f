package dev.pharos.server.bootstrap.storage;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.spi.CatchUpStatus;
import dev.pharos.server.spi.CommandLog;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.StageFailures;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Puts the name of a cluster's node into the refusals of its logs and its database, as callers may
 * reach the node through a proxy.
 *
 * @param node absent if the node runs alone
 */
record NamedRefusals(Optional<NodeAddress> node) {
    private static final String PREFIX = "node ";

    /** Some refusals of the replicated log name their node already, which may be another one. */
    Fault name(Fault fault) {
        if (fault instanceof Fault.Unavailable(String cause, String remedy)) {
            return new Fault.Unavailable(name(cause), remedy);
        }
        return fault instanceof Fault.Busy(String queue, long limit)
                ? new Fault.Busy(name(queue), limit)
                : fault;
    }

    private String name(String text) {
        return node.isEmpty() || text.startsWith(PREFIX) ? text : PREFIX + node.get() + ": " + text;
    }

    CatchUpStatus of(CatchUpStatus status) {
        return CatchUpStatus.of(
                () -> status.staleReason().map(this::name),
                () -> status.incompleteReason().map(this::name));
    }

    CommandLog of(CommandLog log) {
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
                failure ->
                        CompletableFuture.failedStage(
                                StageFailures.fault(failure)
                                        .<Throwable>map(fault -> new FaultException(name(fault)))
                                        .orElse(failure)));
    }
}
