package dev.pharos.server.spi.log;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.StageFailures;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Adds this node's address to error messages, because a caller behind a proxy cannot tell which
 * node has answered.
 *
 * <p>This is done for errors in API responses, in health reports, and in messages to other nodes.
 *
 * @param node the address of this node, or empty for a standalone node
 */
public record NamedRefusals(Optional<NodeAddress> node) {
    /** An instance that leaves error messages unchanged. */
    public static final NamedRefusals NONE = new NamedRefusals(Optional.empty());

    private static final String PREFIX = "node ";

    /**
     * Adds this node's address to an {@code Unavailable} or {@code Busy} fault. A message that
     * already names a node is not changed, so that a fault received from another node keeps that
     * node's address.
     */
    public Fault name(Fault fault) {
        if (fault instanceof Fault.Unavailable(Phrase cause, Phrase remedy)) {
            return new Fault.Unavailable(name(cause), remedy);
        }
        return fault instanceof Fault.Busy(Phrase queue, long limit)
                ? new Fault.Busy(name(queue), limit)
                : fault;
    }

    /**
     * Adds this node's address to the fault in a {@link FaultException}. Any other exception is
     * returned unchanged.
     */
    public Throwable nameIn(Throwable failure) {
        return StageFailures.fault(failure)
                .filter(fault -> !name(fault).equals(fault))
                .<Throwable>map(fault -> new FaultException(name(fault)))
                .orElse(failure);
    }

    private Phrase name(Phrase text) {
        return node.isEmpty() || text.english().startsWith(PREFIX)
                ? text
                : new Phrase("node {node}: {text}").with("node", node.get()).with("text", text);
    }

    public CatchUpStatus of(CatchUpStatus status) {
        return CatchUpStatus.of(
                () -> status.whyUnreadable().map(this::name),
                () -> status.whyNotFoundIsUnsafe().map(this::name));
    }

    public CommandLog of(CommandLog log) {
        if (node.isEmpty()) {
            return log;
        }
        return new CommandLog() {
            @Override
            public <O extends Outcome> CompletionStage<O> append(
                    Command<O> command, Deadline deadline) {
                return named(log.append(command, deadline));
            }

            @Override
            public CompletionStage<Void> barrier(Deadline deadline) {
                return named(log.barrier(deadline));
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
