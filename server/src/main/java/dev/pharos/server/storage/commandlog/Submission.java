package dev.pharos.server.storage.commandlog;

import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigCommand.CancelPublication;
import dev.pharos.core.config.ConfigCommand.ChangeSet;
import dev.pharos.core.config.ConfigCommand.CreateNamespace;
import dev.pharos.core.config.ConfigCommand.LimitCapacity;
import dev.pharos.core.config.ConfigCommand.PurgeHistory;
import dev.pharos.core.config.ConfigCommand.RemoveNamespace;
import dev.pharos.core.config.ConfigCommand.Step;
import dev.pharos.core.config.ConfigCommand.TrimHistory;
import dev.pharos.core.config.ConfigCommand.UpdateNamespace;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Command that a caller waits for.
 *
 * @param operation id by which the database is asked whether it has been committed
 * @param sinceNanos when it was submitted
 * @param hasFailed whether a connection broke before it was committed
 */
record Submission(
        ConfigCommand command,
        UUID operation,
        CompletableFuture<ConfigOutcome> reply,
        long sinceNanos,
        boolean hasFailed) {

    private static final String RECEIPT = "the receipt of a change request";

    /** Returns the same submission after a connection broke. */
    Submission failed() {
        return new Submission(command, operation, reply, sinceNanos, true);
    }

    void refuse(Fault fault) {
        reply.completeExceptionally(new FaultException(fault));
    }

    /** Returns the objects that the command changes; none if it concerns all. */
    List<?> targets() {
        return targets(command);
    }

    /** Returns the objects that a command changes; none if it concerns all. */
    static List<?> targets(ConfigCommand command) {
        return switch (command) {
            case Step step -> List.of(step.key());
            case ChangeSet set -> Stream.concat(set.keys().stream(), Stream.of(RECEIPT)).toList();
            case ConfigCommand.ReplaceContents replace -> replace.replacements().keys();
            case CancelPublication _ -> List.of(RECEIPT);
            case CreateNamespace create -> List.of(create.namespace());
            case UpdateNamespace update -> List.of(update.namespace());
            case RemoveNamespace remove -> List.of(remove.namespace());
            case LimitCapacity limit -> List.of(limit.scope());
            case PurgeHistory _, TrimHistory _ -> List.of();
        };
    }
}
